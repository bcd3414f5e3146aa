package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.model.Resource;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.Acceptance;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads the attributes of the {@code skep} block: the topology's name, which defaults to its directory's, and its expiry. */
public final class SkepBlockReader {

    /** The setting that adds Terraform's files to the root module. It decides what is read, so it must be a literal. */
    public static final String TERRAFORM_FILES = "terraform_files";

    private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}");

    private final List<Block> skepBlocks;
    private final EvaluationState evaluation;

    public SkepBlockReader(List<Block> skepBlocks, EvaluationState evaluation) {
        this.skepBlocks = skepBlocks;
        this.evaluation = evaluation;
    }

    /**
     * Returns the topology's full name: its declared name or else the name of its directory, followed by the workspace
     * suffix unless the workspace is the default one.
     */
    public String name(Path directory, String workspace) {
        return StateSettings.nameInWorkspace(name(directory).text(), workspace);
    }

    /**
     * Returns the topology's declared name, or else the name of its directory. Also reports unknown
     * or invalid attributes of the {@code skep} block.
     */
    public StateSettings.BareName name(Path directory) {
        skepBlocks.forEach(block -> AllowedNames.check(
                block,
                Set.of("name", Expiry.EXPIRES_AFTER, TERRAFORM_FILES, Acceptance.ARGUMENT),
                Set.of("state"),
                evaluation));
        skepBlocks.forEach(block -> block.body().attribute(TERRAFORM_FILES).ifPresent(this::checkTerraformFiles));
        Optional<String> declared = skepBlocks.stream()
                .flatMap(block -> block.body().attribute("name").stream())
                .findFirst()
                .flatMap(attribute -> switch (attribute.expression()) {
                    case Literal.Text(String text, SourceRange _)
                    when VALID_NAME.matcher(text).matches() -> Optional.of(text);
                    default -> {
                        evaluation.report(Diagnostic.error(
                                "Invalid name",
                                "The topology name must be a literal string of letters, digits, underscores, periods and dashes.",
                                attribute.expression().range()));
                        yield Optional.empty();
                    }
                });
        return new StateSettings.BareName(declared.orElseGet(() -> nameOfDirectory(directory)), declared.isPresent());
    }

    /** Returns whether a file sets {@link #TERRAFORM_FILES}. */
    public static boolean readsTerraformFiles(Document document) {
        return document.source().name().endsWith(".hcl")
                && document.body().blocks("skep").stream()
                        .flatMap(block -> block.body().attribute(TERRAFORM_FILES).stream())
                        .anyMatch(setting -> setting.expression() instanceof Literal.Bool flag && flag.value());
    }

    private void checkTerraformFiles(AttributeSyntax setting) {
        if (!(setting.expression() instanceof Literal.Bool)
                || !setting.range().file().endsWith(".hcl")) {
            evaluation.reportInvalid(
                    setting,
                    "\"" + TERRAFORM_FILES
                            + "\" decides which files are read, so it must be a literal true or false in a .hcl file.");
        }
    }

    /** Derives a valid topology name from the name of a directory. */
    public static String nameOfDirectory(Path directory) {
        String name = Optional.ofNullable(directory.toAbsolutePath().normalize().getFileName())
                .map(Path::toString)
                .orElse("");
        String sanitized = name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceAll("^[^A-Za-z0-9]+", "");
        return sanitized.isEmpty() ? "topology" : StateSettings.truncate(sanitized, 63);
    }

    /** Returns the resource that records {@code expires_after}, or empty if the attribute is unset, null or invalid. */
    public Optional<Resource> expiry(Scope scope) {
        return skepBlocks.stream()
                .flatMap(block -> block.body().attribute(Expiry.EXPIRES_AFTER).stream())
                .findFirst()
                .flatMap(attribute -> evaluation
                        .evaluate(attribute.expression(), scope)
                        // `skep validate` leaves unset variables unknown.
                        .filter(value -> !(value instanceof Value.Nothing || value instanceof Value.Later))
                        .flatMap(value -> toExpiry(attribute, value)));
    }

    private Optional<Resource> toExpiry(AttributeSyntax attribute, Value value) {
        Optional<String> lifetime = value instanceof Value.Text(String text)
                ? DurationSyntax.canonical(text)
                        .filter(_ -> DurationSyntax.nanoseconds(text).orElse(0L) > 0)
                : Optional.empty();
        if (lifetime.isEmpty()) {
            evaluation.reportInvalid(
                    attribute,
                    "\"expires_after\" must be a positive duration such as \"45m\" or \"8h\". Write three days as \"72h\".");
        }
        return lifetime.map(text -> new Resource(
                Expiry.ADDRESS,
                Entries.NONE.with(Expiry.EXPIRES_AFTER, Values.text(text)),
                new TreeSet<>(),
                attribute.nameRange().toString()));
    }
}
