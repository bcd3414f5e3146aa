package io.skep.cli.scenarios.providers;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.fake.FakePace;
import io.skep.plans.text.value.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** A topology with providers in a directory, on which commands run in this process. */
final class ProviderProject {
    static final Path MIRROR = Path.of(System.getProperty("skep.home"), "target/providers/plugins");

    final Path directory;
    final Map<String, String> environment = new HashMap<>();
    private final Components components;

    ProviderProject(Path directory, Components components) {
        this.directory = directory;
        this.components = components;
        environment.put("SKEP_PLUGIN_DIR", MIRROR.toString());
        environment.put("XDG_CACHE_HOME", directory.resolve("cache").toString());
    }

    ProviderProject write(String topology) throws IOException {
        return write("main.hcl", "skep { name = \"shop\" }\n" + topology);
    }

    ProviderProject write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
        return this;
    }

    String apply(String... flags) {
        return run(
                0,
                Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(flags))
                        .toArray(String[]::new));
    }

    /** Applies the topology as release 0.3.0 did, whose state does not say which block declared a resource. */
    void applyWithoutOwners() {
        run(0, "plan", "-out=old.plan");
        Path file = directory.resolve("old.plan");
        Plan plan = PlanFile.read(file, components.types(), StateEncryption.NONE);
        plan.desired()
                .replaceAll((_, resource) ->
                        resource.withSpec(resource.spec().with(ResourceState.DECLARED_BY, Value.NOTHING)));
        PlanFile.write(file, plan, components.types(), StateEncryption.NONE);
        apply("old.plan");
    }

    void assertNoChanges() {
        run(0, "plan", "-detailed-exitcode");
    }

    /** Returns what the command prints, on one line, because messages are wrapped. */
    String run(int exitCode, String... words) {
        return new CommandRunner(directory, environment, new FakePace(), () -> components)
                .output(exitCode, words)
                .replaceAll("[\\s│]+", " ");
    }

    /** Returns the content of every file that skep has stored. */
    String stored() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory.resolve(".skep"))) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }
}
