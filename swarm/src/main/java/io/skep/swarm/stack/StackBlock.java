package io.skep.swarm.stack;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeFiles;
import io.skep.swarm.compose.ComposeReader;
import io.skep.swarm.compose.ComposeSchema;
import io.skep.swarm.compose.ComposeValues;
import io.skep.swarm.compose.ComposeVariables;
import io.skep.swarm.compose.DeployDifferences;
import io.skep.swarm.compose.FilePaths;
import io.skep.swarm.compose.Profiles;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.convert.PortsConverter;
import io.skep.swarm.stack.convert.StackConverter;
import io.skep.swarm.stack.convert.StackModel;
import io.skep.swarm.stack.convert.UnsupportedKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The block {@code stack "name" { compose = "..." }}: networks, secrets, configs and services that Compose files ask for. */
public final class StackBlock implements BlockType {

    private static final Type TEXT = new Type.Text();
    private static final Schema SCHEMA = Schema.of(
            Attribute.required(
                    "compose",
                    new Type.Anything(),
                    "The path of a Compose file, or a list of paths. Later files override earlier ones."),
            Attribute.defaulted(
                    "environment",
                    new Type.MapOf(TEXT, false),
                    Entries.NONE,
                    "Variables for interpolation. They take precedence over the environment and .env."),
            Attribute.defaulted(
                    "profiles",
                    new Type.ListOf(TEXT, false),
                    Values.texts(List.of()),
                    "The Compose profiles to enable."),
            Attribute.defaulted(
                    "strict",
                    new Type.Bool(),
                    Values.bool(false),
                    "Whether Compose features that a swarm does not support are errors instead of warnings."),
            Attribute.optional(
                    "wait", new Type.Duration(), "How long apply waits for a rollout that makes no progress."));

    @Override
    public String name() {
        return "stack";
    }

    @Override
    public boolean named() {
        return true;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock item) {
        Entries body = item.body();
        SourceRange asked = item.written().getOrDefault("compose", item.place());
        List<String> paths = paths(body.get("compose"));
        if (paths.isEmpty()) {
            item.problems()
                    .error("Wrong type of value", "\"compose\" is the path of a file, or a list of paths.", asked);
            return List.of();
        }
        Entries environment = Values.entriesOf(body, "environment");
        if (environment.entries().values().stream().anyMatch(OpaqueValues::hasLater)) {
            item.problems()
                    .error(
                            "Known too late",
                            "What a stack's files say must be known when it is planned, and a variable of "
                                    + item.address() + " is known only after apply.",
                            item.written().getOrDefault("environment", item.place()));
            return List.of();
        }
        ComposeReader reading = new ComposeReader(item.beside(), item.problems(), new DeployDifferences(paths, item.problems()));
        ComposeVariables variables = reading.withDotEnv(
                new ComposeVariables(environment, item.beside().environment(), Map.of()),
                FilePaths.folder(paths.getFirst()),
                asked);
        Mapping files = new ComposeValues(item.problems(), reading.differences())
                .normalize(new ComposeFiles(reading).model(paths, variables, asked));
        ComposeSchema.check(files, item.problems());
        if (!item.problems().hasErrors()
                && Stream.of("services", "secrets", "configs").noneMatch(files.entries()::containsKey)) {
            item.problems()
                    .error(
                            "Empty Compose file",
                            "The stack has no \"services\". Restore the file, or write \"services: {}\" to remove all services.",
                            files.range());
        }
        if (item.problems().hasErrors() || !PortsConverter.isWithinLimit(files, item.problems())) {
            return List.of();
        }
        UnsupportedKeys leftOut = new UnsupportedKeys(Values.boolOf(body, "strict").orElse(false), item.problems());
        StackModel stack = new StackModel(
                Profiles.of(files, Values.textsOf(body, "profiles")),
                new StackNames(item.address()),
                variables,
                reading,
                leftOut);
        return new StackConverter(stack, item).resources(wait(body));
    }

    private static Optional<String> wait(Entries body) {
        return Values.textOf(body, "wait");
    }

    private static List<String> paths(Value compose) {
        List<Value> written = compose instanceof Items(var items) ? items : List.of(compose);
        List<String> paths = written.stream()
                .flatMap(path -> path instanceof Value.Text(String text)
                        ? Optional.of(new FilePaths("").of(text)).stream()
                        : Optional.<String>empty().stream())
                .toList();
        return paths.size() == written.size() ? paths : List.of();
    }
}
