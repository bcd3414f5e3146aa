package io.skep.swarm.compose;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Items;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.compose.yaml.YamlNode.Scalar;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Fills variables into every value of a file, where they are reported at their places. Keys stay as they are. */
public final class ModelInterpolator {

    private final ComposeVariables variables;
    private final Set<String> toldUnset;
    private final Diagnostics problems;

    private final DeployDifferences differences;
    private long length;

    /** @param toldUnset the unset variables that were told of already */
    ModelInterpolator(ComposeVariables variables, Set<String> toldUnset, Diagnostics problems, DeployDifferences differences) {
        this.variables = variables;
        this.toldUnset = toldUnset;
        this.problems = problems;
        this.differences = differences;
    }

    Mapping of(Mapping mapping) {
        SequencedMap<String, Entry> filled = new LinkedHashMap<>();
        mapping.entries().forEach((key, entry) -> filled.put(key, new Entry(entry.place(), value(entry.value()))));
        Mapping result = new Mapping(filled, mapping.range(), mapping.merging());
        if (mapping.text("source").isPresent()
                && !mapping.text("mode").equals(result.text("mode"))
                && result.text("mode").orElse("").matches("0*[1-7][0-7]{1,3}")) {
            differences.warn(
                    "skep reads a mode from a variable as octal, as docker compose does, while docker stack deploy reads it as"
                            + " decimal. Write the mode in the file, with a leading zero.",
                    mapping.place("mode"));
        }
        return result;
    }

    private YamlNode value(YamlNode value) {
        return switch (value) {
            case Mapping mapping -> of(mapping);
            case Items list -> new Items(list.items().stream().map(this::value).toList(), list.range(), list.merging());
            case Scalar scalar ->
                length > Interpolation.MAX_TOTAL || scalar.text().indexOf('$') < 0 ? scalar : scalar(scalar);
        };
    }

    private Scalar scalar(Scalar scalar) {
        try {
            String filled = new Interpolation(name -> text(name, scalar.range()), name -> unset(name, scalar.range()))
                    .of(scalar.text());
            length += filled.length();
            if (length > Interpolation.MAX_TOTAL) {
                throw Interpolation.tooMuch();
            }
            if (StackInterpolation.of(scalar.text(), this::visible)
                    .filter(other -> !other.equals(filled))
                    .isPresent()) {
                differences.warn(
                        "skep expands the variables in this value as docker compose does. docker stack deploy gives another"
                                + " result: it expands nothing inside a default, and takes any \"-\" after a name for the start of one."
                                + " Write ${NAME} with braces, and avoid \"$\" in defaults and \"-\" in error messages.",
                        scalar.range());
            }
            return new Scalar(filled, scalar.kind(), scalar.range(), scalar.merging());
        } catch (Interpolation.Wrong wrong) {
            problems.error("Wrong variable", wrong.words(), scalar.range());
            return scalar;
        }
    }

    private Optional<String> text(String name, SourceRange place) {
        if (variables.secret(name)) {
            problems.add(sensitiveInText(name, place));
            return Optional.of("");
        }
        if (variables.isFromFile(name)) {
            differences.usedDotEnv(name, place);
        }
        return variables.text(name);
    }

    private Optional<String> visible(String name) {
        return variables.secret(name) ? Optional.of("") : variables.text(name);
    }

    public static Diagnostic sensitiveInText(String name, SourceRange place) {
        return Diagnostic.error(
                        "Sensitive variable in a text",
                        "The variable " + name + " is sensitive, and a text it is filled into would stand in every"
                                + " plan in clear.",
                        place)
                .withHint("Hand it over as a secret with \"environment: " + name
                        + "\", or name it without a value under the service's environment.");
    }

    private void unset(String name, SourceRange place) {
        if (toldUnset.add(name)) {
            problems.add(Diagnostic.warning(
                    "Variable not set", "The variable " + name + " is not set; it is taken as empty.", place));
        }
    }
}
