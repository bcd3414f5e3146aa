package io.skep.cli.lsp.assist.names;

import io.skep.cli.lsp.assist.names.ModuleSketch.BlockInFile;
import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnReference;
import io.skep.cli.lsp.assist.sketch.FieldSketch;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.files.TopologyShapes;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Nested;
import io.skep.plans.text.value.Value;
import io.skep.swarm.stack.StackBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItemKind;

/**
 * Lists the names that an expression in a given block can use: the roots that start a reference, such as {@code var},
 * and the members that can follow a dot.
 */
final class ReferenceNames {
    private static final List<String> KEY_AND_VALUE = List.of("key", "value");
    private static final List<String> PATHS = List.of("module", "root", "topology", "cwd");

    private final BlockSchemas schemas;
    private final TopologySketches sketches;
    private final ModuleSketch module;

    /** The names whose members are fixed, such as {@code each}, with those members. */
    private final Map<String, List<LanguageElement>> bound = new TreeMap<>();

    ReferenceNames(
            BlockSchemas schemas,
            TopologySketches sketches,
            ModuleSketch module,
            FileRole role,
            List<BlockSketch> blocks) {
        this.schemas = schemas;
        this.sketches = sketches;
        this.module = module;
        bound.put("var", module.variables());
        bound.put("local", module.locals());
        bind("path", PATHS);
        bind("skep", List.of("workspace"));
        if (role == FileRole.TEST) {
            bound.put("output", module.outputs());
            bind("world", List.of("hosts"));
            bind("plan", List.of());
        } else if (!blocks.isEmpty()) {
            bindNamesOf(blocks);
        }
    }

    /** Adds the roots that exist only inside these blocks, such as {@code each}, {@code count} and {@code self}. */
    private void bindNamesOf(List<BlockSketch> blocks) {
        BlockSketch outermost = blocks.getFirst();
        outermost.field("for_each").ifPresent(_ -> bind("each", KEY_AND_VALUE));
        outermost.field("count").ifPresent(_ -> bind("count", List.of("index")));
        Optional<BlockType> type = schemas.type(outermost.name().text());
        type.map(BlockType::names)
                .orElse(Map.of())
                .forEach((name, value) -> bind(
                        name,
                        value instanceof Value.Entries entries
                                ? entries.entries().keySet()
                                : List.of()));
        for (BlockSketch block : blocks) {
            if (block.isNamed(TopologyShapes.DYNAMIC)) {
                bind(block.field("iterator").map(FieldSketch::value).orElse(block.label()), KEY_AND_VALUE);
            } else if (block.isNamed("postcondition")) {
                type.ifPresent(own -> bound.put("self", attributesOf(own)));
            }
        }
    }

    private void bind(String root, Collection<String> members) {
        bound.put(
                root,
                members.stream()
                        .map(member -> LanguageElement.of(member, CompletionItemKind.Property, "attribute of " + root))
                        .toList());
    }

    /** Returns what can start a reference. */
    List<LanguageElement> roots() {
        Set<String> groups = new TreeSet<>(bound.keySet());
        List<LanguageElement> roots = new ArrayList<>();
        for (BlockType type : schemas.types()) {
            for (BlockInFile found : module.blocks(type.name())) {
                if (type.hasLabel()) {
                    groups.add(type.name());
                } else {
                    roots.add(module.declared(found, type.name()));
                }
            }
        }
        Stream.of("module", "data")
                .filter(type -> !module.blocks(type).isEmpty())
                .forEach(groups::add);
        module.labeledBlocks("resource")
                .forEach(found -> groups.add(found.block().label()));
        groups.forEach(name -> roots.add(LanguageElement.of(name, CompletionItemKind.Module, "")));
        return roots;
    }

