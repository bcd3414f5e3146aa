package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.UnsetVariable;
import io.skep.plans.hcl.data.BareNumbers;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.FieldHints;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The unevaluated declarations of a topology's documents, indexed by kind and name. */
public final class Declarations {
    /** The resource name of a block without a label, as in {@code swarm.cluster}. */
    public static final String SINGLETON_NAME = "cluster";

    private static final List<String> BUILT_IN_BLOCK_TYPES =
            List.of("skep", "variable", "locals", "output", "module", "moved", "removed", "import", "check", "policy");

    private final SortedMap<String, BlockType> types = new TreeMap<>();
    private final SortedMap<String, Block> variables = new TreeMap<>();
    private final SortedMap<String, Block> outputs = new TreeMap<>();
    private final SortedMap<String, Block> modules = new TreeMap<>();
    private final SortedMap<String, Block> policies = new TreeMap<>();
    private final SortedMap<String, AttributeSyntax> locals = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, Block>> blocks = new TreeMap<>();
    private final List<Block> skepBlocks = new ArrayList<>();
    private final List<Block> directives = new ArrayList<>();
    private final SortedMap<String, Block> checks = new TreeMap<>();
    private final List<Block> ephemerals = new ArrayList<>();
    private final ProviderDeclarations providers;
    private final boolean isTerraformRoot;
    private final Diagnostics diagnostics;

    public Declarations(List<BlockType> types, List<Document> documents, Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
        this.isTerraformRoot = documents.stream().anyMatch(SkepBlockReader::readsTerraformFiles);
        this.providers = new ProviderDeclarations(isTerraformRoot, diagnostics);
        types.forEach(type -> this.types.put(type.name(), type));
        documents.forEach(document -> rejectAttributes(document.body()));
        OverrideFiles.merge(documents, diagnostics).forEach(this::collect);
        locals.values().forEach(local -> warnAboutLostDigits(local));
        documents.forEach(document -> warnAboutForEach(document.body()));
        warnAboutQuotedReferences();
    }

    /**
     * Warns about unquoted numbers that lose digits when they are read as numbers, as 1.10 becomes
     * 1.1.
     */
    private void warnAboutLostDigits(AttributeSyntax untyped) {
        BareNumbers.checkUntyped(untyped.name(), untyped.expression(), diagnostics::add);
    }

    private void warnAboutQuotedReferences() {
        QuotedReferences references = new QuotedReferences(this::isDeclared, diagnostics);
        Stream.concat(blocks.values().stream(), Stream.of(modules, outputs))
                .flatMap(byName -> byName.values().stream())
                .filter(block -> !block.header().isInTerraformFile())
                .forEach(block -> references.check(block.body()));
    }

    private boolean isDeclared(String root, String name) {
        return switch (root) {
            case "var" -> variables.containsKey(name);
            case "local" -> locals.containsKey(name);
            default -> blocks.getOrDefault(root, Collections.emptySortedMap()).containsKey(name);
        };
    }

    private void warnAboutForEach(Body body) {
        body.attribute("for_each").ifPresent(this::warnAboutLostDigits);
        body.blocks().forEach(block -> warnAboutForEach(block.body()));
    }

    /**
     * Returns whether any variable may be sensitive. The {@code sensitive} attribute is not evaluated yet, so any
     * expression other than the literal {@code false} is assumed to be true.
     */
    public boolean hasSensitiveVariable() {
        return variables.values().stream().anyMatch(UnsetVariable::mayBeSensitive);
    }

