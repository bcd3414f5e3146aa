package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to the containers, volumes and settings of a server's owner when skep changes its engine. */
@Tag("slow")
@Tag("engines")
class OwnersContainersTest {

    private static final String IMPORT_IMAGE = """
            timeout 120 sh -c 'until systemctl start docker; do sleep 1; done'
            tar -chf - /bin/sleep $(ldd /bin/sleep | grep -o '/[^ ]*') | docker import -c 'CMD ["/bin/sleep", "3000"]' - nap
            """;
    private static final String SERVER = """
            skep { name = "owners-server" }
            host "a" {
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
              }
              %s
            }
            """;
    private static final String HOLD_NEXT_START = """
            mkdir -p /etc/systemd/system/docker.service.d
            touch /run/hold
            cat > /etc/systemd/system/docker.service.d/hold.conf << 'END'
            [Service]
            ExecStartPre=/bin/sh -c 'touch /run/starting; while [ -e /run/hold ]; do sleep 0.2; done'
            END
            """;
    private static final String SET_DATA_ROOT =
            "mkdir -p /etc/docker; echo '{\"data-root\": \"/srv/docker\"}' > /etc/docker/daemon.json";
    private static final String LOG_LIMIT = "log_opts = { max-size = \"5m\" }";
    private static final String LABELS = "labels = { site = \"north\", rack = \"1\" }";

    @TempDir
    private Path root;

    private Example example = new Example(Path.of("."), "owners-swarm");

    @AfterEach
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    void the_containers_of_a_node_run_again_after_a_killed_restart_a_reboot_and_a_backup() throws Exception {
        example = Example.fromText("""
            skep { name = "owners-swarm" }
            host "a" {
              driver "lab" { with_engine = true }
              engine {}
              swarm { role = "manager" }
            }
            host "b" {
              driver "lab" { with_engine = true }
              engine { %s }
              swarm { role = "worker" }
            }
            swarm {}
            """.formatted(""), "owners-swarm", root);
        Skep skep = example.skep(Map.of("SKEP_STATE_PASSPHRASE", "only-for-this-test-backup"));
        skep.succeed("apply", "-auto-approve");
        on(
                "a",
                IMPORT_IMAGE
                        + "docker network create -d overlay --attachable mesh; docker run -d --stop-timeout 1 --name notes nap");
        on("b", IMPORT_IMAGE + HOLD_NEXT_START + """
                docker run -d --stop-timeout 1 --name ledger nap
                docker run -d --stop-timeout 1 --name meshed --restart unless-stopped --network mesh nap
                docker run -d --stop-timeout 1 --name once --rm nap
                docker run --name idle nap sleep 0
                docker run -d --stop-timeout 1 --name retired --restart always nap
                docker stop retired
                """);
        String inspectRetired = "docker inspect -f '{{.State.StartedAt}} {{.HostConfig.RestartPolicy.Name}}' retired";
        List<String> retired = on("b", inspectRetired);

        example.edit("engine {  }", "engine { " + LOG_LIMIT + " }");

        LocalCommand.RunningProcess apply = skep.start("apply", "-auto-approve");
        Process killed = apply.process();
        Await.that("the engine restarts")
                .until(() -> on("b", "ls /run"), names -> names.contains("starting") || !killed.isAlive());
        boolean wasRestarting = killed.isAlive();
        killed.destroyForcibly();
        String printed = apply.await().text();
        assertThat(wasRestarting).as(printed).isTrue();
        on("b", "rm /run/hold; systemctl start docker");
        String resumed = skep.succeed("apply", "-auto-approve");

        assertThat(running("b")).as(resumed).containsExactlyInAnyOrder("ledger", "meshed");
        assertThat(on("b", inspectRetired))
                .as("it has not run, and has its policy")
                .isEqualTo(retired);
        assertThat(resumed).containsIgnoringWhitespaces("container once no longer exists");
        assertThat(skep.run("plan", "-detailed-exitcode").exitCode()).isZero();

        String rebooted = skep.succeed("restart", "-auto-approve", "b");
        assertThat(running("b")).as(rebooted).containsExactlyInAnyOrder("ledger", "meshed");
        assertThat(on("b", inspectRetired)).isEqualTo(retired);

        skep.succeed("swarm", "backup", "-without-majority", "-out=" + root.resolve("swarm.backup"));
        assertThat(running("a")).containsExactly("notes");
        assertThat(on("b", "ls /var/lib/skep")).doesNotContain("stopped-containers");
    }

