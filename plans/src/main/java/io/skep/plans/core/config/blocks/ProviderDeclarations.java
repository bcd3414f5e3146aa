package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.install.VersionConstraint;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code terraform}, {@code provider}, {@code resource} and {@code data} blocks of one module. Each is rewritten to the form
 * of skep's own blocks: its type is the kind and its one label the name.
 */
public final class ProviderDeclarations {
    /** The built-in data source that skep refuses. */
    public static final String REMOTE_STATE = "terraform_remote_state";

    static final Set<String> BLOCK_TYPES = Set.of("terraform", Kinds.PROVIDER, Kinds.RESOURCE, Kinds.DATA);

    /** What Terraform has and skep does not, with what to do instead. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "cloud",
            StateBlockReader.BACKEND_FORM,
            "encryption",
            "Configure encryption in skep { state { encryption { ... } } }.",
            REMOTE_STATE,
            "Replace this block with a variable for each output that is read from it, and write var.OUTPUT for data.terraform_remote_state.NAME.outputs.OUTPUT. `tofu output` or `terraform output` in the other configuration gives the values.");

    /** A provider that a module needs. The constraint is empty if any version will do. */
    public record Requirement(String source, String constraint, SourceRange range) {}

    /** A {@code resource} or {@code data} block, and the provider configuration that it names, as {@code aws} or {@code aws.west}. */
    public record Use(String type, String provider, Block block) {}

    private final boolean isTerraformRoot;
    private final Diagnostics diagnostics;
    private final SortedMap<String, Requirement> requirements = new TreeMap<>();
    private final SortedMap<String, Block> configurations = new TreeMap<>();
    private final Map<String, List<String>> versions = new HashMap<>();
    private final SortedMap<String, Use> uses = new TreeMap<>();

    ProviderDeclarations(boolean isTerraformRoot, Diagnostics diagnostics) {
        this.isTerraformRoot = isTerraformRoot;
        this.diagnostics = diagnostics;
    }

    /** Returns the {@code provider} blocks, by their names with any alias. */
    public SortedMap<String, Block> configurations() {
        return configurations;
    }

    public Collection<Use> uses() {
        return uses.values();
    }

    /** Returns what a provider's name, with or without an alias, stands for. As in Terraform, the default namespace is hashicorp. */
    public Requirement requirement(String provider, SourceRange usedAt) {
        String name = provider.split("\\.", 2)[0];
        String implied =
                name.equals("terraform") ? ProviderCatalog.BUILT_IN : "hashicorp/" + name.toLowerCase(Locale.ROOT);
        Requirement declared = requirements.getOrDefault(name, new Requirement(implied, "", usedAt));
        String constraint = Stream.concat(
                        Stream.of(declared.constraint()), versions.getOrDefault(name, List.of()).stream())
                .filter(text -> !text.isBlank())
                .collect(Collectors.joining(", "));
        return new Requirement(declared.source(), constraint, declared.range());
    }

    /** Returns the entry of {@code required_providers} with this name. */
    public Optional<Requirement> declared(String name) {
        return Optional.ofNullable(requirements.get(name)).map(entry -> requirement(name, entry.range()));
    }

    /** Returns the name that the module has for a provider, if it declares one. */
    public Optional<String> nameOf(String source) {
        return requirements.keySet().stream()
                .filter(name ->
                        Objects.requireNonNull(requirements.get(name)).source().equals(source))
                .findFirst();
    }

    /** Returns every provider that the module declares or uses. */
    public List<Requirement> requirements() {
        List<Requirement> all = new ArrayList<>(requirements.values());
        configurations.forEach((name, block) -> all.add(requirement(name, block.header())));
        uses.values()
                .forEach(use -> all.add(requirement(use.provider(), use.block().header())));
        return all;
    }

