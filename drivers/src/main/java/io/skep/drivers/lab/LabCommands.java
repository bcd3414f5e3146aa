package io.skep.drivers.lab;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds every docker command that the lab driver runs. Has no side effects. */
final class LabCommands {

    static final String HOST_KEY_LABEL = "io.skep.host-key";
    static final String SYSTEM_LABEL = "io.skep.system";
    static final String WITH_ENGINE_LABEL = "io.skep.with-engine";
    static final String KERNEL_VARIABLE = "SKEP_KERNEL";
    static final String MEMORY_VARIABLE = "SKEP_MEMORY";
    static final String DISK_VARIABLE = "SKEP_DISK";

    private static final String MARKS = "{{.ID}}\t{{.Label \"" + Ownership.TOPOLOGY_LABEL + "\"}}\t{{.Label \""
            + Ownership.LINEAGE_LABEL + "\"}}\t{{.Label \"" + Ownership.ADDRESS_LABEL + "\"}}\t";

    private static final String FACTS = """
            id={{.Id}}
            status={{.State.Status}}
            started={{.State.StartedAt}}
            host-key={{index .Config.Labels "%s"}}
            system={{index .Config.Labels "%s"}}
            with-engine={{with index .Config.Labels "%s"}}{{.}}{{end}}
            address={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}
            ssh-port={{with index .NetworkSettings.Ports "22/tcp"}}{{(index . 0).HostPort}}{{end}}
            memory={{.HostConfig.Memory}}
            nano-cpus={{.HostConfig.NanoCpus}}
            disk={{index .HostConfig.Tmpfs "/var/lib/docker"}}
            {{range .Config.Env}}{{println .}}{{end}}""".formatted(HOST_KEY_LABEL, SYSTEM_LABEL, WITH_ENGINE_LABEL);

    private LabCommands() {}

    /** Prints the engine's endpoint without contacting the engine. */
    static DockerCommand engine() {
        return DockerCommand.of("context", "inspect", "--format", "{{.Endpoints.docker.Host}}");
    }

    /** Lists all containers with their ownership labels. Succeeds with no output if there are none. */
    static DockerCommand containers() {
        return DockerCommand.of("ps", "--all", "--no-trunc", "--format", MARKS + "{{.Names}}");
    }

    /** Lists the networks whose name contains the given text, with their ownership labels. */
    static DockerCommand networks(String name) {
        return DockerCommand.of(
                "network", "ls", "--no-trunc", "--filter", "name=" + name, "--format", MARKS + "{{.Name}}");
    }

    static DockerCommand subnet(String network) {
        return DockerCommand.of("network", "inspect", "--format", "{{range .IPAM.Config}}{{.Subnet}}{{end}}", network);
    }

    static DockerCommand createNetwork(String name, HostTag tag, Optional<String> subnet) {
        DockerCommand command =
                DockerCommand.of("network", "create", "--driver", "bridge").with(labels(tag, Map.of()));
        return subnet.map(range -> command.with("--subnet", range))
                .orElse(command)
                .with(name);
    }

    static DockerCommand removeNetwork(String id) {
        return DockerCommand.of("network", "rm", id);
    }

    /** Disconnects a container, running or not, from a network. */
    static DockerCommand disconnect(String network, String container) {
        return DockerCommand.of("network", "disconnect", "--force", network, container);
    }

    static DockerCommand connect(String network, String container) {
        return DockerCommand.of("network", "connect", network, container);
    }

    /** Inspects a container, printing one {@code key=value} property per line. */
    static DockerCommand facts(String id) {
        return DockerCommand.of("inspect", "--type", "container", "--format", FACTS, id);
    }

    /**
     * Creates the container without starting it. The container runs as long as its systemd does, and restarts when the
     * host reboots.
     */
    static DockerCommand create(Plan plan) {
        List<String> words =
                new ArrayList<>(List.of("create", "--name", plan.container, "--hostname", plan.tag.name()));
        TreeMap<String, String> told = new TreeMap<>();
        told.put(HOST_KEY_LABEL, plan.hostKey);
        told.put(SYSTEM_LABEL, plan.settings.system());
        plan.settings.withEngine().ifPresent(with -> told.put(WITH_ENGINE_LABEL, with.toString()));
        words.addAll(labels(plan.tag, told));
        words.addAll(List.of("--network", plan.network, "--restart", "unless-stopped"));
        words.addAll(
                switch (plan.settings.kernel()) {
                    case SHARED -> systemd();
                    case OWN -> kernel();
                });
        words.addAll(List.of("--tmpfs", "/run:exec", "--tmpfs", "/run/lock", "--tmpfs", "/tmp:exec"));
        for (String kind : List.of("seccomp", "apparmor", "systempaths")) {
            words.addAll(List.of("--security-opt", kind + "=unconfined"));
        }
        words.addAll(List.of("--device-cgroup-rule", "a *:* rwm"));
        plan.capabilities.forEach(name -> words.addAll(List.of("--cap-add", name)));
        words.addAll(
                switch (plan.settings.kernel()) {
                    case SHARED -> storage(plan.settings);
                    case OWN -> disks(plan.settings);
                });
        words.addAll(limits(plan.settings));
        if (plan.publishSsh) {
            words.addAll(List.of("--publish", "22"));
        }
        words.add(plan.image);
        return new DockerCommand(words, Optional.empty(), Duration.ofMinutes(2));
    }

