package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Determines a topology's name from {@code skep { name = "..." }}, or from its directory if no name is declared. */
public final class TopologyNameReader {

    private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}");

    private final List<Block> skepBlocks;
    private final EvaluationState evaluation;

    public TopologyNameReader(List<Block> skepBlocks, EvaluationState evaluation) {
        this.skepBlocks = skepBlocks;
        this.evaluation = evaluation;
    }

    /**
     * Returns the topology's full name: its declared name or else the name of its directory, followed by the workspace
     * suffix unless the workspace is the default one.
     */
    public String resolve(Path directory, String workspace) {
        return StateSettings.nameInWorkspace(resolve(directory).text(), workspace);
    }

    /** Returns the topology's declared name, or else the name of its directory. */
    public StateSettings.BareName resolve(Path directory) {
        skepBlocks.forEach(
                block -> AllowedNames.check(block, Set.of("name", Expiry.EXPIRES_AFTER), Set.of("state"), evaluation));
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
        return new StateSettings.BareName(declared.orElseGet(() -> fromDirectory(directory)), declared.isPresent());
    }

    /** Derives a valid topology name from the name of a directory. */
    public static String fromDirectory(Path directory) {
        String name = Optional.ofNullable(directory.toAbsolutePath().normalize().getFileName())
                .map(Path::toString)
                .orElse("");
        String sanitized = name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceAll("^[^A-Za-z0-9]+", "");
        return sanitized.isEmpty() ? "topology" : StateSettings.truncate(sanitized, 63);
    }
}