    /** Reads the name of a provider configuration: {@code aws} or {@code aws.west}, which YAML and JSON write as a string. */
    public static Optional<String> readName(Expression expression) {
        return switch (expression) {
            case Variable variable -> Optional.of(variable.name());
            case GetAttribute access
            when access.source() instanceof Variable variable -> Optional.of(variable.name() + "." + access.name());
            case Literal.Text text when text.value().matches("[\\w-]+(\\.[\\w-]+)?") -> Optional.of(text.value());
            default -> Optional.empty();
        };
    }

    void add(Block block) {
        int labels = block.type().equals("terraform") ? 0 : block.type().equals(Kinds.PROVIDER) ? 1 : 2;
        if (block.labels().size() != labels
                || !block.labels().stream().allMatch(label -> ValuePrinter.isIdentifier(label.text()))) {
            diagnostics.error(
                    "Invalid labels",
                    "Write " + block.type()
                            + List.of("", " \"NAME\"", " \"TYPE\" \"NAME\"").get(labels)
                            + " { ... }. A name starts with a letter, and has only letters, digits, underscores and dashes.",
                    block.header());
        } else if (labels == 0) {
            addSettings(block);
        } else if (labels == 1) {
            addConfiguration(block);
        } else {
            addUse(block);
        }
    }

    private void addSettings(Block block) {
        block.body().attributes().stream()
                .filter(attribute -> !isIgnored(attribute.name(), attribute.range()))
                .forEach(attribute -> refuse(attribute.name(), attribute.nameRange()));
        for (Block nested : block.body().blocks()) {
            if (nested.type().equals("required_providers")) {
                nested.body().attributes().forEach(this::addRequirement);
                nested.body()
                        .blocks()
                        .forEach(inner -> diagnostics.error(
                                "Unexpected block",
                                "Write " + inner.type() + " = { ... } with an equals sign.",
                                inner.header()));
            } else if (!isIgnored(nested.type(), nested.header())) {
                refuse(nested);
            }
        }
    }

    private void addRequirement(AttributeSyntax attribute) {
        Map<String, String> fields = new HashMap<>();
        try {
            if (attribute.expression() instanceof ObjectConstructor object) {
                for (ObjectEntry entry : object.entries()) {
                    String key = literal(entry.key());
                    if (key.equals("source") || key.equals("version")) {
                        fields.put(key, literal(entry.value()));
                    } else if (!key.equals("configuration_aliases")) {
                        throw new UserError("There is no setting \"" + key + "\". Set source and version.");
                    }
                }
            } else {
                fields.put("version", literal(attribute.expression()));
            }
            String constraint = fields.getOrDefault("version", "");
            VersionConstraint.parse(constraint);
            Requirement requirement = new Requirement(
                    ProviderSource.parse(fields.getOrDefault("source", attribute.name()))
                            .toString(),
                    constraint,
                    attribute.nameRange());
            Optional.ofNullable(requirements.putIfAbsent(attribute.name(), requirement))
                    .ifPresent(first -> reportDuplicate(attribute.name(), first.range(), attribute.nameRange()));
        } catch (UserError e) {
            diagnostics.error("Invalid provider requirement", String.valueOf(e.getMessage()), attribute.range());
        }
    }

    /**
     * {@code required_version} is about Terraform itself, and {@code provider_meta} only names the module in a user agent.
     * The others say how Terraform keeps its own state.
     */
    private boolean isIgnored(String setting, SourceRange range) {
        return Set.of("required_version", "provider_meta").contains(setting)
                || (isTerraformRoot
                        && range.isInTerraformFile()
                        && Set.of("backend", "cloud", "encryption").contains(setting));
    }

    private static String literal(Expression expression) {
        if (expression instanceof Literal.Text text) {
            return text.value();
        }
        if (expression instanceof Literal.Decimal number) {
            return number.sourceText();
        }
        throw new UserError("The source and the version must be literal strings.");
    }