    /**
     * Returns the names that can follow a reference's qualifiers, which are the names before its last dot. The
     * reference must have at least one qualifier.
     */
    List<LanguageElement> membersAfter(OnReference reference) {
        String root = reference.qualifiers().getFirst();
        List<String> rest =
                reference.qualifiers().subList(1, reference.qualifiers().size());
        if (root.equals("var") && !rest.isEmpty()) {
            List<String> path = new ArrayList<>(rest.subList(1, rest.size()));
            if (reference.isIndexed()) {
                path.add("");
            }
            return module.attributesOf(rest.getFirst(), path);
        }
        if (bound.containsKey(root)) {
            return rest.isEmpty() ? bound.get(root) : List.of();
        }
        Optional<BlockType> type = schemas.type(root);
        if (type.isPresent() && !type.get().hasLabel()) {
            return rest.isEmpty() ? attributesOf(type.get()) : List.of();
        }
        // A root that is not one of skep's block types is "data", or the type of a provider's resource.
        if (type.isEmpty() && !root.equals("module")) {
            return root.equals("data")
                    ? providerNames("data", rest)
                    : providerNames("resource", reference.qualifiers());
        }
        if (rest.isEmpty()) {
            return module.labeledBlocks(root).stream()
                    .map(found -> module.declared(found, root))
                    .toList();
        }
        if (rest.size() > 1 && type.orElse(null) instanceof StackBlock stackType) {
            return module.block(root, rest.getFirst())
                    .map(stack -> namesInStack(stackType, stack, rest.subList(1, rest.size()), reference.isIndexed()))
                    .orElse(List.of());
        }
        // The attributes of a block, or the outputs of a module. A block with count or for_each needs an index first.
        return module.block(root, rest.getFirst())
                .filter(block -> rest.size() == 1 && (reference.isIndexed() || !isRepeated(block)))
                .map(block -> type.map(ReferenceNames::attributesOf).orElseGet(() -> outputsOf(block)))
                .orElse(List.of());
    }

    /** Returns the parts after a path such as {@code services}, or a part's attributes after {@code services.web}. */
    private List<LanguageElement> namesInStack(
            StackBlock type, BlockSketch stack, List<String> path, boolean isIndexed) {
        String section = path.getFirst();
        Optional<String> kind = type.sections().entrySet().stream()
                .filter(entry -> entry.getValue().equals(section))
                .map(Map.Entry::getKey)
                .findFirst();
        int steps = path.size() + (isIndexed ? 1 : 0);
        if (kind.isEmpty() || steps > 2) {
            return List.of();
        }
        if (steps == 1) {
            return sketches.partsOf(stack, section, module);
        }
        // A stack's volume is only a name.
        return kind.get().equals(Kinds.VOLUME)
                ? List.of(LanguageElement.of("name", CompletionItemKind.Property, "attribute of volume"))
                : kind.flatMap(schemas::type).map(ReferenceNames::attributesOf).orElse(List.of());
    }

    private static boolean isRepeated(BlockSketch block) {
        return block.field("for_each").isPresent() || block.field("count").isPresent();
    }

    private List<LanguageElement> outputsOf(BlockSketch call) {
        return sketches.calledBy(call, module).map(ModuleSketch::outputs).orElse(List.of());
    }

    /** Returns the types of a provider's blocks if the path is empty, or the names of the blocks of one type. */
    private List<LanguageElement> providerNames(String keyword, List<String> path) {
        List<LanguageElement> names = new ArrayList<>();
        for (BlockInFile found : module.labeledBlocks(keyword)) {
            String type = found.block().label();
            if (path.isEmpty()) {
                names.add(LanguageElement.of(type, CompletionItemKind.Module, ""));
            } else if (path.equals(List.of(type))) {
                names.add(module.declared(found, type));
            }
        }
        return names;
    }

    private static List<LanguageElement> attributesOf(BlockType type) {
        List<LanguageElement> attributes = new ArrayList<>();
        type.schema()
                .attributes()
                .forEach(attribute -> attributes.add(SchemaElements.attribute(attribute, /* isOfResource= */ true)));
        for (Nested nested : type.schema().blocks()) {
            attributes.add(LanguageElement.of(nested.name(), CompletionItemKind.Property, "block"));
        }
        List<String> outputs = new ArrayList<>(type.outputs());
        outputs.add("name");
        if (type instanceof BlockType.Composite composite) {
            outputs.addAll(new TreeSet<>(composite.sections().values()));
        }
        for (String output : outputs) {
            attributes.add(LanguageElement.of(output, CompletionItemKind.Property, "attribute of " + type.name()));
        }
        return attributes;
    }
}
