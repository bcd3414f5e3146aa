package io.skep.cli.acceptance.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.HostSnapshot;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Servers that were in use before skep came, and what their owner does. They are the lab hosts of another topology, so the one under
 * test reaches them with the generic driver and never deletes one.
 */
record UsedServers(RandomLab lab, Path directory) {

    static final String MANAGER = "alpha";
    static final List<String> NAMES = List.of(MANAGER, "bravo", "charlie");
    static final String IMAGE = "nap:1";

    /** Topologies override the log options, and leave the other value alone. */
    static final JsonNode OWN_SETTINGS = JsonMapper.shared().readTree("""
            {"max-concurrent-downloads": 2, "log-opts": {"max-size": "7m"}}""");

    private static final String PAST = """
            systemctl is-system-running --wait > /dev/null || :
            hostname "srv-$(hostname)"
            echo "127.0.0.1 $(hostname) registry-1.docker.io" >> /etc/hosts
            mkdir -p /etc/docker
            echo '%2$s' > /etc/docker/daemon.json
            systemctl restart docker
            tar -chf - /bin/sleep $(ldd /bin/sleep | grep -o '/[^ ]*') 2> /dev/null | docker import -c 'CMD ["/bin/sleep", "1d"]' - %1$s
            docker tag %1$s heirloom:1
            echo entries > "$(docker volume inspect -f '{{.Mountpoint}}' "$(docker volume create books)")/past"
            docker run -d --stop-timeout 1 --name ledger -v books:/books %1$s
            docker run -d --stop-timeout 1 --name proxy --restart unless-stopped %1$s
            docker run --name finished %1$s /bin/sleep 0""".formatted(IMAGE, OWN_SETTINGS);

    void create() throws IOException, InterruptedException {
        String hosts = NAMES.stream()
                .map(host -> """
                host "%s" {
                  driver "lab" {
                    system      = "debian:trixie"
                    with_engine = true
                    subnet      = "%s"
                    address     = "%s"
                  }
                }
                """.formatted(host, lab.subnet(), lab.address(host)))
                .collect(Collectors.joining());
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("main.hcl"), "skep { name = \"" + lab.name() + "\" }\n" + hosts);
        new Skep(directory).succeed("apply", "-auto-approve");
        for (String host : NAMES) {
            run(host, PAST);
        }
    }

    /** Returns the driver block with which another topology reaches a server. */
    String driver(String host) {
        return """
                driver "generic" {
                    address     = "%s"
                    key         = "%2$s/.skep/keys/lab_ed25519"
                    known_hosts = "%2$s/.skep/known_hosts"
                  }""".formatted(lab.address(host), directory);
    }

    /** Starts a container that cannot outlive a restart of its engine, unless it still runs. */
    void startDisposableContainer(String host) throws InterruptedException {
        run(
                host,
                "docker inspect scratch > /dev/null 2>&1 || docker run -d --rm --stop-timeout 1 --name scratch "
                        + IMAGE);
    }

    void createOwnService() throws InterruptedException {
        run(
                MANAGER,
                "docker service create -d --name audit --mode global --no-resolve-image --stop-grace-period 1s "
                        + IMAGE);
    }

    /** skep refuses to dissolve a swarm with a service that it does not manage. */
    void removeOwnService() throws InterruptedException {
        run(MANAGER, "docker service rm audit");
    }

    JsonNode settings(String host) throws InterruptedException {
        return JsonMapper.shared().readTree(run(host, "cat /etc/docker/daemon.json 2> /dev/null || echo {}"));
    }

    Map<String, HostSnapshot> snapshots() throws InterruptedException {
        Map<String, HostSnapshot> snapshots = new TreeMap<>();
        for (String host : NAMES) {
            snapshots.put(host, HostSnapshot.take(lab, host));
        }
        return snapshots;
    }

    private String run(String host, String script) throws InterruptedException {
        Result result = lab.attempt(host, script);
        assertThat(result.exitCode()).as("%s printed:%n%s", host, result.text()).isZero();
        return result.text();
    }
}