    private void addConfiguration(Block block) {
        block.body().attributes().stream()
                .filter(attribute -> Set.of("count", "for_each", "depends_on").contains(attribute.name()))
                .forEach(attribute -> refuse(attribute.name() + " in a provider block", attribute.nameRange()));
        block.body()
                .attribute("version")
                .ifPresent(version -> addVersion(block.labels().getFirst().text(), version));
        String name = block.labels().getFirst().text()
                + block.body()
                        .attribute("alias")
                        .flatMap(alias -> name(alias, "a literal name, as in alias = \"west\"")
                                .map(text -> "." + text))
                        .orElse("");
        Optional.ofNullable(configurations.putIfAbsent(
                        name, rewrite(block, Kinds.PROVIDER, name, Set.of("alias", "version"))))
                .ifPresent(first -> reportDuplicate(Kinds.PROVIDER + "." + name, first.header(), block.header()));
    }

    /** Terraform has deprecated {@code version} in a provider block, but still adds it to the constraints. */
    private void addVersion(String provider, AttributeSyntax version) {
        try {
            String constraint = literal(version.expression());
            VersionConstraint.parse(constraint);
            versions.computeIfAbsent(provider, _ -> new ArrayList<>()).add(constraint);
        } catch (UserError e) {
            diagnostics.error("Invalid provider requirement", String.valueOf(e.getMessage()), version.range());
        }
    }

    private void addUse(Block block) {
        String type = block.labels().getFirst().text();
        String name = block.labels().getLast().text();
        boolean data = block.type().equals(Kinds.DATA);

        if (type.equals(REMOTE_STATE)) {
            // It is still declared, so that the references to it are not errors too.
            refuse(type, block.header());
        }
        if (!data && !Kinds.isProviderResource(type)) {
            diagnostics.add(
                    Diagnostic.error(
                                    "Invalid resource type",
                                    "\"" + type + "\" is not the name of a provider's resource type.",
                                    block.header())
                            .withHint(
                                    "skep's own types are blocks of their own, as in host \"NAME\" { ... }. Run `skep explain` to list them."));
        } else {
            String provider = block.body()
                    .attribute(Kinds.PROVIDER)
                    .flatMap(attribute -> name(attribute, "a provider configuration, as in provider = aws.west"))
                    .orElse(type.split("_", 2)[0]);
            String address = (data ? "data." : "") + type + "." + name;
            Block rewritten =
                    rewrite(block, data ? Kinds.DATA : type, data ? type + "." + name : name, Set.of(Kinds.PROVIDER));
            Optional.ofNullable(uses.putIfAbsent(address, new Use(type, provider, rewritten)))
                    .ifPresent(first -> reportDuplicate(address, first.block().header(), block.header()));
        }
    }

    private Optional<String> name(AttributeSyntax attribute, String expected) {
        Optional<String> name = readName(attribute.expression());
        if (name.isEmpty()) {
            diagnostics.error(
                    "Invalid attribute",
                    "\"" + attribute.name() + "\" must be " + expected + ".",
                    attribute.expression().range());
        }
        return name;
    }

    private static Block rewrite(Block block, String kind, String name, Set<String> metaArguments) {
        Body body = new Body(
                block.body().attributes().stream()
                        .filter(attribute -> !metaArguments.contains(attribute.name()))
                        .toList(),
                block.body().blocks(),
                block.body().range());
        return new Block(
                kind, block.typeRange(), List.of(new Label(name, block.header())), body, block.header(), block.range());
    }

    private void refuse(Block block) {
        if (block.type().equals("backend")) {
            diagnostics.add(StateBlockReader.terraformBackend(block));
        } else {
            refuse(block.type(), block.header());
        }
    }

    private void refuse(String feature, SourceRange range) {
        Diagnostic error =
                Diagnostic.error("Unsupported Terraform feature", "skep does not support " + feature + ".", range);
        diagnostics.add(Optional.ofNullable(UNSUPPORTED.get(feature))
                .map(error::withHint)
                .orElse(error));
    }

    private void reportDuplicate(String name, SourceRange first, SourceRange second) {
        diagnostics.error("Duplicate block", name + " is already declared at " + first + ".", second);
    }
}
