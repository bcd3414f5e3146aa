package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.hcl.data.BareNumbers;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** What the documents of a topology declare, sorted by kind and name; nothing is evaluated yet. */
public final class Declarations {
    /** The name of the resource of a block without label: {@code swarm.cluster}. */
    public static final String ONLY_NAME = "cluster";


    private static final List<String> WORDS =
            List.of("skep", "variable", "locals", "output", "module", "moved", "removed", "import", "check", "policy");

    private final SortedMap<String, BlockType> types = new TreeMap<>();
    private final SortedMap<String, Block> variables = new TreeMap<>();
    private final SortedMap<String, Block> outputs = new TreeMap<>();
    private final SortedMap<String, Block> modules = new TreeMap<>();
    private final SortedMap<String, Block> policies = new TreeMap<>();
    private final SortedMap<String, AttributeSyntax> locals = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, Block>> blocks = new TreeMap<>();
    private final List<Block> settings = new ArrayList<>();
    private final List<Block> directions = new ArrayList<>();
    private final SortedMap<String, Block> checks = new TreeMap<>();
    private final Diagnostics diagnostics;

    public Declarations(List<BlockType> types, List<Document> documents, Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
        types.forEach(type -> this.types.put(type.name(), type));
        documents.forEach(document -> collect(document.body()));
        locals.values().forEach(local -> BareNumbers.warn(local.expression(), diagnostics::add));
        documents.forEach(document -> warnAboutForEach(document.body()));
    }

    private void warnAboutForEach(Body body) {
        body.attribute("for_each").ifPresent(each -> BareNumbers.warn(each.expression(), diagnostics::add));
        body.blocks().forEach(block -> warnAboutForEach(block.body()));
    }

    /** Whether a variable may be sensitive. The flag is not evaluated yet, so anything but a literal false counts. */
    public boolean hasSensitiveVariable() {
        return variables.values().stream()
                .flatMap(block -> block.body().attribute("sensitive").stream())
                .anyMatch(flag -> !(flag.expression() instanceof Literal.Bool literal) || literal.value());
    }

    public SortedMap<String, Block> variables() {
        return variables;
    }

    public SortedMap<String, AttributeSyntax> locals() {
        return locals;
    }

    public SortedMap<String, Block> outputs() {
        return outputs;
    }

    public SortedMap<String, Block> modules() {
        return modules;
    }

    public SortedMap<String, Block> policies() {
        return policies;
    }

    /** Blocks of registered types by type and label; a block without label is under {@link Declarations#ONLY_NAME}. */
    public SortedMap<String, SortedMap<String, Block>> blocks() {
        return blocks;
    }

    /** The {@code skep} blocks; more than one was reported. */
    public List<Block> settings() {
        return settings;
    }

    /** The blocks of {@link io.skep.plans.core.config.eval.DirectivesReader#WORDS}, in the order written. */
    public List<Block> directions() {
        return directions;
    }

    public SortedMap<String, Block> checks() {
        return checks;
    }

    private void collect(Body body) {
        for (AttributeSyntax attribute : body.attributes()) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unexpected attribute",
                    "At the top of a topology there are only blocks, and \"" + attribute.name() + "\" is an attribute.",
                    attribute.nameRange());
            diagnostics.add(NameSuggester.hint(attribute.name(), known())
                    .map(diagnostic::withHint)
                    .orElse(diagnostic));
        }
        body.blocks().forEach(this::collect);
    }

    private void collect(Block block) {
        switch (block.type()) {
            case "skep" -> settings(block);
            case "locals" -> locals(block);
            case "variable" -> named(block, variables);
            case "output" -> named(block, outputs);
            case "module" -> named(block, modules);
            case "policy" -> named(block, policies);
            case "check" -> named(block, checks);
            case "moved", "removed", "import" -> {
                unlabelled(block);
                directions.add(block);
            }
            default -> typed(block);
        }
    }

    private void settings(Block block) {
        unlabelled(block);
        if (!settings.isEmpty()) {
            duplicate(block, settings.getFirst().header());
        }
        settings.add(block);
    }

    private void locals(Block block) {
        unlabelled(block);
        block.body()
                .blocks()
                .forEach(inner -> diagnostics.error(
                        "Unexpected block",
                        "Local values are attributes: write " + inner.type() + " = { ... }.",
                        inner.header()));
        for (AttributeSyntax attribute : block.body().attributes()) {
            AttributeSyntax first = locals.putIfAbsent(attribute.name(), attribute);
            if (first != null) {
                diagnostics.error(
                        "Duplicate local value",
                        "local." + attribute.name() + " is already defined at " + first.nameRange() + ".",
                        attribute.nameRange());
            }
        }
    }

    private void typed(Block block) {
        BlockType type = types.get(block.type());
        if (type == null) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown block", "A topology has no block \"" + block.type() + "\".", block.typeRange());
            diagnostics.add(TerraformBlocks.hint(block.type())
                    .or(() -> NameSuggester.hint(block.type(), known()))
                    .map(diagnostic::withHint)
                    .orElse(diagnostic));
            return;
        }
        Map<String, Block> named = blocks.computeIfAbsent(block.type(), _ -> new TreeMap<>());
        if (type.named()) {
            named(block, named);
        } else {
            unlabelled(block);
            Block first = named.putIfAbsent(ONLY_NAME, block);
            if (first != null) {
                duplicate(block, first.header());
            }
        }
    }

    private void named(Block block, Map<String, Block> into) {
        if (block.labels().size() != 1) {
            diagnostics.error(
                    "Wrong number of labels",
                    "A block \"" + block.type() + "\" has one label, its name: " + block.type() + " \"NAME\" { ... }.",
                    block.header());
            return;
        }
        String name = block.labels().getFirst().text();
        if (!ValuePrinter.isName(name)) {
            diagnostics.error(
                    "Invalid name",
                    "A name begins with a letter and holds letters, digits, _ and -.",
                    block.labels().getFirst().range());
            return;
        }
        Block first = into.putIfAbsent(name, block);
        if (first != null) {
            duplicate(block, first.header());
        }
    }

    private void unlabelled(Block block) {
        if (!block.labels().isEmpty()) {
            diagnostics.error(
                    "Unexpected label",
                    "The block \"" + block.type() + "\" has no label.",
                    block.labels().getFirst().range());
        }
    }

    private void duplicate(Block block, SourceRange first) {
        diagnostics.error("Duplicate block", block.title() + " is already written at " + first + ".", block.header());
    }

    private Set<String> known() {
        TreeSet<String> known = new TreeSet<>(WORDS);
        known.addAll(types.keySet());
        return known;
    }
}
