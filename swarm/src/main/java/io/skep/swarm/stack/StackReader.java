package io.skep.swarm.stack;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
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
import io.skep.swarm.compose.SensitiveMarks;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.UnknownMarks;
import io.skep.swarm.compose.UnknownPlaces;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.adapt.Adaptation;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.adapt.Equivalents;
import io.skep.swarm.stack.convert.PortsConverter;
import io.skep.swarm.stack.convert.ServiceKeys;
import io.skep.swarm.stack.convert.StackConverter;
import io.skep.swarm.stack.convert.StackModel;
import io.skep.swarm.stack.convert.StackSpec;
import io.skep.swarm.stack.convert.UnsupportedKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Reads the Compose files of a {@code stack} block once, and reports their problems to the block. */
record StackReader(EvaluatedBlock block, SensitiveMarks marks, UnknownMarks unknowns) {

    /** Returns a reader that substitutes sensitive values as they are, and reports nothing. */
    static StackReader quiet(EvaluatedBlock block) {
        SensitiveMarks none = new SensitiveMarks(false);
        return new StackReader(block.withDiagnostics(new Diagnostics()), none, new UnknownMarks(none));
    }

    StackNames names() {
        return new StackNames(
                spec().name() instanceof Value.Text(String name)
                        ? Address.of(block.address().kind(), name)
                        : block.address());
    }

    /** Returns the stack, without the aliases that only its resources tell. */
    Optional<StackModel> model() {
        return project()
                .map(project -> toStack(
                        project,
                        equivalents(project).map(Equivalents::model).orElse(project.model()),
                        project.reader()));
    }

    List<Resource> resources() {
        return project().map(this::convert).orElse(List.of());
    }

    private List<Resource> convert(ComposeProject project) {
        Optional<Equivalents> equivalents = equivalents(project);
        equivalents.ifPresent(found -> found.adaptNames(() -> convertQuietly(project, found.model())));
        return convert(project, equivalents.map(Equivalents::model).orElse(project.model()), project.reader());
    }

    private List<Resource> convert(ComposeProject project, Mapping model, ComposeReader reader) {
        return new StackConverter(toStack(project, model, reader), block, spec(), project.directory()).convert();
    }

    /** Leaves out the builds, whose contexts take time to read. */
    private List<Resource> convertQuietly(ComposeProject project, Mapping model) {
        Diagnostics ignored = new Diagnostics();
        EvaluatedBlock unbuilt =
                block.withBody(block.body().with("build", Values.bool(false))).withDiagnostics(ignored);
        ComposeReader reader =
                new ComposeReader(block.files(), ignored, new DeployDifferences(project.paths(), ignored));
        return new StackReader(unbuilt, marks, unknowns).convert(project, model, reader);
    }

    private Optional<Equivalents> equivalents(ComposeProject project) {
        if (!(spec().adapt() instanceof Entries adapt)) {
            return Optional.empty();
        }
        Equivalents equivalents =
                new Equivalents(project, Adaptation.of(adapt), spec().build().is(true), block.diagnostics());
        equivalents.checkRecorded(block);
        return Optional.of(equivalents);
    }

    /** Leaves out the services whose profiles are not active. */
    private StackModel toStack(ComposeProject project, Mapping model, ComposeReader reader) {
        Mapping services = model.mapping("services");
        SequencedMap<String, Entry> active = new LinkedHashMap<>(services.entries());
        active.keySet().retainAll(project.services().keySet());
        return new StackModel(
                services.entries().isEmpty() ? model : model.with("services", new Mapping(active, services.range())),
                names(),
                project.variables(),
                reader,
                new UnsupportedKeys(spec().strict().is(true), block.diagnostics()));
    }

    private StackSpec spec() {
        return StackBlock.READER.read(block.body());
    }

    /** Returns the files as they are written, or empty if they or the block have errors. */
    Optional<ComposeProject> project() {
        StackSpec spec = spec();
        SourceRange composeLocation = block.sourceRanges().getOrDefault("compose", block.range());
        List<String> paths = composePaths(spec.compose());
        if (paths.isEmpty()) {
            block.diagnostics()
                    .error(
                            "Incorrect value type",
                            "\"compose\" must be a file path or a list of file paths"
                                    + (OpaqueValues.containsSecret(spec.compose())
                                            ? ", and cannot be sensitive."
                                            : "."),
                            composeLocation);
            return Optional.empty();
        }
        SensitiveAttributes.reject(block, "name", spec.name());
        SensitiveAttributes.reject(block, "sensitive", block.body().get("sensitive"));
        if (OpaqueValues.containsUnknown(spec.name())) {
            block.diagnostics()
                    .error(
                            "Value not known until apply",
                            "The name of " + block.address()
                                    + " is known only after apply, but its resources are named after it.",
                            block.sourceRanges().getOrDefault("name", block.range()));
        }
        if (spec.adapt() instanceof Entries adapt) {
            adapt.entries().forEach((name, value) -> SensitiveAttributes.reject(block, "adapt." + name, value));
        }
        Value environment = spec.environment();
        if (!(environment instanceof Entries) && OpaqueValues.containsUnknown(environment)) {
            block.diagnostics()
                    .add(Diagnostic.error(
                                    "Value not known until apply",
                                    "The environment of " + block.address()
                                            + " is unknown as a whole until apply, but skep needs the names of its variables to plan the stack.",
                                    block.sourceRanges().getOrDefault("environment", block.range()))
                            .withHint("Write the map out, with such values inside it."));
            return Optional.empty();
        }
        ComposeReader reader = new ComposeReader(
                block.files(), block.diagnostics(), new DeployDifferences(paths, block.diagnostics()));
        ComposeVariables variables = reader.withDotEnv(
                new ComposeVariables(environment, block.files().environment(), Map.of(), marks, unknowns),
                spec.sensitiveNames(),
                FilePaths.directoryOf(paths.getFirst()),
                composeLocation);
        Mapping merged = new ComposeFiles(reader).load(paths, variables, composeLocation);
        Diagnostics misplaced = new Diagnostics();
        new UnknownPlaces(unknowns, misplaced).check(merged);
        if (misplaced.hasErrors()) {
            misplaced.forEach(block.diagnostics()::add);
            return Optional.empty();
        }
        Mapping model = new ComposeNormalizer(block.diagnostics(), reader.differences()).normalize(merged);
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
            return Optional.empty();
        }
        return Optional.of(new ComposeProject(
                block.files(),
                paths,
                names().stack().name(),
                model,
                List.copyOf(spec.profiles().known()),
                variables,
                reader));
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
