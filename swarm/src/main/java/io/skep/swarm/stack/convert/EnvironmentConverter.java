package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeMerger;
import io.skep.swarm.compose.ComposeReader.EnvFormat;
import io.skep.swarm.compose.ComposeVariables;
import io.skep.swarm.compose.DeployDifferences;
import io.skep.swarm.compose.ModelInterpolator;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The environment of a service: its files in their order, then what is written; a name alone has the value it has around. */
final class EnvironmentConverter {

    private static final Value EMPTY = Values.text("");

    private final ComposeService written;
    private final ComposeVariables variables;
    private final DeployDifferences differences;
    private final Map<String, Value> environment = new TreeMap<>();

    /** Where the {@code env_file} that set a variable is named. */
    private final Map<String, SourceRange> fromFile = new TreeMap<>();

    private EnvironmentConverter(ComposeService written) {
        this.written = written;
        this.variables = written.stack().variables();
        this.differences = written.stack().reading().differences();
    }

    static void lower(ComposeService written) {
        EnvironmentConverter lowering = new EnvironmentConverter(written);
        written.service().get("env_file").map(YamlNode::items).orElse(List.of()).forEach(lowering::file);
        if (written.service().get("environment").map(ComposeMerger::dictionary).orElse(null) instanceof Mapping mapping) {
            mapping.entries().forEach(lowering::entry);
        }
        SourceRange place = written.place(written.service().get("environment").isPresent() ? "environment" : "env_file");
        if (!lowering.environment.isEmpty()) {
            written.draft().put("env", ComposeService.entries(lowering.environment), "environment", place);
        }
    }

    private void entry(String name, YamlNode.Entry entry) {
        Optional<String> text = YamlNode.text(entry.value());
        Optional<Value> value = text.<Value>map(Values::text).or(() -> inherited(name, entry.place()));
        warnIfMergedDifferently(name, value, entry.place());
        text.ifPresent(found -> warnIfEmpty(name, found, entry.place()));
        value.ifPresentOrElse(found -> environment.put(name, found), () -> environment.remove(name));
    }

    private void warnIfMergedDifferently(String name, Optional<Value> value, SourceRange place) {
        SourceRange file = fromFile.get(name);
        if (file != null
                && differences.isInLaterFile(file, place)
                && !value.equals(Optional.ofNullable(environment.get(name)))) {
            differences.warn(
                    "skep prefers this value of " + name + " to that of the env_file in " + file.file()
                            + ", as docker compose does, while docker stack deploy prefers the later Compose file.",
                    place);
        }
        boolean overrides = differences.isOverride(place)
                || (file != null && differences.isInLaterFile(place, file) && !EMPTY.equals(environment.get(name)));
        if (overrides && value.orElse(EMPTY).equals(EMPTY)) {
            differences.warn(
                    "skep clears " + name
                            + ", as docker compose does, while docker stack deploy keeps the value of the earlier"
                            + " file when the later is empty or not set.",
                    place);
        }
    }

    private Optional<Value> inherited(String name, SourceRange place) {
        if (variables.isFromFile(name)) {
            differences.usedDotEnv(name, place);
        }
        return variables.value(name);
    }

    private void warnIfEmpty(String name, String text, SourceRange place) {
        if (text.isEmpty() && !variables.process().getOrDefault(name, "").isEmpty()) {
            differences.warn(
                    "skep sets " + name
                            + " to the empty string, as docker compose does, while docker stack deploy replaces an"
                            + " empty value with that of your shell. To inherit the value, write the name without \"=\".",
                    place);
        }
    }

    private void file(YamlNode file) {
        Mapping options = file instanceof Mapping mapping
                ? mapping
                : new Mapping(Map.of("path", new YamlNode.Entry(file.range(), file)), file.range());
        SourceRange place = file.range();
        written.stack()
                .reading()
                .variables(
                        options.text("path").orElse(""),
                        options.text("format").filter("raw"::equals).isPresent() ? EnvFormat.RAW : EnvFormat.SERVICE,
                        options.text("required").filter("false"::equals).isEmpty(),
                        variables,
                        name -> environment.get(name) instanceof Value.Text(String text)
                                ? Optional.of(text)
                                : Optional.empty(),
                        place)
                .filter(parsed -> hidesSecrets(written, parsed.expanded(), place))
                .ifPresent(parsed -> parsed.variables().forEach((name, text) -> {
                    warnIfEmpty(name, text, place);
                    Optional<Value> around =
                            parsed.inherited().contains(name) ? inherited(name, place) : Optional.empty();
                    Value value = around.orElseGet(() -> Values.text(text));
                    warnIfMergedDifferently(name, Optional.of(value), place);
                    environment.put(name, value);
                    fromFile.put(name, place);
                }));
    }

    /** Whether none of the variables that a file copies into text is sensitive. Reports those that are. */
    static boolean hidesSecrets(ComposeService written, Set<String> copied, SourceRange place) {
        List<String> sensitive =
                copied.stream().filter(written.stack().variables()::secret).toList();
        sensitive.forEach(name -> written.stack().reading().problems().add(ModelInterpolator.sensitiveInText(name, place)));
        return sensitive.isEmpty();
    }
}
