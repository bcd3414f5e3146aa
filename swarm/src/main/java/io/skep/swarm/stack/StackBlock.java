package io.skep.swarm.stack;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Kinds;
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
import io.skep.swarm.compose.ComposeNormalizer;
import io.skep.swarm.compose.ComposeReader;
import io.skep.swarm.compose.ComposeSchema;
import io.skep.swarm.compose.ComposeVariables;
import io.skep.swarm.compose.DeployDifferences;
import io.skep.swarm.compose.FilePaths;
import io.skep.swarm.compose.Profiles;
import io.skep.swarm.compose.SensitiveMarks;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.convert.PortsConverter;
import io.skep.swarm.stack.convert.ServiceKeys;
import io.skep.swarm.stack.convert.StackConverter;
import io.skep.swarm.stack.convert.StackModel;
import io.skep.swarm.stack.convert.UnsupportedKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@code stack "name" { compose = "..." }} block, which expands to the networks, secrets, configs and services that
 * its Compose files define.
 */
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
                    "build",
                    new Type.Bool(),
                    "Whether skep builds the services that have a \"build\" key, and copies their images to the nodes."),
            Attribute.optional(
                    "build_host",
                    new Type.Reference(Kinds.HOST),
                    "The host whose engine builds the images. Default: the local engine."),
            Attribute.optional(
                    "build_preload",
                    new Type.ListOf(TEXT, true),
                    "Image archives to load into the engine before it builds, such as base images."),
            Attribute.optional(
                    "wait", new Type.Duration(), "How long apply waits for a rollout that makes no progress."));

    @Override
    public String name() {
        return "stack";
    }

    @Override
    public boolean hasLabel() {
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
    public boolean consumesSensitive(String attribute) {
        return List.of("environment", "wait", "build_preload").contains(attribute);
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        SensitiveMarks marks = new SensitiveMarks(true);
        Diagnostics diagnostics = new Diagnostics();
        List<Resource> resources = load(block.withDiagnostics(diagnostics), marks);
        diagnostics.forEach(diagnostic -> block.diagnostics().add(marks.explain(diagnostic)));
        if (marks.isUsed() && !diagnostics.hasErrors()) {
            List<Resource> expected = load(block.withDiagnostics(new Diagnostics()), new SensitiveMarks(false));
            SubstitutionCheck.compare(resources, expected, block, marks);
        }
        return block.diagnostics().hasErrors() && marks.isUsed() ? List.of() : resources;
    }

    private static List<Resource> load(EvaluatedBlock block, SensitiveMarks marks) {
        Entries body = block.body();
        SourceRange composeLocation = block.sourceRanges().getOrDefault("compose", block.range());
        List<String> paths = composePaths(body.get("compose"));
        if (paths.isEmpty()) {
            block.diagnostics()
                    .error(
                            "Incorrect value type",
                            "\"compose\" must be a file path or a list of file paths"
                                    + (OpaqueValues.containsSecret(body.get("compose"))
                                            ? ", and cannot be sensitive."
                                            : "."),
                            composeLocation);
            return List.of();
        }
        Value environment = body.get("environment");
        if (OpaqueValues.containsUnknown(environment)) {
            block.diagnostics()
                    .error(
                            "Value not known until apply",
                            "A variable of " + block.address()
                                    + " is known only after apply, but skep must interpolate a stack's Compose files when it plans.",
                            block.sourceRanges().getOrDefault("environment", block.range()));
            return List.of();
        }
        ComposeReader reader = new ComposeReader(
                block.files(), block.diagnostics(), new DeployDifferences(paths, block.diagnostics()));
        ComposeVariables variables = reader.withDotEnv(
                new ComposeVariables(environment, block.files().environment(), Map.of(), marks),
                FilePaths.directoryOf(paths.getFirst()),
                composeLocation);
        Mapping model = new ComposeNormalizer(block.diagnostics(), reader.differences())
                .normalize(new ComposeFiles(reader).load(paths, variables, composeLocation));
        ComposeSchema.validate(model, ServiceKeys.all(), block.diagnostics());
        if (!block.diagnostics().hasErrors()
                && Stream.of("services", "secrets", "configs").noneMatch(model.entries()::containsKey)) {
            block.diagnostics()
                    .error(
                            "Empty Compose file",
                            "The stack has no \"services\". Restore the file, or write \"services: {}\" to remove all services.",
                            model.range());
        }
        if (block.diagnostics().hasErrors() || !PortsConverter.isWithinLimit(model, block.diagnostics())) {
            return List.of();
        }
        UnsupportedKeys unsupportedKeys =
                new UnsupportedKeys(Values.boolOf(body, "strict").orElse(false), block.diagnostics());
        StackModel stack = new StackModel(
                Profiles.filter(model, Values.textsOf(body, "profiles")),
                new StackNames(block.address()),
                variables,
                reader,
                unsupportedKeys);
        return new StackConverter(stack, block, FilePaths.directoryOf(paths.getFirst())).convert(body.get("wait"));
    }

    private static List<String> composePaths(Value compose) {
        List<Value> values = compose instanceof Items(var items) ? items : List.of(compose);
        List<String> paths = values.stream()
                .flatMap(path -> path instanceof Value.Text(String text)
                        ? Optional.of(new FilePaths("").rebase(text)).stream()
                        : Optional.<String>empty().stream())
                .toList();
        return paths.size() == values.size() ? paths : List.of();
    }
}
