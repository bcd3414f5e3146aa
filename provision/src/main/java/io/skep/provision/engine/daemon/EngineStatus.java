package io.skep.provision.engine.daemon;

import java.util.Optional;
import java.util.Set;

/**
 * The status of the engine on a host.
 *
 * @param installed whether dockerd is installed
 * @param binary the version of the installed dockerd binary, or empty if unknown
 * @param unfinished whether the installation of its packages is in progress or was interrupted
 * @param pending whether an earlier change of its settings was interrupted
 * @param answers what the running engine reports, or empty if it does not respond
 */
public record EngineStatus(boolean installed, String binary, boolean unfinished, boolean pending, Optional<Running> answers) {

    /**
     * What a running engine reports about itself.
     *
     * @param version the running version, which may be older than the installed binary
     * @param api the newest API version that it supports
     * @param architecture the architecture in Go's notation, such as {@code amd64}
     * @param components its working components, out of {@code Engine containerd runc docker-init}
     * @param driver the storage driver in use
     * @param snapshots whether it uses containerd's image store, whose image IDs differ from those of the classic store
     * @param root the data root in use
     * @param containers the number of containers, running or not
     * @param images the number of images
     * @param swarm its swarm state, one of {@code inactive active pending locked error}
     */
    public record Running(
            String version,
            String api,
            String architecture,
            Set<String> components,
            String driver,
            boolean snapshots,
            String root,
            long containers,
            long images,
            String swarm) {}

    /** Returns whether the engine responds and has a working runc to start containers with. */
    public boolean works() {
        return answers.filter(running -> running.components().contains("runc")).isPresent();
    }

    /**
     * Returns whether the binary was replaced while the old version is still running. Debian's packages do not restart
     * the engine.
     */
    public boolean outdated() {
        return answers.filter(running -> !binary.isEmpty() && !running.version().equals(binary))
                .isPresent();
    }
}
