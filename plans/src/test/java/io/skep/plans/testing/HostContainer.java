package io.skep.plans.testing;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import io.skep.plans.local.LinuxCapabilities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * A container that acts as a host: it runs systemd as process 1 and can run a nested engine. It gets each capability
 * that this machine can grant individually, because privileged mode fails if any capability is unavailable. Its image
 * is local and is never pulled.
 */
public final class HostContainer extends GenericContainer<HostContainer> {

    /**
     * The entry point. systemd tries to co-mount the cpu and cpuacct hierarchies, so they are mounted first in case
     * this machine has them separate. It also generates SSH host keys, which lab images omit because the lab driver
     * supplies them for each host.
     */
    private static final String INIT =
            "m() { mkdir -p /sys/fs/cgroup/$1; mount -t cgroup -o $1 cgroup /sys/fs/cgroup/$1"
                    + " 2>/dev/null || rmdir /sys/fs/cgroup/$1; }; [ -e /proc/cgroups ] && { m cpu; m cpuacct; };"
                    + " ssh-keygen -A > /dev/null; exec /sbin/init";

    public HostContainer(String image, String hostname) {
        super(DockerImageName.parse(image));
        withImagePullPolicy(imageName -> false);
        withLabel("io.skep.test", "host");
        withCommand("/bin/sh", "-c", INIT);
        withCreateContainerCmdModifier(command -> configure(command, hostname));
    }

    /** Returns the image that {@code ./dev full} prepares. */
    public static String image() {
        String image = System.getProperty("skep.host.image", "");
        if (image.isEmpty()) {
            throw new IllegalStateException(
                    "No image for test hosts: the system property skep.host.image is not set. Run `./dev full`.");
        }
        return image;
    }

    @Override
    protected void containerIsCreated(String id) {
        HostJournals.watch("id=" + id);
    }

    @Override
    protected void containerIsStopping(InspectContainerResponse container) {
        HostJournals.beforeRemoving("id=" + container.getId());
    }

    public String address() {
        return Objects.requireNonNull(
                getCurrentContainerInfo()
                        .getNetworkSettings()
                        .getNetworks()
                        .values()
                        .iterator()
                        .next()
                        .getIpAddress(),
                "the container has no IP address");
    }

    private static void configure(CreateContainerCmd command, String hostname) {
        List<Volume> volumes =
                List.of(new Volume("/var/lib/docker"), new Volume("/opt"), new Volume("/var/lib/containerd"));
        command.withHostName(hostname)
                .withName(hostname + "-" + UUID.randomUUID().toString().substring(0, 8))
                .withStopSignal("SIGRTMIN+3")
                .withVolumes(volumes)
                .withHostConfig(new UnmaskedHostConfig()
                        .withDns(TestNameServer.address())
                        .withCapAdd(capabilities())
                        .withSecurityOpts(List.of("seccomp=unconfined", "apparmor=unconfined"))
                        .withDeviceCgroupRules(List.of("a *:* rwm"))
                        .withCgroupnsMode("private")
                        .withTmpFs(Map.of(
                                "/sys/fs/cgroup",
                                "rw,exec,mode=755",
                                "/run",
                                "exec",
                                "/run/lock",
                                "",
                                "/tmp",
                                "exec")));
    }

    private static Capability[] capabilities() {
        try {
            return LinuxCapabilities.boundingSet().stream()
                    .map(Capability::valueOf)
                    .toArray(Capability[]::new);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The equivalent of {@code --security-opt systempaths=unconfined}, which docker-java has no API for. */
    private static final class UnmaskedHostConfig extends HostConfig {
        private static final long serialVersionUID = 1L;

        @JsonProperty("MaskedPaths")
        List<String> maskedPaths() {
            return List.of();
        }

        @JsonProperty("ReadonlyPaths")
        List<String> readonlyPaths() {
            return List.of();
        }
    }
}
