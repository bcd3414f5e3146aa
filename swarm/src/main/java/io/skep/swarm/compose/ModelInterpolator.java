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

/**
 * Expands the variables in every value of a Compose file and reports problems at the value's location. Keys are not
 * interpolated.
 */
public final class ModelInterpolator {

    private final ComposeVariables variables;
    private final Set<String> reportedUnset;
    private final Diagnostics diagnostics;

    private final DeployDifferences differences;
    private long totalLength;

    /**
     * Creates an interpolator for one file.
     *
     * @param reportedUnset the unset variables that have already been reported
     */
    ModelInterpolator(
            ComposeVariables variables,
            Set<String> reportedUnset,
            Diagnostics diagnostics,
            DeployDifferences differences) {
        this.variables = variables;
        this.reportedUnset = reportedUnset;
        this.diagnostics = diagnostics;
        this.differences = differences;
    }

    Mapping interpolate(Mapping mapping) {
        SequencedMap<String, Entry> expanded = new LinkedHashMap<>();
        mapping.entries()
                .forEach((key, entry) ->
                        expanded.put(key, new Entry(entry.keyRange(), interpolateValue(entry.value()))));
        Mapping result = new Mapping(expanded, mapping.range(), mapping.mergeTag());
        if (mapping.text("source").isPresent()
                && !mapping.text("mode").equals(result.text("mode"))
                && result.text("mode").orElse("").matches("0*[1-7][0-7]{1,3}")) {
            differences.warn(
                    "skep reads a mode from a variable as octal, as docker compose does, while docker stack deploy reads it as"
                            + " decimal. Write the mode in the file, with a leading zero.",
                    mapping.keyRange("mode"));
        }
        return result;
    }

    private YamlNode interpolateValue(YamlNode value) {
        return switch (value) {
            case Mapping mapping -> interpolate(mapping);
            case Items list ->
                new Items(list.items().stream().map(this::interpolateValue).toList(), list.range(), list.mergeTag());
            case Scalar scalar ->
                totalLength > Interpolation.MAX_TOTAL || scalar.text().indexOf('$') < 0
                        ? scalar
                        : interpolateScalar(scalar);
        };
    }

    private Scalar interpolateScalar(Scalar scalar) {
        try {
            String expanded = new Interpolation(
                            name -> lookup(name, scalar.range()), name -> warnUnset(name, scalar.range()))
                    .interpolate(scalar.text());
            totalLength += expanded.length();
            if (totalLength > Interpolation.MAX_TOTAL) {
                throw Interpolation.totalLimitExceeded();
            }
            if (StackDeployInterpolation.interpolate(scalar.text(), variables::text)
                    .filter(dockerResult -> !dockerResult.equals(expanded))
                    .isPresent()) {
                differences.warn(
                        "skep expands the variables in this value as docker compose does. docker stack deploy gives another"
                                + " result: it expands nothing inside a default, and takes any \"-\" after a name for the start of one."
                                + " Write ${NAME} with braces, and avoid \"$\" in defaults and \"-\" in error messages.",
                        scalar.range());
            }
            return new Scalar(expanded, scalar.kind(), scalar.range(), scalar.mergeTag());
        } catch (Interpolation.InterpolationException e) {
            diagnostics.error("Invalid interpolation", e.detail(), scalar.range());
            return scalar;
        }
    }

    private Optional<String> lookup(String name, SourceRange location) {

        if (variables.isFromFile(name)) {
            differences.warnDotEnvUsed(name, location);
        }
        return variables.text(name);
    }

    private void warnUnset(String name, SourceRange location) {
        if (reportedUnset.add(name)) {
            diagnostics.add(Diagnostic.warning(
                    "Variable not set", "The variable " + name + " is not set. skep uses an empty string.", location));
        }
    }
}
