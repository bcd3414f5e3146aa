package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The block {@code skep { name = "..." }}, and the name of a topology that has none. */
public final class TopologyName {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,62}");


    private final List<Block> settings;
    private final EvaluationState evaluation;

    public TopologyName(List<Block> settings, EvaluationState evaluation) {
        this.settings = settings;
        this.evaluation = evaluation;
    }

    /** The written name, else the folder's; in a workspace other than the usual one with its name behind. */
    public String of(Path folder, String workspace) {
        return StateSettings.nameInWorkspace(of(folder).text(), workspace);
    }


    /** Returns the declared name, or else the directory's. */
    public StateSettings.Name of(Path folder) {
        settings.forEach(block -> AllowedNames.check(block, Set.of("name"), Set.of("state"), evaluation));
        Optional<String> written = settings.stream()
                .flatMap(block -> block.body().attribute("name").stream())
                .findFirst()
                .flatMap(attribute -> switch (attribute.expression()) {
                    case Literal.Text(String text, SourceRange _)
                    when NAME.matcher(text).matches() -> Optional.of(text);
                    default -> {
                        evaluation.report(Diagnostic.error(
                                "Invalid name",
                                "The name of a topology is a plain string of letters, digits, _ . and -.",
                                attribute.expression().range()));
                        yield Optional.empty();
                    }
                });
        return new StateSettings.Name(written.orElseGet(() -> fromFolder(folder)), written.isPresent());
    }

    /** The name of a topology that has none. */
    public static String fromFolder(Path folder) {
        String name = Optional.ofNullable(folder.toAbsolutePath().normalize().getFileName())
                .map(Path::toString)
                .orElse("");
        String clean = name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceAll("^[^A-Za-z0-9]+", "");
        return clean.isEmpty() ? "topology" : StateSettings.shortened(clean, 63);
    }

}