    /**
     * Returns the flags for systemd, which mounts its own cgroups on an empty directory. This machine's cgroups are
     * never bind-mounted into the host.
     */
    private static List<String> systemd() {
        return List.of(
                "--stop-signal", "SIGRTMIN+3", "--cgroupns", "private", "--tmpfs", "/sys/fs/cgroup:rw,exec,mode=755");
    }

    /** Returns the flags for a host with its own kernel, which needs several seconds to shut down gracefully. */
    private static List<String> kernel() {
        return List.of("--stop-signal", "SIGTERM", "--stop-timeout", "60");
    }

    /** The parameters of a host's container. {@code hostKey} is the public key line. */
    record Plan(
            HostTag tag,
            LabSettings settings,
            String container,
            String network,
            String image,
            String hostKey,
            List<String> capabilities,
            boolean publishSsh) {}

    /**
     * Returns the storage flags. An engine cannot keep its data on a container's own layers. /opt is a volume too,
     * because users often move the data there.
     */
    private static List<String> storage(LabSettings settings) {
        List<String> words = new ArrayList<>();
        settings.disk()
                .ifPresentOrElse(
                        size -> words.addAll(List.of("--tmpfs", "/var/lib/docker:exec,dev,suid,size=" + size)),
                        () -> words.addAll(List.of("--volume", "/var/lib/docker")));
        words.addAll(List.of("--volume", "/var/lib/containerd", "--volume", "/opt"));
        return words;
    }

    /**
     * Returns the flags for a host with its own kernel. Its disks are files in a volume. It gets this machine's name
     * servers, because those are the ones that it can query.
     */
    private static List<String> disks(LabSettings settings) {
        List<String> words = new ArrayList<>(List.of(
                "--volume",
                "/var/lib/skep-disks",
                "--volume",
                "/etc/resolv.conf:/etc/skep-machine-resolv.conf:ro",
                "--env",
                KERNEL_VARIABLE + "=" + settings.kernel().word()));
        settings.memory().ifPresent(bytes -> words.addAll(List.of("--env", MEMORY_VARIABLE + "=" + bytes)));
        settings.disk().ifPresent(bytes -> words.addAll(List.of("--env", DISK_VARIABLE + "=" + bytes)));
        return words;
    }

    private static List<String> limits(LabSettings settings) {
        List<String> words = new ArrayList<>();
        // A host's own kernel takes its memory from the container, on top of what the container itself needs, so the
        // container gets no limit.
        settings.memory()
                .filter(_ -> settings.kernel() == LabKernel.SHARED)
                .ifPresent(bytes -> words.addAll(List.of("--memory", Long.toString(bytes))));
        settings.cpus().ifPresent(number -> words.addAll(List.of("--cpus", number.toPlainString())));
        settings.address().ifPresent(address -> words.addAll(List.of("--ip", address)));
        settings.publish().forEach(port -> words.addAll(List.of("--publish", port)));
        return words;
    }

    /** Extracts a tar archive from standard input into a container, which need not be running. */
    static DockerCommand unpack(String id, byte[] tar) {
        return DockerCommand.of("cp", "-", id + ":/").fed(tar);
    }

    static DockerCommand start(String id) {
        return DockerCommand.of("start", id);
    }

    /** Shuts the host down gracefully, allowing time for its engine to stop its own containers. */
    static DockerCommand stop(String id) {
        return DockerCommand.of("stop", "-t", "60", id);
    }

    /**
     * Stops the container immediately. Unlike {@code docker kill}, this succeeds if the container has already exited.
     */
    static DockerCommand kill(String id) {
        return DockerCommand.of("stop", "-t", "0", id);
    }

    static DockerCommand restart(String id) {
        return DockerCommand.of("restart", id);
    }

    static DockerCommand unpause(String id) {
        return DockerCommand.of("unpause", id);
    }

    static DockerCommand lastLines(String id) {
        return DockerCommand.of("logs", "--tail", "10", id);
    }

    /** Prints the container's logs since the given timestamp, which is that of its last start. */
    static DockerCommand linesSince(String moment, String id) {
        return DockerCommand.of("logs", "--since", moment, id);
    }

    /** Removes a container, running or not, with its anonymous volumes. */
    static DockerCommand remove(String id) {
        return DockerCommand.of("rm", "--force", "--volumes", id);
    }

    static DockerCommand hasImage(String name) {
        return DockerCommand.of("image", "ls", "--quiet", name);
    }

    /** Builds an image from a Dockerfile on standard input, without a build context or network. */
    static DockerCommand build(String name, byte[] dockerfile) {
        List<String> words = List.of("build", "--quiet", "--force-rm", "--network", "none", "--tag", name, "-");
        return new DockerCommand(words, Optional.of(dockerfile), Duration.ofMinutes(10));
    }

    /** Runs a container that succeeds only if the engine grants the capabilities. */
    static DockerCommand tryCapabilities(String image, List<String> capabilities) {
        DockerCommand command = DockerCommand.of("run", "--rm", "--network", "none");
        for (String name : capabilities) {
            command = command.with("--cap-add", name);
        }
        return command.with(image, "/bin/true");
    }

    private static List<String> labels(HostTag tag, Map<String, String> more) {
        TreeMap<String, String> labels = new TreeMap<>(more);
        labels.put(Ownership.TOPOLOGY_LABEL, tag.owner().topology());
        labels.put(Ownership.LINEAGE_LABEL, tag.owner().lineage());
        labels.put(Ownership.ADDRESS_LABEL, tag.address().toString());
        List<String> words = new ArrayList<>();
        labels.forEach((key, value) -> words.addAll(List.of("--label", key + "=" + value)));
        return words;
    }
}
