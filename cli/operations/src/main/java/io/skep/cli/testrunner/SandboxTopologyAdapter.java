package io.skep.cli.testrunner;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.rehearsal.Sandboxed;
import io.skep.plans.resource.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/**
 * Adapts a topology to run in a test sandbox.
 *
 * <p>Resources that the topology would import are created instead, because the sandbox has nothing to import. Each
 * {@link Sandboxed} kind drops what would run a command or read a local file.
 */
public final class SandboxTopologyAdapter {

    private final ResourceTypes types;
    private final Path directory;
    private final Path topologyDirectory;

    /**
     * Creates an adapter.
     *
     * @param directory the sandbox directory, against which paths are resolved
     * @param topologyDirectory the directory in which build contexts are found
     */
    public SandboxTopologyAdapter(ResourceTypes types, Path directory, Path topologyDirectory) {
        this.types = types;
        this.topologyDirectory = topologyDirectory;
        this.directory = directory;
    }

    /**
     * Returns the topology for the sandbox, without its imports and provisioners. Also writes an
     * empty image archive into the sandbox for each one that a resource asks for.
     */
    public Topology prepare(Topology topology) {
        Directives directives = topology.directives();
        TreeMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        resources.replaceAll((_, resource) -> prepareResource(resource));
        return topology.with(resources)
                .with(new Directives(
                        directives.lifecycles(),
                        directives.moves(),
                        directives.removals(),
                        /* imports= */ new TreeMap<>(),
                        directives.checks(),
                        directives.outputPreconditions(),
                        directives.blocks(),
                        directives.generators(),
                        /* provisioners= */ List.of(),
                        directives.formerMoves(),
                        directives.moduleInputs(),
                        directives.held()));
    }

    private Resource prepareResource(Resource resource) {
        return types.of(resource.address()) instanceof Sandboxed kind
                ? resource.withSpec(kind.forSandbox(resource.spec(), topologyDirectory, this::createEmptyArchive))
                : resource;
    }

    /**
     * Writes an image archive without images, unless the file exists or the path leads outside the
     * sandbox.
     */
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
