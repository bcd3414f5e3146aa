package io.skep.cli.testrunner;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hook.HookType;
import io.skep.plans.hook.Hooks;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ImageArchive;
import io.skep.swarm.build.ImageSchema;
import io.skep.swarm.build.ImageType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/**
 * Adapts a topology to run in a test sandbox.
 *
 * <p>Resources that the topology would import are created instead, because the sandbox has nothing to import. Commands
 * that build image archives are not run, nor are hooks. Each archive that the topology names is created as an empty archive in the
 * sandbox directory.
 */
public final class SandboxTopologyAdapter {

    private final Path directory;
    private final Path topologyDirectory;

    /**
     * Creates an adapter.
     *
     * @param directory the sandbox directory, against which paths are resolved
     * @param topologyDirectory the directory in which build contexts are found
     */
    public SandboxTopologyAdapter(Path directory, Path topologyDirectory) {
        this.topologyDirectory = topologyDirectory;
        this.directory = directory;
    }

    /** Creates the empty archives and returns the topology without its imports. */
    public Topology prepare(Topology topology) {
        Directives directives = topology.directives();
        TreeMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        resources.replaceAll((_, resource) -> prepareResource(resource));
        return topology.with(resources)
                .with(new Directives(
                        directives.lifecycles(),
                        directives.moves(),
                        directives.removals(),
                        new TreeMap<>(),
                        directives.checks(),
                        directives.outputPreconditions()));
    }

    private Resource prepareResource(Resource resource) {
        return switch (resource.address().kind()) {
            case "archive" -> {
                Values.textOf(resource.spec(), "file").ifPresent(this::createEmptyArchive);
                yield new Resource(
                        resource.address(),
                        resource.spec().with("build", Value.NOTHING),
                        resource.dependencies(),
                        resource.location());
            }
            case HookType.KIND -> resource.withSpec(Hooks.disable(resource.spec()));
            case ImageType.KIND -> {
                Values.textsOf(resource.spec(), ImageSchema.PRELOAD).forEach(this::createEmptyArchive);
                Path context = topologyDirectory.resolve(
                        Values.textOf(resource.spec(), ImageSchema.CONTEXT).orElseThrow());
                yield resource.withSpec(resource.spec()
                        .with(
                                ImageSchema.CONTEXT,
                                Values.text(context.toAbsolutePath().normalize().toString()))
                        .with(ImageSchema.SIMULATED, Values.bool(true)));
            }
            case "engine" -> {
                Values.textsOf(resource.spec(), "preload").forEach(this::createEmptyArchive);
                yield resource.withSpec(withoutBundle(resource.spec()));
            }
            default -> resource;
        };
    }

    /**
     * Returns a copy of the engine spec that installs from packages instead of a bundle. The bundle is a local file
     * that may not exist where the tests run.
     */
    private static Entries withoutBundle(Entries spec) {
        Entries stripped = spec.with("bundle", Value.NOTHING);
        return Values.textOf(spec, "source").filter("bundle"::equals).isPresent()
                ? stripped.with("source", Value.NOTHING)
                : stripped;
    }

    private void createEmptyArchive(String path) {
        Path file = directory.resolve(path).normalize();
        if (!file.startsWith(directory) || Files.exists(file)) {
            return;
        }
        try {
            Files.createDirectories(file.getParent());
            ImageArchive.writeEmpty(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
