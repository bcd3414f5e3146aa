package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Announcement;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LivedInHosts;
import io.skep.cli.acceptance.harness.ServerObserver;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Breaks a lived-in host by hand, to show that the observer of guarantee 26 notices. Each test repairs what it broke. */
@Tag("slow")
@Tag("hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerObserverTest {

    private static final String TOPOLOGY = """
            skep { name = "observed" }
            host "a" {
              driver "lab" { system = "debian:trixie"  with_engine = true }
            }
            """;

    private static final String BRIDGE_FILTER = "/proc/sys/net/bridge/bridge-nf-call-iptables";

    private final Lab lab = new Lab("observed");
    private final LivedInHosts hosts = new LivedInHosts(lab, List.of("a"));
    private ServerObserver observer;

    @BeforeAll
    void createTheHost(@TempDir Path root) throws Exception {
        Example.fromText(TOPOLOGY, lab.topology(), root)
                .skep(LivedInHosts.environment())
                .succeed("apply", "-auto-approve");
        hosts.moveIn();
    }

    @BeforeEach
    void takeTheFirstLook() throws InterruptedException {
        observer = new ServerObserver(hosts, host -> "host." + host);
    }

    @AfterAll
    void removeTheHost() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void looking_trips_no_limit_and_leaves_the_package_indexes_alone() throws InterruptedException {
        String listIndexes = "stat -c '%n %i %Y' /var/lib/apt/lists /var/lib/apt/lists/*";
        List<String> indexes = run(listIndexes);

        // ufw refuses the sixth connection in 30 seconds.
        for (int look = 0; look < 6; look++) {
            assertThat(observer.unnamedChanges(Announcement.NOTHING)).isEmpty();
        }

        assertThat(run(listIndexes)).isEqualTo(indexes);
    }

    @Test
    void notices_a_unit_that_restarts_stops_or_fails() throws InterruptedException {
        assertThat(changesBy("systemctl restart ownerdb")).containsExactly("a: ownerdb.service restarted");
        assertThat(changesWhile("systemctl stop ownerdb", "systemctl start ownerdb"))
                .containsExactly("a: ownerdb.service stopped");
        assertThat(changesWhile("! systemd-run --wait --unit report false", "systemctl reset-failed report"))
                .containsExactly("a: report.service failed");
    }

    @Test
    void a_package_run_that_takes_no_care_restarts_the_outdated_service() throws InterruptedException {
        assertThat(changesBy("DEBIAN_FRONTEND=noninteractive apt-get install --yes --reinstall hello-mirror"))
                .contains("a: ownerdb.service restarted");
    }

    @Test
    void an_impact_excuses_only_the_unit_host_and_effect_that_it_names() throws InterruptedException {
        run("systemctl restart ownerdb corp-names systemd-resolved docker");

        assertThat(observer.unnamedChanges(impact("""
                        "undrained_restarts": ["host.a"],
                        "units": [{"address": "host.a", "name": "ownerdb.service", "effect": "restart"},
                                  {"address": "host.b", "name": "corp-names.service", "effect": "restart"},
                                  {"address": "host.a", "name": "systemd-resolved.service", "effect": "stop"}]""")))
                .containsExactly("a: corp-names.service restarted", "a: systemd-resolved.service restarted");
    }

    @Test
    void the_past_survives_a_reboot_which_must_be_named() throws InterruptedException {
        reboot();
        assertThat(observer.unnamedChanges(impact("\"reboots\": [{\"address\": \"host.a\"}]")))
                .isEmpty();
        assertThat(run("needrestart -b -r l")).contains("NEEDRESTART-SVC: ownerdb.service");

        reboot();
        assertThat(observer.unnamedChanges(Announcement.NOTHING)).containsExactly("a: the machine rebooted");
    }

    @Test
    void notices_a_bridge_only_in_a_routed_range() throws InterruptedException {
        assertThat(changesWhile("docker network create --subnet 10.0.16.0/24 free", "docker network rm free"))
                .isEmpty();
        assertThat(changesWhile("docker network create --subnet 10.0.0.0/24 taken", "docker network rm taken"))
                .anyMatch(change -> change.matches("a: the route 10.0.0.0/24 dev br-.* is new"))
                .anyMatch(change -> change.startsWith("a: the way to 10.0.0.0/20 on the host fails"));
    }

    @Test
    void notices_that_the_firewall_cuts_off_the_guests_of_a_bridge() throws InterruptedException {
        assertThat(changesWhile("echo 1 > " + BRIDGE_FILTER, "echo 0 > " + BRIDGE_FILTER))
                .singleElement()
                .asString()
                .startsWith("a: the way between the guests on br0 fails");
    }

    @Test
    void notices_a_route_that_is_gone() throws InterruptedException {
        run("ip route add blackhole 10.0.32.0/24");
        takeTheFirstLook();

        assertThat(changesBy("ip route delete 10.0.32.0/24"))
                .containsExactly("a: the route blackhole 10.0.32.0/24 is gone");
    }

    @Test
    void notices_that_the_host_resolves_no_name() throws InterruptedException {
        String rule = " OUTPUT -d 127.0.0.53 -j REJECT";

        assertThat(changesWhile("iptables -I" + rule, "iptables -D" + rule))
                .contains("a: name resolution on the host fails:")
                .noneMatch(change -> change.contains("in proxy"));
    }

    @Test
    void notices_that_a_new_task_resolves_no_name() throws InterruptedException {
        run("docker swarm init --advertise-addr eth0 --default-addr-pool 10.99.0.0/16");
        try {
            // The engine creates the swarm's bridge after it has answered, and may take a routed range for it.
            Await.that("the routing mesh is on the swarm's bridge")
                    .untilAsserted(() -> run("docker network inspect docker_gwbridge | grep -q ingress-sbox"));
            observer.unnamedChanges(Announcement.NOTHING);
            run("docker service create -d --name deaf --dns 127.0.0.1 --no-resolve-image --stop-grace-period 0s nap:1");
            lab.awaitReplicas("a", "deaf", "1/1");

            assertThat(observer.unnamedChanges(Announcement.NOTHING))
                    .anyMatch(change -> change.startsWith("a: name resolution in deaf.1."))
                    .allMatch(change -> change.contains(" in deaf.1."));
        } finally {
            run("docker swarm leave --force");
            Await.that("the swarm's bridge is removed").untilAsserted(() -> run("docker network rm docker_gwbridge"));
            run("echo 0 > " + BRIDGE_FILTER);
        }
    }

    @Test
    void notices_a_refused_login_and_a_lifted_limit() throws InterruptedException {
        assertThat(changesWhile("chmod 777 ~admin/.ssh", "chmod 700 ~admin/.ssh"))
                .singleElement()
                .asString()
                .contains("a: an SSH login fails", "Permission denied");
        assertThat(changesWhile("ufw disable", "ufw --force enable"))
                .singleElement()
                .asString()
                .startsWith("a: ufw's limit on SSH fails");
    }

    @Test
    void notices_a_package_source_that_conflicts_or_is_missing() throws InterruptedException {
        String list = "/etc/apt/sources.list.d/second.list";

        assertThat(changesWhile(
                        "sed -n '/file:/s/docker.asc/other.asc/p' /etc/apt/sources.list > " + list, "rm " + list))
                .singleElement()
                .asString()
                .contains("a: apt-get update fails", "Conflicting values");
        assertThat(changesWhile("echo deb file:/srv/nothing trixie main > " + list, "rm " + list))
                .singleElement()
                .asString()
                .contains("a: apt-get update fails", "/srv/nothing");
    }

    private void reboot() throws InterruptedException {
        lab.docker("restart", lab.hosts().getFirst());
        Await.that("the host has booted").untilAsserted(() -> run("systemctl is-system-running"));
    }

    private static Announcement impact(String members) {
        return Announcement.ofEvents("{\"impact\": {" + members.replace('\n', ' ') + "}}");
    }

    private List<String> changesWhile(String damage, String repair) throws InterruptedException {
        try {
            return changesBy(damage);
        } finally {
            run(repair);
            takeTheFirstLook();
        }
    }

    private List<String> changesBy(String script) throws InterruptedException {
        run(script);
        return observer.unnamedChanges(Announcement.NOTHING);
    }

    private List<String> run(String script) throws InterruptedException {
        return lab.exec("a", "sh", "-ec", script);
    }
}
