package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Announcement;
import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LivedInHosts;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.SecretScanner;
import io.skep.cli.acceptance.harness.ServerObserver;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes one swarm of three managers and two workers through the main workflows: an apply that is killed, a firewall, an upgrade under
 * load from Debian trixie's engine to sid's, drift, a saved plan, and destroy. Each test continues from the state that the previous
 * one left. The hosts are lived in, and a {@link ServerObserver} looks at them after each command.
 *
 * <p>It runs alone, because the other nodes consider a CPU-starved engine to be down.
 */
@Tag("lab")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WorkflowsTest {

    private static final String OLD_VERSION = "26.1";
    private static final int REPLICAS = 2;
    private static final List<String> MANAGERS = List.of("m1", "m2", "m3");
    private static final List<String> HOSTS = List.of("m1", "m2", "m3", "w1", "w2");
    private static final String CANARY = "canary-5f1d9c77";
    private static final String UNMANAGED_CONTAINER = "skep-acceptance-foreign";

    /** Only m1 starts without an engine, and so only it can get another data root. */
    private static final String TOPOLOGY = """
            skep { name = "workflows" }

            variable "canary" { sensitive = true }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            engine "all" {
              version    = "26.1"
              on_failure = "rollback"
              preload    = [archive.web.file]
              %s
            }

            host "n" {
              for_each = { m1 = "manager", m2 = "manager", m3 = "manager", w1 = "worker", w2 = "worker" }
              name     = each.key
              driver "lab" { system = "debian:trixie"  with_engine = each.key != "m1" }
              engine {
                profile   = engine.all
                labels    = { role = each.value, host = each.key }
                data_root = each.key == "m1" ? "/opt/docker" : null
              }
              swarm { role = each.value  labels = { zone = "a" } }
              # firewall
            }

            swarm {
              upgrade { canary = ["w2"]  observe = "5s" }
            }

            network "front" { attachable = true }

            service "web" {
              image             = "web:1"
              command           = ["/bin/sh", "-c", "mkdir -p /tmp/www && echo well > /tmp/www/index.html && exec httpd -f -p 80 -h /tmp/www"]
              replicas          = 2
              networks          = [network.front]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              port { target = 80  published = 8080  mode = "host" }
              update { order = "start-first" }
            }

            service "everywhere" {
              image             = "web:1"
              mode              = "global"
              args              = ["sleep", "100000"]
              stop_grace_period = "1s"
            }

            service "pinned" {
              image             = "web:1"
              args              = ["sleep", "100000"]
              env               = { CANARY = var.canary }
              constraints       = ["node.role==worker"]
              networks          = [network.front]
              stop_grace_period = "1s"
              replicas = 1 # pinned
            }
            """.formatted(Lab.CONTAINERD_STORE);

    private static final String FIREWALL = """
            dynamic "firewall" {
              for_each = each.key == "w1" ? ["8080"] : []
              content {
                allow { ports = [firewall.value] }
              }
            }""";

    private final SecretScanner secrets = new SecretScanner(List.of(CANARY, "SWMTKN-1-"));

    @TempDir
    private static Path root;

    private Example example;
    private Skep skep;
    private Lab lab;
    private SwarmProbes probes;
    private WatchedCommands commands;
    private String newVersion = "";

    @BeforeAll
    void killAnApplyWhileNodesJoinAndApplyAgain() throws Exception {
        example = Example.fromText(TOPOLOGY, "workflows", root);
        skep = example.skep(LivedInHosts.environment()).with("SKEP_VAR_canary", CANARY);
        lab = example.lab();
        lab.docker("rm", "-fv", UNMANAGED_CONTAINER);
        String created = skep.succeed("apply", "-auto-approve", "-target=host.n");
        assertThat(secrets.containsSecret(created)).isFalse();
        commands = new WatchedCommands(skep, secrets, moveIn());
        Announcement announced = commands.plan();
        Result killed = commands.watched(() -> {
            RunningProcess apply = skep.start("apply", "-auto-approve");
            try {
                apply.awaitOutput("node.n[\"m2\"]: Join ");
            } finally {
                apply.process().destroyForcibly();
            }
            return apply.await();
        });
        assertThat(killed.text()).doesNotContain("Apply complete");
        // What the killed apply began goes on without it, so the two are judged as one.
        commands.succeed(announced, "apply", "-auto-approve");
        probes = new SwarmProbes(lab, HOSTS, MANAGERS);
    }

    private ServerObserver moveIn() throws InterruptedException {
        // The owners' engines have the topology's image store, because a change of store would hide their containers.
        for (String host : HOSTS.subList(1, HOSTS.size())) {
            lab.exec(
                    host,
                    "sh",
                    "-c",
                    "echo '{\"features\": {\"containerd-snapshotter\": true}}' > /etc/docker/daemon.json");
        }
        LivedInHosts hosts = new LivedInHosts(lab, HOSTS);
        hosts.moveIn();
        return new ServerObserver(hosts, "host.n[\"%s\"]"::formatted);
    }

    @AfterEach
    void the_servers_work_as_before() {
        assertThat(commands.takeUnnamedChanges())
                .as("changes to the servers that no plan named")
                .isEmpty();
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        lab.docker("rm", "-fv", UNMANAGED_CONTAINER);
        lab.removeAll();
    }

    @Test
    @Order(1)
    void the_second_apply_has_converged() throws Exception {
        assertThat(lab.hosts())
                .containsExactlyInAnyOrderElementsOf(
                        HOSTS.stream().map(host -> "workflows-" + host).toList());
        SortedMap<String, String> nodes = lab.nodes("m1");
        assertThat(nodes).containsOnlyKeys(HOSTS);
        assertThat(lab.services("m1")).isEqualTo(Map.of("web", "2/2", "everywhere", "5/5", "pinned", "1/1"));
        for (String host : HOSTS) {
            String role = MANAGERS.contains(host) ? "manager" : "worker";
            assertThat(nodes.get(host))
                    .matches(MANAGERS.contains(host) ? "Ready Active (Leader|Reachable)" : "Ready Active");
            assertThat(lab.exec(
                            "m1",
                            "docker",
                            "node",
                            "inspect",
                            host,
                            "--format",
                            "{{.Spec.Role}} {{.Status.Addr}} {{.Spec.Labels.zone}}"))
                    .containsExactly(role + " " + lab.address(host) + " a");
            assertThat(lab.exec(host, "docker", "info", "--format", "{{.Driver}} {{.DockerRootDir}}"))
                    .containsExactly("overlayfs " + (host.equals("m1") ? "/opt/docker" : "/var/lib/docker"));
            assertThat(lab.exec(host, "docker", "info", "--format", "{{range .Labels}}{{println .}}{{end}}"))
                    .containsExactlyInAnyOrder("host=" + host, "role=" + role);
        }
        assertThat(versions().values()).allMatch(version -> version.startsWith(OLD_VERSION));
        assertPlanIsEmpty();
    }

    /** Before the upgrade, after which the swarm goes on starting and removing containers by itself. */
    @Test
    @Order(2)
    void the_second_plan_is_empty_and_writes_nothing() throws Exception {
        byte[] state = Files.readAllBytes(example.directory().resolve(".skep/state.json"));
        List<String> versions = lab.objectVersions("m1");
        long startSeconds = System.currentTimeMillis() / 1000;

        Result plan = commands.run(Announcement.NOTHING, "plan", "-detailed-exitcode");

        assertThat(plan.exitCode()).as(plan.text()).isZero();
        assertThat(plan.text()).contains("No changes");
        assertThat(lab.objectVersions("m1")).isEqualTo(versions);
        assertThat(Files.readAllBytes(example.directory().resolve(".skep/state.json")))
                .isEqualTo(state);
        long endSeconds = System.currentTimeMillis() / 1000;
        for (String host : HOSTS) {
            assertThat(lab.exec(host, "docker", "events", "--since", "" + startSeconds, "--until", "" + endSeconds))
                    .as("events on %s while planning", host)
                    .isEmpty();
        }
    }

    @Test
    @Order(3)
    void installs_a_firewall_beside_the_engine() throws Exception {
        assertThat(lab.exec("w1", "sh", "-c", "command -v nft || true")).isEmpty();
        example.edit("# firewall", FIREWALL);

        commands.succeed("apply", "-auto-approve");

        assertThat(lab.exec("w1", "nft", "list", "tables")).anyMatch(table -> table.contains("skep"));
    }

    @Test
    @Order(4)
    @Tag("slow")
    @Tag("upgrades")
    void rolls_back_a_failed_canary_and_leaves_the_other_hosts_unchanged() throws Exception {
        askForNewerEngine();
        // Allow only the older engine to start on the canary.
        lab.exec(
                "w2",
                "sh",
                "-c",
                "printf '#!/bin/sh\\ndockerd --version | grep -q \"version 26\"\\n' > /usr/local/sbin/only-26"
                        + " && chmod +x /usr/local/sbin/only-26 && mkdir -p /etc/systemd/system/docker.service.d"
                        + " && printf '[Service]\\nExecStartPre=/usr/local/sbin/only-26\\n'"
                        + " > /etc/systemd/system/docker.service.d/99-breaks.conf");

        Announcement announced = commands.plan();
        Result result;
        List<Throwable> failures;
        try (BackgroundPoller<SortedMap<String, String>> quorum =
                        BackgroundPoller.every(Duration.ofSeconds(1), probes::nodesAssertingQuorum);
                SwarmProbes.Client client = probes.new Client()) {
            result = skep.run("apply", "-auto-approve");
            failures = quorum.failures();
            client.assertAllRequestsSucceeded();
        }
        commands.observe(announced, "the failed upgrade");

        assertThat(result.exitCode()).as(result.text()).isNotZero();
        assertThat(result.text())
                .contains("w2", "skep rolled back to Docker Engine " + OLD_VERSION, "The upgrade has stopped");
        assertThat(failures).isEmpty();
        assertThat(versions().values()).allMatch(version -> version.startsWith(OLD_VERSION));
        awaitAllNodesReady();
        lab.exec("w2", "rm", "/etc/systemd/system/docker.service.d/99-breaks.conf");
    }

    @Test
    @Order(5)
    void upgrades_all_hosts_without_failing_a_client_request() throws Exception {
        askForNewerEngine();
        Announcement announced = commands.plan();
        String leader = leader();
        try (BackgroundPoller<SortedMap<String, String>> nodes =
                        BackgroundPoller.every(Duration.ofSeconds(1), probes::nodesAssertingQuorum);
                BackgroundPoller<Long> managers =
                        BackgroundPoller.every(Duration.ofMillis(250), probes::countListeningManagers);
                BackgroundPoller<Integer> tasks =
                        BackgroundPoller.every(Duration.ofMillis(500), () -> probes.countRunningTasks(REPLICAS));
                SwarmProbes.Client client = probes.new Client()) {
            String output = skep.succeed("apply", "-auto-approve");
            commands.outputs().add(output);

            client.assertAllRequestsSucceeded();
            assertThat(nodes.failures()).extracting(Throwable::getMessage).isEmpty();
            assertThat(managers.values())
                    .as("managers that accept connections from other managers")
                    .containsOnly(2L, 3L);
            assertThat(tasks.values()).as("tasks that serve requests").allMatch(running -> running >= REPLICAS);
            assertThat(HOSTS.stream()
                            .sorted(Comparator.comparingInt(host -> output.indexOf("Drain " + host + " before"))))
                    .as("hosts in the order in which they were drained")
                    .startsWith("w2", "w1")
                    .endsWith(leader);
            assertThat(output).contains("Drain w2 before its engine restarts");
        }
        commands.observe(announced, "the upgrade");

        assertThat(versions().values()).allMatch(version -> version.startsWith(newVersion));
        awaitAllNodesReady();
        lab.awaitReplicas("m1", "web", REPLICAS + "/" + REPLICAS);
        lab.awaitReplicas("m1", "everywhere", "5/5");
        for (String host : HOSTS.subList(1, HOSTS.size())) {
            assertThat(lab.exec(host, "docker", "ps", "--format", "{{.Names}}")).contains("ledger", "proxy", "cron");
        }
        assertPlanIsEmpty();
    }

    @Test
    @Order(6)
    void reports_and_reverts_manual_changes() throws Exception {
        lab.exec("m1", "docker", "service", "scale", "--detach", "pinned=3");
        lab.exec("m1", "docker", "node", "update", "--label-add", "zone=b", "m1");

        Result plan = commands.run(Announcement.NOTHING, "plan", "-detailed-exitcode");

        assertThat(plan.exitCode()).as(plan.text()).isEqualTo(2);
        assertThat(plan.text())
                .contains("changed outside of skep")
                .contains("service.pinned")
                .contains("node.n[\"m1\"]")
                .containsPattern("replicas\\s+= 3 -> 1")
                .containsPattern("zone\"?]?\\s+= \"b\" -> \"a\"");

        commands.succeed("apply", "-auto-approve");

        // A stopping task still counts as running for a while.
        lab.awaitReplicas("m1", "pinned", "1/1");
        assertThat(lab.exec("m1", "docker", "node", "inspect", "m1", "--format", "{{.Spec.Labels.zone}}"))
                .containsExactly("a");
        assertPlanIsEmpty();
    }

    @Test
    @Order(7)
    void applies_a_saved_plan_without_its_topology_and_rejects_a_stale_one() throws Exception {
        example.edit("replicas = 1 # pinned", "replicas = 2");
        commands.succeed("plan", "-out=scale.plan");
        Files.copy(
                example.directory().resolve("scale.plan"), example.directory().resolve("late.plan"));
        String text = example.text();
        Files.delete(example.directory().resolve("main.hcl"));

        commands.succeed("apply", "scale.plan");
        lab.awaitReplicas("m1", "pinned", "2/2");

        Result staleApply = commands.run(Announcement.NOTHING, "apply", "late.plan");
        assertThat(staleApply.exitCode()).as(staleApply.text()).isEqualTo(5);
        assertThat(staleApply.text()).containsIgnoringCase("stale");
        Files.writeString(example.directory().resolve("main.hcl"), text);
        assertPlanIsEmpty();
    }

    @Test
    @Order(8)
    void no_secret_is_in_a_file_an_output_or_a_command_line() throws Exception {
        assertThat(lab.exec("m1", "sh", "-c", "docker service inspect pinned | grep -c " + CANARY))
                .as("the canary is in the service's environment")
                .isNotEqualTo(List.of("0"));
        assertThat(secrets.scanFiles(example.directory())).isEmpty();
        assertThat(commands.outputs()).noneMatch(secrets::containsSecret);
        // Others on this machine may join their own swarms by hand. A token starts with a digest of its swarm's CA.
        String token =
                lab.exec("m1", "docker", "swarm", "join-token", "-q", "worker").getFirst();
        SecretScanner ownSecrets = new SecretScanner(List.of(CANARY, token.substring(0, token.lastIndexOf('-'))));
        assertThat(commands.commandLines().stream().filter(line -> !line.contains("grep")))
                .noneMatch(ownSecrets::containsSecret);
        for (String host : HOSTS) {
            assertThat(lab.exec(
                            host,
                            "sh",
                            "-c",
                            "journalctl --no-pager -o cat | cat - $(find /var/lib/skep /etc /root /tmp /var/log -type f)"
                                    + " | grep -a -c -e " + CANARY + " -e SWMTKN-1- || true"))
                    .as("lines with a secret in files and journal of %s", host)
                    .containsExactly("0");
        }
    }

    @Test
    @Order(9)
    void destroy_removes_all_managed_resources_and_nothing_else() throws Exception {
        String image = lab.docker(
                        "inspect", "--format", "{{.Config.Image}}", lab.hosts().getFirst())
                .getFirst();
        lab.docker("run", "-d", "--name", UNMANAGED_CONTAINER, image, "sleep", "infinity");
        Set<String> volumes = lab.volumes();
        assertThat(volumes).isNotEmpty();

        Result destroy = commands.watched(() -> skep.run("destroy", "-auto-approve"));

        assertThat(destroy.exitCode()).as(destroy.text()).isZero();
        assertThat(lab.hosts()).isEmpty();
        assertThat(lab.networks()).isEmpty();
        assertThat(lab.allVolumes()).doesNotContainAnyElementsOf(volumes);
        assertThat(lab.docker("inspect", "--format", "{{.State.Running}}", UNMANAGED_CONTAINER))
                .containsExactly("true");
        try (var paths = Files.walk(example.directory())) {
            assertThat(paths.filter(Files::isRegularFile).map(Path::getFileName).map(Path::toString))
                    .noneMatch(
                            file -> file.contains("ed25519") || file.contains("known_hosts") || file.endsWith(".tar"));
        }
        assertThat(skep.succeed("state", "list").strip()).isEmpty();
    }

    private void askForNewerEngine() throws InterruptedException {
        if (newVersion.isEmpty()) {
            for (String host : HOSTS) {
                newVersion = lab.offerNewerEngine(host);
            }
            example.edit("version    = \"" + OLD_VERSION + "\"", "version    = \"" + newVersion + "\"");
        }
    }

    /** Waits until all nodes are ready. A new leader does not know a node's status until that node has contacted it. */
    private void awaitAllNodesReady() throws Exception {
        Await.that("all nodes are ready")
                .untilAsserted(() -> assertThat(lab.nodes("m1"))
                        .hasSize(5)
                        .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active")));
    }

    private String leader() throws InterruptedException {
        SortedMap<String, String> nodes = lab.nodes("m1");
        return HOSTS.stream()
                .filter(host -> nodes.getOrDefault(host, "").endsWith("Leader"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no leader among " + nodes));
    }

    private SortedMap<String, String> versions() throws InterruptedException {
        SortedMap<String, String> versions = new TreeMap<>();
        for (String host : HOSTS) {
            versions.put(
                    host,
                    lab.exec(host, "docker", "version", "--format", "{{.Server.Version}}")
                            .getFirst());
        }
        return versions;
    }

    private void assertPlanIsEmpty() throws Exception {
        commands.succeed("plan", "-detailed-exitcode");
    }
}
