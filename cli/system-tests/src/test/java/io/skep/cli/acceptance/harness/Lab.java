package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.plans.testing.Await;
import io.skep.plans.testing.HostJournals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Inspects a topology's lab hosts independently of skep, by querying the engine that runs them and the engines inside
 * them.
 */
public record Lab(String topology) {

    /** The engine setting for the containerd image store, which a fresh Docker Engine 29 uses. */
    public static final String CONTAINERD_STORE = "options = { features = { containerd-snapshotter = true } }";

    public Lab {
        HostJournals.watch("label=io.skep.topology=" + topology);
    }

    /** Runs the Docker CLI against this machine's engine, and returns the non-blank output lines. */
    public List<String> docker(String... args) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(args));
        Result result = new LocalCommand(Path.of("/"), java.util.Map.of(), command).run();
        assertThat(result.exitCode())
                .as("%s printed:%n%s", String.join(" ", command), result.text())
                .isZero();
        return result.text().lines().filter(line -> !line.isBlank()).toList();
    }

    /** Runs a command as root on a host, bypassing skep, and returns the non-blank output lines. */
    public List<String> exec(String host, String... args) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("exec", topology + "-" + host));
        command.addAll(List.of(args));
        return docker(command.toArray(String[]::new));
    }

    /** Returns the names of the containers that are hosts of this topology. */
    public List<String> hosts() throws InterruptedException {
        return docker("ps", "-a", "--filter", "label=io.skep.topology=" + topology, "--format", "{{.Names}}");
    }

    /** Returns the names of the networks created for this topology. */
    public List<String> networks() throws InterruptedException {
        return docker("network", "ls", "--filter", "label=io.skep.topology=" + topology, "--format", "{{.Name}}");
    }

    /** Returns the volumes of the hosts' containers. */
    public Set<String> volumes() throws InterruptedException {
        Set<String> volumes = new TreeSet<>();
        for (String host : hosts()) {
            volumes.addAll(docker(
                    "inspect", "--format", "{{range .Mounts}}{{if .Name}}{{println .Name}}{{end}}{{end}}", host));
        }
        return volumes;
    }

    /** Returns all volumes of this machine's engine. */
    public List<String> allVolumes() throws InterruptedException {
        return docker("volume", "ls", "-q");
    }

    /** Returns the status of each node, such as {@code Ready Active Leader}, by hostname, as reported by a manager. */
    public SortedMap<String, String> nodes(String manager) throws InterruptedException {

        // After about one in three leader restarts, a manager is listed under a worker's name for a few seconds
        // (moby/moby#46167). A real duplicate entry persists.
        List<String> lines = nodeLines(manager);
        if (!haveUniqueNames(lines)) {
            lines = Await.that("no two nodes have the same name").until(() -> nodeLines(manager), Lab::haveUniqueNames);
        }
        TreeMap<String, String> nodes = new TreeMap<>();
        for (String line : lines) {
            String[] fields = line.strip().split(" ", 2);
            nodes.put(fields[0], fields[1]);
        }
        return nodes;
    }

    private static boolean haveUniqueNames(List<String> lines) {
        return lines.stream().map(line -> line.split(" ", 2)[0]).distinct().count() == lines.size();
    }

    private List<String> nodeLines(String manager) throws InterruptedException {
        return exec(
                manager,
                "docker",
                "node",
                "ls",
                "--format",
                "{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}");
    }

    /** Returns the replicas of each service, such as {@code 2/2}, by name, as reported by a manager. */
    public SortedMap<String, String> services(String manager) throws InterruptedException {
        TreeMap<String, String> services = new TreeMap<>();
        for (String line : exec(manager, "docker", "service", "ls", "--format", "{{.Name}} {{.Replicas}}")) {
            String[] fields = line.strip().split(" ", 2);
            services.put(fields[0], fields[1]);
        }
        return services;
    }

    /** Waits until a service has the expected replicas, such as {@code 2/2}. The swarm starts some tasks on its own. */
    public void awaitReplicas(String manager, String service, String expected) throws InterruptedException {
        Await.that(service + " has the replicas " + expected)
                .until(() -> services(manager), services -> expected.equals(services.get(service)));
    }

    /**
     * Makes Debian sid's engine, or that of {@code ./dev slow --engine}, available to apt on a trixie host, as if it had just been released. Returns its
     * version, such as {@code 28.5}.
     */
    public String offerNewerEngine(String host) throws InterruptedException {
        exec(
                host,
                "sh",
                "-c",
                "sed -n '/file:/!s/trixie/sid/gp' /etc/apt/sources.list > /etc/apt/sources.list.d/sid.list"
                        + " && echo 'Acquire::Check-Valid-Until \"false\";' > /etc/apt/apt.conf.d/99-valid"
                        + " && printf 'Package: *\\nPin: release a=unstable\\nPin-Priority: 100\\n\\n"
                        + "Package: docker.io docker-cli containerd runc\\nPin: release a=unstable\\n"
                        + "Pin-Priority: 500\\n' > /etc/apt/preferences.d/sid && apt-get -q update");
        String archive = System.getenv("SKEP_TEST_ENGINE");
        if (archive != null) {
            String root = topology + "-" + host + ":/root/";
            docker("cp", "--follow-link", archive, root + "engine.tgz");
            docker("cp", System.getProperty("skep.home") + "/bin/offer-engine.sh", root);
            exec(host, "/root/offer-engine.sh", "/root/engine.tgz");
        }
        String newest = exec(host, "apt-cache", "madison", "docker.io").getFirst();
        return newest.replaceFirst("^[^|]*\\| *(\\d+\\.\\d+).*", "$1");
    }

    /** Returns the IP address of a host's container. */
    public String address(String host) throws InterruptedException {
        return docker(
                        "inspect",
                        "--format",
                        "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}",
                        topology + "-" + host)
                .getFirst();
    }

    /**
     * Returns the name and version of each service and network of the swarm. Any write to an object changes its
     * version.
     */
    public List<String> objectVersions(String manager) throws InterruptedException {
        List<String> versions = new ArrayList<>(exec(
                manager,
                "sh",
                "-c",
                "docker service inspect --format '{{.Spec.Name}} {{.Version.Index}}' $(docker service ls -q)"));
        versions.addAll(
                exec(manager, "docker", "network", "ls", "--filter", "scope=swarm", "--format", "{{.Name}} {{.ID}}"));
        return versions;
    }

    /**
     * Removes every host and network of the topology, regardless of skep's state. Tests call this during setup and
     * teardown.
     */
    public void removeAll() throws InterruptedException {
        HostJournals.beforeRemoving("label=io.skep.topology=" + topology);
        for (String host : hosts()) {
            docker("rm", "-fv", host);
        }
        for (String network : networks()) {
            docker("network", "rm", network);
        }
    }
}
