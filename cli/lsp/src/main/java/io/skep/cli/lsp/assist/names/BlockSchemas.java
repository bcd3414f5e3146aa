package io.skep.cli.lsp.assist.names;

import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.reference.LanguageBlocks;
import io.skep.cli.reference.ReferenceEntry.BlockEntry;
import io.skep.plans.backends.Backends;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.files.TopologyShapes;
import io.skep.plans.hcl.data.BlockShape;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Labels;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells the language server which attributes and nested blocks a block may contain, for completion and hover text. A
 * driver's schema is loaded only for a block that names that driver.
 */
public final class BlockSchemas {
    private final Map<String, BlockType> types = new TreeMap<>();
    private final Map<String, String> descriptions = new TreeMap<>();
    private final BlockShapes shapes;

    /** The schema of a whole topology file, whose nested blocks are the top-level blocks. */
    private final Schema topology;

    public BlockSchemas(List<BlockType> blockTypes) {
        shapes = TopologyShapes.of(blockTypes);
        List<Nested> topLevel = new ArrayList<>();
        for (BlockType type : blockTypes) {
            types.put(type.name(), type);
            Schema schema = withDynamic(type.schema())
                    .withAttributes(LanguageBlocks.META_ARGUMENTS)
                    .withBlock("lifecycle", /* required= */ false, /* repeated= */ false, LanguageBlocks.LIFECYCLE);
            boolean repeated = type.hasLabel();
            topLevel.add(new Nested(type.name(), /* required= */ false, repeated, Labels.NONE, schema));
        }
        for (BlockEntry entry : LanguageBlocks.all(Backends.types())) {
            descriptions.put(entry.path(), entry.description());
            if (shapes.shape(entry.path()).isPresent()) {
                boolean repeated = !entry.path().equals("skep");
                topLevel.add(new Nested(entry.path(), /* required= */ false, repeated, Labels.NONE, entry.schema()));
            }
        }
        // Provider, resource and data blocks get only the fields that the language defines. To learn a provider's own
        // fields, skep would have to start the provider, which the language server never does.
        Schema resource = LanguageBlocks.RESOURCE.withBlock(
                "lifecycle", /* required= */ false, /* repeated= */ false, LanguageBlocks.LIFECYCLE);
        topology = new Schema(List.of(), topLevel)
                .withBlock("provider", /* required= */ false, /* repeated= */ true, LanguageBlocks.PROVIDER)
                .withBlock("resource", /* required= */ false, /* repeated= */ true, resource)
                .withBlock("data", /* required= */ false, /* repeated= */ true, resource);
    }

    Collection<BlockType> types() {
        return types.values();
    }

    Optional<BlockType> type(String name) {
        return Optional.ofNullable(types.get(name));
    }

    /** Returns a sentence about one of the language's own blocks, or an empty string. */
    String description(String block) {
        return descriptions.getOrDefault(block, "");
    }

    /** Returns how many labels a top-level block takes, such as one for {@code service "web"}. */
    int labelCount(FileRole role, String block) {
        if (role == FileRole.TEST) {
            return block.equals("run") ? 1 : 0;
        }
        return shapes.shape(block).map(BlockShape::labels).orElse(0);
    }

    /**
     * Returns the schema that applies at a position in a file, or an empty schema inside a block that skep does not know.
     *
     * @param blocks the blocks around the position, outermost first; empty at the top level of the file
     */
    Schema inside(FileRole role, List<BlockSketch> blocks) {
        Schema schema = switch (role) {
            case TOPOLOGY -> topology;
            case TEST -> TestFileSchema.FILE;
            case VARIABLES -> Schema.EMPTY;
        };
        for (BlockSketch block : blocks) {
            schema = schema.block(block.name().text())
                    .map(nested -> bodyOf(nested, block.label()))
                    .orElse(Schema.EMPTY);
        }
        return schema;
    }

    /**
     * Returns whether an attribute configures a resource, as {@code image} does. The hover text of such an attribute says
     * whether changing it replaces the resource. Meta-arguments such as {@code count} do not configure a resource, and
     * neither do the attributes of {@code lifecycle} and {@code dynamic} blocks.
     *
     * @param blocks the blocks around the attribute, outermost first
     */
    boolean isOfResource(List<BlockSketch> blocks, Attribute attribute) {
        return !blocks.isEmpty()
                && types.containsKey(blocks.getFirst().name().text())
                && blocks.stream().noneMatch(block -> block.isNamed("lifecycle"))
                && !blocks.getLast().isNamed(TopologyShapes.DYNAMIC)
                && !LanguageBlocks.META_ARGUMENTS.contains(attribute);
    }

    /** Returns a nested block's schema. For a block such as {@code driver "aws"}, the label selects the schema. */
    static Schema bodyOf(Nested nested, String label) {
        return nested.labelled().isEmpty()
                ? nested.schema()
                : nested.labelled().schema(label).orElse(Schema.EMPTY);
    }

    /** Adds {@code dynamic "TYPE" { content { ... } }} to a schema that has nested blocks, and to theirs in turn. */
    private static Schema withDynamic(Schema schema) {
        List<Nested> blocks = new ArrayList<>();
        SortedMap<String, Schema> generated = new TreeMap<>();
        for (Nested nested : schema.blocks()) {
            Schema body = withDynamic(nested.schema());
            Labels labels = new Labels(nested.labelled().names(), label -> withDynamic(bodyOf(nested, label)));
            blocks.add(new Nested(nested.name(), nested.required(), nested.repeated(), labels, body));
            generated.put(
                    nested.name(),
                    LanguageBlocks.DYNAMIC.withBlock("content", /* required= */ true, /* repeated= */ false, body));
        }
        if (!generated.isEmpty()) {
            blocks.add(new Nested(
                    TopologyShapes.DYNAMIC,
                    /* required= */ false,
                    /* repeated= */ true,
                    Labels.of(generated),
                    Schema.EMPTY));
        }
        return new Schema(schema.attributes(), blocks);
    }
}