    /** Returns whether the {@code skep} block adds Terraform's files and variables to the root module. */
    public boolean isTerraformRoot() {
        return isTerraformRoot;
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

    /**
     * Returns the blocks of registered types by type and label. A block without a label is stored under {@link
     * Declarations#SINGLETON_NAME}.
     */
    public SortedMap<String, SortedMap<String, Block>> blocks() {
        return blocks;
    }

    /** Returns the {@code skep} blocks. If there is more than one, an error has already been reported. */
    public List<Block> skepBlocks() {
        return skepBlocks;
    }

    /** Returns the {@code moved}, {@code removed} and {@code import} blocks in source order. */
    public List<Block> directives() {
        return directives;
    }

    public List<Block> ephemerals() {
        return ephemerals;
    }

    public ProviderDeclarations providers() {
        return providers;
    }

    public SortedMap<String, Block> checks() {
        return checks;
    }

    private void rejectAttributes(Body body) {
        for (AttributeSyntax attribute : body.attributes()) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unexpected attribute",
                    "Only blocks are allowed at the top level of a topology, but \"" + attribute.name()
                            + "\" is an attribute.",
                    attribute.nameRange());
            String name = attribute.name();
            String hint = knownBlockTypes().contains(name)
                    ? "Write a block, without the equals sign. To see its fields, run `skep explain " + name + "`."
                    : hintAtTopLevel(name, body)
                            .orElse("For a named value, write `locals { NAME = ... }`, and read it as local.NAME."
                                    + " The values of variables belong in skep.skepvars.");
            diagnostics.add(diagnostic.withHint(hint));
        }
    }

    private void collect(Block block) {
        switch (block.type()) {
            case "skep" -> addSettings(block);
            case "locals" -> addLocals(block);
            case "variable" -> addNamedBlock(block, variables);
            case "output" -> addNamedBlock(block, outputs);
            case "module" -> addNamedBlock(block, modules);
            case "policy" -> addNamedBlock(block, policies);
            case "check" -> addNamedBlock(block, checks);
            case "moved", "removed", "import" -> {
                rejectLabels(block);
                directives.add(block);
            }
            case "terraform", Kinds.PROVIDER, Kinds.RESOURCE, Kinds.DATA -> providers.add(block);
            case "ephemeral" -> ephemerals.add(block);
            // OpenTofu's language block is ignored in a Terraform file. Like required_version, it
            // only says which versions of OpenTofu may read the module.
            case "language" -> {
                if (!block.header().isInTerraformFile()) {
                    addRegisteredBlock(block);
                }
            }
            case "action" ->
                diagnostics.error(
                        "Unsupported Terraform feature",
                        "skep does not support " + block.type() + " blocks.",
                        block.header());
            default -> addRegisteredBlock(block);
        }
    }

    private void addSettings(Block block) {
        rejectLabels(block);
        if (!skepBlocks.isEmpty()) {
            reportDuplicate(block, skepBlocks.getFirst().header());
        }
        skepBlocks.add(block);
    }

    private void addLocals(Block block) {
        rejectLabels(block);
        block.body()
                .blocks()
                .forEach(nested -> diagnostics.error(
                        "Unexpected block",
                        "Local values must be attributes. Write " + nested.type() + " = { ... }.",
                        nested.header()));
        for (AttributeSyntax attribute : block.body().attributes()) {
            AttributeSyntax existing = locals.putIfAbsent(attribute.name(), attribute);
            if (existing != null) {
                diagnostics.error(
                        "Duplicate local value",
                        "local." + attribute.name() + " is already defined at " + existing.nameRange() + ".",
                        attribute.nameRange());
            }
        }
    }

    private void addRegisteredBlock(Block block) {
        BlockType type = types.get(block.type());
        if (type == null) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown block", "There is no block type \"" + block.type() + "\".", block.typeRange());
            diagnostics.add(diagnostic.withHint(
                    hintAtTopLevel(block.type(), block.body()).orElse("To list the block types, run `skep explain`.")));
            return;
        }
        Map<String, Block> blocksByName = blocks.computeIfAbsent(block.type(), _ -> new TreeMap<>());
        if (type.hasLabel()) {
            addNamedBlock(block, blocksByName);
        } else {
            rejectLabels(block);
            Block existing = blocksByName.putIfAbsent(SINGLETON_NAME, block);
            if (existing != null) {
                reportDuplicate(block, existing.header());
            }
        }
    }

    private void addNamedBlock(Block block, Map<String, Block> blocksByName) {
        if (block.labels().size() != 1) {
            diagnostics.error(
                    "Wrong number of labels",
                    "The \"" + block.type() + "\" block requires exactly one label, its name: " + block.type()
                            + " \"NAME\" { ... }."
                            + (block.labels().isEmpty() && isNestedInHost(block.type())
                                    ? " To set it for one host, move the block into that host's."
                                    : ""),
                    block.header());
            return;
        }
        String name = block.labels().getFirst().text();
        if (!ValuePrinter.isIdentifier(name)) {
            diagnostics.error(
                    "Invalid name",
                    "A name must start with a letter and may contain only letters, digits, underscores and dashes.",
                    block.labels().getFirst().range());
            return;
        }
        Block existing = blocksByName.putIfAbsent(name, block);
        if (existing != null) {
            reportDuplicate(block, existing.header());
        }
    }

    private boolean isNestedInHost(String blockType) {
        return Optional.ofNullable(types.get(Kinds.HOST))
                .flatMap(host -> host.schema().block(blockType))
                .isPresent();
    }

    private void rejectLabels(Block block) {
        if (!block.labels().isEmpty()) {
            diagnostics.error(
                    "Unexpected label",
                    "The \"" + block.type() + "\" block does not take a label.",
                    block.labels().getFirst().range());
        }
    }

    private void reportDuplicate(Block block, SourceRange existing) {
        diagnostics.error(
                "Duplicate block", block.title() + " is already declared at " + existing + ".", block.header());
    }

    private Optional<String> hintAtTopLevel(String name, Body body) {
        return FieldHints.atTopLevel(name, body, knownBlockTypes(), BlockType.schemas(types.values()));
    }

    private Set<String> knownBlockTypes() {
        TreeSet<String> names = new TreeSet<>(BUILT_IN_BLOCK_TYPES);
        names.addAll(ProviderDeclarations.BLOCK_TYPES);
        names.addAll(types.keySet());
        return names;
    }
}