    @Test
    void the_only_manager_keeps_its_swarm_if_its_data_is_moved_as_the_plan_advises() throws Exception {
        example = Example.fromText(SERVER.formatted("engine {}\nswarm { role = \"manager\" }"), "owners-server", root);
        Skep skep = example.skep();
        skep.succeed("apply", "-auto-approve");
        // The host's own root is an overlay, which cannot hold images.
        on("a", IMPORT_IMAGE + "docker create --name notes nap; mount -t tmpfs disk /srv");
        example.edit("engine {}", "engine { data_root = \"/srv/docker\" }");
        String stop = "systemctl stop docker.socket docker";
        String copy = "mkdir -p /srv/docker && cp -a /var/lib/docker/. /srv/docker/";

        assertThat(skep.run("plan").text()).containsIgnoringWhitespaces(stop).containsIgnoringWhitespaces(copy);
        on("a", String.join("\n", stop, copy, SET_DATA_ROOT, "systemctl start docker"));
        Await.that("the manager is back").until(() -> on("a", "docker node ls -q || true"), ids -> ids.size() == 1);
        skep.succeed("apply", "-auto-approve");

        assertThat(on("a", "docker info -f '{{.DockerRootDir}}'; docker start notes"))
                .containsExactly("/srv/docker", "notes");
    }

    @Test
    void a_server_keeps_its_containers_and_data_and_gets_its_settings_back() throws Exception {
        example = Example.fromText(SERVER.formatted(""), "owners-server", root);
        example.skep().succeed("apply", "-auto-approve");
        on("a", """
                mkdir -p /etc/docker
                echo '{"log-opts": {"max-size": "1g"}, "labels": ["site=south"]}' > /etc/docker/daemon.json
                """ + IMPORT_IMAGE + """
                systemctl restart docker
                docker run -d --stop-timeout 1 --name ledger -v books:/books nap
                """);

        apply(LABELS + "\n" + LOG_LIMIT);
        assertThat(running("a")).containsExactly("ledger");
        assertThat(refused(LABELS + "\noptions = { metrics-addr = \"127.0.0.1:22\" }"))
                .containsIgnoringWhitespaces("address already in use");
        assertThat(running("a")).as("after the rollback").containsExactly("ledger");
        apply(LABELS);
        assertThat(on("a", "cat /etc/docker/daemon.json")).anyMatch(line -> line.contains("1g"));
        assertThat(refused(LABELS + "\n" + Lab.CONTAINERD_STORE))
                .containsIgnoringWhitespaces("would hide these containers: ledger");

        List<String> pid = on("a", "pidof dockerd");
        example.write(SERVER.formatted(""));
        example.skep().succeed("apply", "-auto-approve");
        assertThat(on("a", "pidof dockerd")).isEqualTo(pid);
        assertThat(on("a", "docker info -f '{{.Labels}}'")).containsExactly("[site=south]");

        String dataRoot = "data_root = \"/var/lib/docker/second\"";
        String advice = "mkdir -p /var/lib/docker/second && cp -a /var/lib/docker/volumes /var/lib/docker/second/";
        on("a", "docker rm -f ledger");
        assertThat(refused(dataRoot)).containsIgnoringWhitespaces(advice);
        on("a", advice);
        assertThat(apply(dataRoot)).contains("Engines whose images may be hidden");
        assertThat(on("a", "docker volume ls -q")).containsExactly("books");
    }

    private String apply(String settings) throws Exception {
        example.write(SERVER.formatted("engine {\n" + settings + "\n}"));
        return example.skep().succeed("apply", "-auto-approve");
    }

    private String refused(String settings) throws Exception {
        example.write(SERVER.formatted("engine {\n" + settings + "\n}"));
        var result = example.skep().run("apply", "-auto-approve");
        assertThat(result.exitCode()).as(result.text()).isNotZero();
        return result.text();
    }

    private List<String> running(String host) throws InterruptedException {
        return on(host, "docker ps --format '{{.Names}}'");
    }

    private List<String> on(String host, String script) throws InterruptedException {
        return example.lab().exec(host, "sh", "-ec", script);
    }
}
