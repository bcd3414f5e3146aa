package io.skep.cli.acceptance.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.HostSnapshot;
import io.skep.cli.acceptance.harness.LivedInHosts;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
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
 * {@link LivedInHosts} with hostnames of their own, and what their owner does. They are the lab hosts of another topology, so the one under
 * test reaches them with the generic driver and never deletes one.
 */
record UsedServers(RandomLab lab, Path directory) {

    static final String MANAGER = "alpha";
    static final List<String> NAMES = List.of(MANAGER, "bravo", "charlie");
    static final String IMAGE = "nap:1";

    /** As {@code bin/lived-in.sh} writes them. Topologies override the log options, and leave the other value alone. */
    static final JsonNode OWN_SETTINGS = JsonMapper.shared().readTree("""
            {"max-concurrent-downloads": 2, "log-opts": {"max-size": "7m"}}""");

    void create() throws IOException, InterruptedException {
        String hosts = NAMES.stream()
                .map(host -> "host \"%s\" {\n%s\n}\n".formatted(host, labDriver(host)))
                .collect(Collectors.joining());
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("main.hcl"), "skep { name = \"" + lab.name() + "\" }\n" + hosts);
        new Skep(directory, LivedInHosts.environment()).succeed("apply", "-auto-approve");
        hosts().moveIn(host -> "srv-" + host);
    }

    LivedInHosts hosts() {
        return new LivedInHosts(lab.lab(), NAMES);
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

    /** Returns the driver block that makes a server. */
    String labDriver(String host) {
        return """
            driver "lab" {
              system      = "debian:trixie"
              with_engine = true
              subnet      = "%s"
              address     = "%s"
            }""".formatted(lab.subnet(), lab.address(host));
    }

    /** Starts a container on each server that cannot outlive a restart of its engine, unless it still runs. */
    void startDisposableContainers() throws InterruptedException {
        for (String host : NAMES) {
            run(
                    host,
                    "docker inspect scratch > /dev/null 2>&1 || docker run -d --rm --stop-timeout 1 --name scratch "
                            + IMAGE);
        }
    }

    /** Creates an overlay network with a service, and with a container on each server. */
    void createOwnOverlayUsers() throws InterruptedException {
        run(MANAGER, """
            docker network create -d overlay --attachable own
            docker service create -d --name queue --replicas 3 --network own --endpoint-mode dnsrr \\
              --no-resolve-image --stop-grace-period 1s %s""".formatted(IMAGE));
        for (String host : NAMES) {
            run(host, "docker run -d --stop-timeout 1 --name probe --network own " + IMAGE);
        }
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
        // The tasks stop later, which must not count as an effect of the next run.
        for (String host : NAMES) {
            Await.that("audit has no task on " + host)
                    .until(
                            () -> run(host, "docker ps -aqf label=com.docker.swarm.service.name=audit"),
                            String::isBlank);
        }
    }

    JsonNode settings(String host) throws InterruptedException {
        return JsonMapper.shared().readTree(run(host, "cat /etc/docker/daemon.json 2> /dev/null || echo {}"));
    }

    /** Returns what the edits of a topology change: each server's engine settings, and the service {@code web}. */
    String configuration() throws InterruptedException {
        StringBuilder text = new StringBuilder(run(
                MANAGER,
                "docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Env}} {{json .Spec.Mode}}' web"));
        for (String host : NAMES) {
            text.append(settings(host));
        }
        return text.toString();
    }

    /** Lets the swarm finish what it has begun, so that a task that stops late counts for the run that caused it. */
    void awaitTasks() throws InterruptedException {
        Await.that("every service has the tasks that it wants")
                .until(
                        () -> lab.attempt(MANAGER, "docker service ls --format '{{.Replicas}}' 2> /dev/null || :")
                                .text(),
                        replicas -> replicas.lines().allMatch(line -> line.matches("(\\d+)/\\1")));
    }

    Map<String, HostSnapshot> snapshots() throws InterruptedException {
        Map<String, HostSnapshot> snapshots = new TreeMap<>();
        for (String host : NAMES) {
            snapshots.put(host, HostSnapshot.take(lab, host));
        }
        return snapshots;
    }

    String run(String host, String script) throws InterruptedException {
        Result result = lab.attempt(host, script);
        assertThat(result.exitCode()).as("%s printed:%n%s", host, result.text()).isZero();
        return result.text();
    }
}
