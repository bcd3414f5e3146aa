package io.skep.provision.engine.daemon;

import java.util.Optional;
import java.util.Set;

/**
 * The status of the engine on a host.
 *
 * @param installed whether dockerd is installed
 * @param binaryVersion the version of the installed dockerd binary, or empty if unknown
 * @param installIncomplete whether the installation of its packages is in progress or was interrupted
 * @param changePending whether an earlier change of its settings was interrupted
 * @param daemon what the running engine reports, or empty if it does not respond
 */
public record EngineStatus(
        boolean installed,
        String binaryVersion,
        boolean installIncomplete,
        boolean changePending,
        Optional<Running> daemon) {

    /**
     * What a running engine reports about itself.
     *
     * @param version the running version, which may be older than the installed binary
     * @param apiVersion the newest API version that it supports
     * @param architecture the architecture in Go's notation, such as {@code amd64}
     * @param components its working components, out of {@code Engine containerd runc docker-init}
     * @param storageDriver the storage driver in use
     * @param usesContainerdStore whether it uses containerd's image store, whose image IDs differ from those of the classic store
     * @param dataRoot the data root in use
     * @param containers the number of containers, running or not
     * @param images the number of images
     * @param swarmState its swarm state, one of {@code inactive active pending locked error}
     */
    public record Running(
            String version,
            String apiVersion,
            String architecture,
            Set<String> components,
            String storageDriver,
            boolean usesContainerdStore,
            String dataRoot,
            long containers,
            long images,
            String swarmState) {}

    /** Returns whether the engine responds and has a working runc to start containers with. */
    public boolean isOperational() {
        return daemon.filter(running -> running.components().contains("runc")).isPresent();
    }

    /**
     * Returns whether the binary was replaced while the old version is still running. Debian's packages do not restart
     * the engine.
     */
    public boolean needsRestart() {
        return daemon.filter(running ->
                        !binaryVersion.isEmpty() && !running.version().equals(binaryVersion))
                .isPresent();
    }
}
