package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.ComposeReader.EnvFormat;
import io.skep.swarm.stack.compose.ComposeVariables;
import io.skep.swarm.stack.compose.DeployDifferences;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts a service's environment: first each {@code env_file} in order, then {@code environment}. A name without a
 * value inherits the value of the stack's variable.
 */
final class EnvironmentConverter {

    private static final Value EMPTY = Values.text("");

    private final ComposeService service;
    private final List<String> sensitiveNames;
    private final ComposeVariables variables;
    private final DeployDifferences differences;
    private final Map<String, Value> environment = new TreeMap<>();

    /** For each variable, the location of the {@code env_file} entry that set it. */
    private final Map<String, SourceRange> envFileLocations = new TreeMap<>();

    /** The variables of the env files so far, as text that later files can interpolate. */
    private final Map<String, String> envFileTexts = new TreeMap<>();

    private EnvironmentConverter(ComposeService service, List<String> sensitiveNames) {
        this.sensitiveNames = sensitiveNames;
        this.service = service;
        this.variables = service.stack().variables();
        this.differences = service.differences();
    }

    static void convert(ComposeService service, List<String> sensitiveNames) {
        EnvironmentConverter converter = new EnvironmentConverter(service, sensitiveNames);
        service.definition().items("env_file").forEach(converter::addEnvFile);
        ComposeMerger.dictionary(service.definition(), "environment").entries().forEach(converter::addVariable);
        SourceRange location = service.location(service.definition().has("environment") ? "environment" : "env_file");
        if (!converter.environment.isEmpty()) {
            service.draft().put("env", Entries.of(converter.environment), "environment", location);
        }
    }

    private void addVariable(String name, YamlNode.Entry entry) {
        Optional<String> text = YamlNode.text(entry.value());
        Optional<Value> value = text.<Value>map(Values::text).or(() -> variables.value(name));
        warnIfMergedDifferently(name, value, entry.keyRange());
        text.ifPresent(found -> warnIfEmpty(name, found, entry.keyRange()));
        value.ifPresentOrElse(found -> environment.put(name, found), () -> environment.remove(name));
    }

    /**
     * Warns if a stack with several Compose files gives this variable another value than {@code docker stack deploy}
     * would. Call this before the new value is stored.
     */
    private void warnIfMergedDifferently(String name, Optional<Value> value, SourceRange location) {
        SourceRange file = envFileLocations.get(name);
        if (file != null
                && differences.isInLaterFile(file, location)
                && !value.equals(Optional.ofNullable(environment.get(name)))) {
            differences.warn(
                    "skep prefers this value of " + name + " to that of the env_file in " + file.file()
                            + ", as docker compose does, while docker stack deploy prefers the later Compose file.",
                    location);
        }
        boolean overrides = differences.isOverride(location)
                || (file != null && differences.isInLaterFile(location, file) && !EMPTY.equals(environment.get(name)));
        if (overrides && value.orElse(EMPTY).equals(EMPTY)) {
            differences.warn(
                    "skep clears " + name
                            + ", as docker compose does, while docker stack deploy keeps the value of the earlier"
                            + " file when the later is empty or not set.",
                    location);
        }
    }

    private void warnIfEmpty(String name, String text, SourceRange location) {
        if (text.isEmpty() && !variables.process().getOrDefault(name, "").isEmpty()) {
            differences.warn(
                    "skep sets " + name
                            + " to the empty string, as docker compose does, while docker stack deploy replaces an"
                            + " empty value with that of your shell. To inherit the value, write the name without \"=\".",
                    location);
        }
    }

    /** Under Compose, an env file can also use the service's {@code environment}, which wins over its own lines. */
    private ComposeVariables envFileScope() {
        if (!variables.followsCompose()) {
            return variables;
        }
        Mapping own = ComposeMerger.dictionary(service.definition(), "environment");
        Map<String, String> added = new TreeMap<>();
        own.entries().keySet().stream()
                .filter(name -> variables.textOutsideBlock(name).isEmpty())
                .forEach(name -> own.text(name).ifPresent(text -> added.put(name, text)));
        return variables.withProcessVariables(added);
    }

    private void addEnvFile(YamlNode file) {
        Mapping options = YamlNode.longSyntax(file, "path");
        SourceRange location = file.range();
        service.stack()
                .reader()
                .readEnvFile(
                        options.text("path").orElse(""),
                        options.text("format").filter("raw"::equals).isPresent() ? EnvFormat.RAW : EnvFormat.SERVICE,
                        options.text("required").filter("false"::equals).isEmpty(),
                        envFileScope(),
                        name -> Optional.ofNullable(envFileTexts.get(name)),
                        location)
                .ifPresent(parsed -> parsed.variables().forEach((name, text) -> {
                    warnIfEmpty(name, text, location);
                    // A bare name inherits the stack's variable. Otherwise the file's text is used, as a secret if the
                    // stack lists the name as sensitive.
                    boolean isBare = parsed.inheritedNames().contains(name);
                    Optional<Value> inherited = isBare ? variables.value(name) : Optional.empty();
                    Optional<Value> secret = !isBare && !text.isEmpty() && sensitiveNames.contains(name)
                            ? service.stack()
                                    .reader()
                                    .asSecret(options.text("path").orElse(""), name, text, location)
                            : Optional.empty();
                    Value value = inherited.or(() -> secret).orElseGet(() -> Values.text(text));
                    warnIfMergedDifferently(name, Optional.of(value), location);
                    environment.put(name, value);
                    envFileLocations.put(name, location);
                    envFileTexts.put(
                            name,
                            secret.orElse(null) instanceof Value.Secret hidden
                                    ? variables.marks().mark(name, hidden)
                                    : text);
                }));
    }
}
