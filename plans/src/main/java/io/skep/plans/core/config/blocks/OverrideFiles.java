package io.skep.plans.core.config.blocks;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Merges Terraform's override files into the other files of a module, by Terraform's rules. */
final class OverrideFiles {

    /** The nested blocks that are merged argument by argument. Any other replaces all blocks of its type. */
    private static final Set<String> MERGED_BLOCKS = Set.of("lifecycle", "required_providers");

    private final List<Block> blocks = new ArrayList<>();
    private final Diagnostics diagnostics;

    private OverrideFiles(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    /** Returns the top-level blocks of a module's files, with the overrides applied in the order of their files' names. */
    static List<Block> merge(List<Document> documents, Diagnostics diagnostics) {
        OverrideFiles merged = new OverrideFiles(diagnostics);
        documents.stream()
                .filter(document -> !isOverride(document))
                .forEach(document -> merged.blocks.addAll(document.body().blocks()));
        documents.stream()
                .filter(OverrideFiles::isOverride)
                .sorted(Comparator.comparing(document -> document.source().name()))
                .forEach(document -> document.body().blocks().forEach(merged::apply));
        return merged.blocks;
    }

    private static boolean isOverride(Document document) {
        return document.source().name().matches("(.*[/_])?override\\.(tf|tofu)(\\.json)?");
    }

    private void apply(Block override) {
        switch (override.type()) {
            // A module may have many of these blocks, so each entry is taken from whichever has it.
            case "locals", "terraform" -> {
                blocks.replaceAll(block -> block.type().equals(override.type()) ? without(block, override) : block);
                blocks.add(override);
            }
            default -> {
                Optional<Block> base =
                        blocks.stream().filter(block -> isSame(block, override)).findFirst();
                if (base.isPresent()) {
                    blocks.set(blocks.indexOf(base.get()), merge(base.get(), effective(override, base.get())));
                } else if (override.type().equals(Kinds.PROVIDER)
                        && alias(override).isEmpty()) {
                    blocks.add(override); // A default configuration exists without a block.
                } else {
                    diagnostics.error(
                            "Nothing to override",
                            "No other file declares " + override.title() + ". Move the block out of the override file.",
                            override.header());
                }
            }
        }
    }

    /** Returns an override without the lifecycle arguments that Terraform does not take from it. */
    private static Block effective(Block override, Block base) {
        boolean ignoresAll = base.body().blocks("lifecycle").stream()
                .flatMap(lifecycle -> lifecycle.body().attribute("ignore_changes").stream())
                .anyMatch(ignored ->
                        ProviderDeclarations.readName(ignored.expression()).equals(Optional.of("all")));
        Predicate<AttributeSyntax> isTaken = argument -> switch (argument.name()) {
            case "replace_triggered_by" -> false;
            case "ignore_changes" ->
                !ignoresAll
                        && !(argument.expression() instanceof TupleConstructor list
                                && list.items().isEmpty());
            default -> true;
        };
        return with(
                override,
                override.body().attributes(),
                override.body().blocks().stream()
                        .map(block -> block.type().equals("lifecycle")
                                ? with(
                                        block,
                                        block.body().attributes().stream()
                                                .filter(isTaken)
                                                .toList(),
                                        block.body().blocks())
                                : block)
                        .toList());
    }

    private static boolean isSame(Block block, Block override) {
        return !block.labels().isEmpty()
                && block.title().equals(override.title())
                && (!block.type().equals(Kinds.PROVIDER) || alias(block).equals(alias(override)));
    }

    private static Optional<String> alias(Block provider) {
        return provider.body().attribute("alias").flatMap(alias -> ProviderDeclarations.readName(alias.expression()));
    }

    private static Block merge(Block base, Block override) {
        Body kept = without(base, override).body();
        List<Block> nested = new ArrayList<>(kept.blocks());
        for (Block added : override.body().blocks()) {
            Optional<Block> merged = kept.blocks(added.type()).stream()
                    .filter(block -> MERGED_BLOCKS.contains(block.type()))
                    .findFirst();
            merged.ifPresent(nested::remove);
            nested.add(merged.map(block -> merge(block, added)).orElse(added));
        }
        return with(
                base,
                Stream.concat(kept.attributes().stream(), override.body().attributes().stream())
                        .toList(),
                nested);
    }

    /** Returns a block without what an override replaces. In JSON, a nested block may look like an attribute. */
    private static Block without(Block base, Block override) {
        Set<String> replaced = new HashSet<>();
        override.body().attributes().forEach(attribute -> replaced.add(attribute.name()));
        override.body().blocks().forEach(block -> replaced.add(typeOf(block)));
        List<Block> nested = new ArrayList<>();
        for (Block block : base.body().blocks()) {
            if (MERGED_BLOCKS.contains(block.type())) {
                nested.add(override.body().blocks(block.type()).stream().reduce(block, OverrideFiles::without));
            } else if (!replaced.contains(typeOf(block))) {
                nested.add(block);
            }
        }
        return with(
                base,
                base.body().attributes().stream()
                        .filter(attribute -> !replaced.contains(attribute.name()))
                        .toList(),
                nested);
    }

    private static String typeOf(Block block) {
        return block.type().equals("dynamic") && !block.labels().isEmpty()
                ? block.labels().getFirst().text()
                : block.type();
    }

    private static Block with(Block block, List<AttributeSyntax> attributes, List<Block> nested) {
        return new Block(
                block.type(),
                block.typeRange(),
                block.labels(),
                new Body(attributes, nested, block.body().range()),
                block.header(),
                block.range());
    }
}
