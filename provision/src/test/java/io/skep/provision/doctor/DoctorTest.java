package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.CommandResult;
import io.skep.provision.fake.FakeHost;
import io.skep.provision.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DoctorTest {

    private static final String HEALTHY = """
            clock 1700000000
            disk 20971520
            kernel 6.1.0
            engine 28.5.2
            swarm active
            node 10.9.0.5
            mtu 1500
            route default via 10.9.0.1 dev eth0
            route 10.9.0.0/24 dev eth0 proto kernel
            address 10.9.0.5/24
            """;
    private static final Instant NOW = Instant.ofEpochMilli(1_700_000_000_500L);
    private static final HostChecks CHECKS = HostChecks.of(List.of("10.20.0.0/16"), List.of());

    @Test
    void a_healthy_host_has_no_findings() throws Exception {
        HostInspection inspection = inspect(HEALTHY);

        assertThat(inspection.addresses()).containsExactly("10.9.0.5");
        assertThat(inspection.routes()).containsExactly("10.9.0.0/24");
        assertThat(inspection.advertiseAddress()).isEqualTo("10.9.0.5");
        assertThat(CHECKS.of("a", inspection)).isEmpty();
    }

    @Test
    void reports_nothing_for_values_that_the_host_omits() throws Exception {
        assertThat(CHECKS.of("a", inspect(""))).isEmpty();
    }

    @Test
    void a_full_disk_a_wrong_clock_and_an_overlapping_pool_are_errors() throws Exception {
        HostInspection inspection = inspect(HEALTHY.replace("disk 20971520", "disk 1000")
                .replace("clock 1700000000", "clock 1700007200")
                .replace("10.9.0.0/24", "10.20.4.0/24"));

        assertThat(CHECKS.errors("a", inspection))
                .allMatch(Problem::isError)
                .extracting(Problem::check)
                .containsExactly("disk", "clock", "pools");
        assertThat(CHECKS.of("a", inspection))
                .extracting(Problem::message)
                .contains(
                        "the clock is 7200 s ahead of this machine's",
                        "the route to 10.20.4.0/24 overlaps 10.20.0.0/16, which overlay networks use");
    }

    @Test
    void notices_a_clock_that_starts_in_1970() throws Exception {
        assertThat(CHECKS.errors("a", inspect(HEALTHY.replace("clock 1700000000", "clock 42"))))
                .extracting(Problem::message)
                .containsExactly("the clock is 1699999958 s behind this machine's");
    }

    @Test
    void milder_problems_are_warnings() throws Exception {
        HostInspection inspection = inspect(
                HEALTHY.replace("disk 20971520", "disk 1000000").replace("clock 1700000000", "clock 1699999940"));

        assertThat(HostChecks.of(List.of(), List.of()).of("a", inspection))
                .noneMatch(Problem::isError)
                .extracting(Problem::check)
                .containsExactly("disk", "clock");
    }

    @Test
    void an_unsupported_file_system_is_an_error_and_low_inodes_are_a_warning() throws Exception {
        assertThat(CHECKS.of("a", inspect(HEALTHY + "type ext4\ninodes 1000000\nall_inodes 1310720\n")))
                .isEmpty();
        assertThat(CHECKS.of("a", inspect(HEALTHY + "type btrfs\ninodes 0\nall_inodes 0\n")))
                .isEmpty();
        for (String type : List.of("nfs4", "cifs", "xfs ftype=0")) {
            assertThat(CHECKS.errors("a", inspect(HEALTHY + "type " + type + "\n")))
                    .extracting(Problem::message)
                    .containsExactly(
                            "the engine's data root would be on " + type + ", which overlay2 does not support");
        }
        assertThat(CHECKS.of("a", inspect(HEALTHY + "inodes 900\nall_inodes 65536\n")))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.isError()).isFalse();
                    assertThat(finding.message()).startsWith("only 900 inodes are free");
                    assertThat(finding.remedy())
                            .contains("a file system that allocates inodes dynamically, such as XFS");
                });
    }

    @Test
    void checks_only_the_ranges_that_the_topology_states() throws Exception {
        HostInspection inspection = inspect(HEALTHY);

        assertThat(HostChecks.of(List.of(), List.of("10.20.4.0/24")).of("a", inspection))
                .isEmpty();
        assertThat(HostChecks.of(List.of(), List.of("10.9.0.0/16")).of("a", inspection))
                .extracting(Problem::isError)
                .containsExactly(true);
        assertThat(HostChecks.of(List.of("10.20.0.0/16"), List.of("10.30.0.0/24"))
                        .of("a", inspection))
                .isEmpty();
    }

    @Test
    void reports_a_locked_swarm_missing_kernel_modules_and_dns_failure() throws Exception {
        HostInspection inspection = inspect(HEALTHY.replace("swarm active", "swarm locked Swarm is encrypted")
                + "missing ip_vs\nunresolved registry.shop\n");

        assertThat(CHECKS.of("a", inspection)).extracting(Problem::check).containsExactly("swarm", "kernel", "dns");
        assertThat(CHECKS.of("a", inspection).getFirst().message()).contains("locked Swarm is encrypted");
        assertThat(CHECKS.of("a", inspection).getLast().message()).isEqualTo("the host cannot resolve registry.shop");
    }

    @Test
    void reports_engine_version_differences_between_hosts() throws Exception {
        TreeMap<String, HostInspection> inspections =
                new TreeMap<>(Map.of("a", inspect(HEALTHY), "b", inspect(HEALTHY.replace("28.5.2", "20.10.24"))));

        assertThat(CHECKS.compareHosts(inspections)).extracting(Problem::check).containsExactly("engine");
    }

    @Test
    void a_port_is_open_if_the_probe_arrives_and_blocked_otherwise() throws Exception {
        FakeHost one = new FakeHost().stub("use Socket", 0, "watching\nudp 7946 two\n");
        FakeHost two = new FakeHost().stub("use Socket", 0, "watching\ntcp 7946 10.9.0.1\n");
        one.stub("/dev/tcp/", 0, "knocking\n");
        two.stub("/dev/tcp/", 0, "knocking\nopen tcp/10.9.0.1/2377\n");
        List<SwarmPort> ports = List.of(
                new SwarmPort("tcp", 2377, true), new SwarmPort("tcp", 7946, false), new SwarmPort("udp", 7946, false));

        List<PortProbeResult> results = PortProbe.probeAll(
                List.of(
                        new ProbeEndpoint("one", one, "10.9.0.1", List.of("10.9.0.1"), true),
                        new ProbeEndpoint("two", two, "10.9.0.2", List.of("10.9.0.2"), false)),
                ports,
                "word");

        assertThat(results)
                .extracting(result -> result.from() + " " + result.to() + " " + result.port() + " " + result.state())
                .containsExactly(
                        "one two 7946/tcp OPEN",
                        "one two 7946/udp BLOCKED",
                        "two one 2377/tcp OPEN",
                        "two one 7946/tcp BLOCKED",
                        "two one 7946/udp OPEN");
        assertThat(one.changes()).isEmpty();
    }

    @Test
    void a_port_is_unknown_if_a_connection_comes_from_an_unknown_address() throws Exception {
        FakeHost one = new FakeHost().stub("use Socket", 0, "watching\ntcp 2377 172.30.0.1\n");
        List<PortProbeResult> results = PortProbe.probeAll(
                List.of(
                        new ProbeEndpoint("one", one, "10.9.0.1", List.of("10.9.0.1"), true),
                        new ProbeEndpoint(
                                "two",
                                new FakeHost().stub("/dev/tcp/", 0, "knocking\n"),
                                "10.9.0.2",
                                List.of("10.9.0.2"),
                                false)),
                List.of(new SwarmPort("tcp", 2377, true)),
                "word");

        assertThat(results).extracting(PortProbeResult::state).containsExactly(PortProbeResult.PortState.UNKNOWN);
    }

    @Test
    void probes_are_repeated_for_a_receiver_that_starts_late() throws Exception {
        CompletableFuture<CommandResult> received = new CompletableFuture<>();
        AtomicInteger rounds = new AtomicInteger();
        FakeHost late = new FakeHost().stub("use Socket", received::join);
        FakeHost sender = new FakeHost().stub("/dev/tcp/", () -> {
            if (rounds.incrementAndGet() == 2) {
                received.complete(new CommandResult(0, "watching\nudp 4789 one\n", ""));
            }
            return new CommandResult(0, "knocking\n", "");
        });
        received.completeOnTimeout(new CommandResult(0, "watching\n", ""), 30, TimeUnit.SECONDS);

        List<PortProbeResult> results = PortProbe.probeAll(
                List.of(
                        new ProbeEndpoint("one", sender, "10.9.0.1", List.of(), false),
                        new ProbeEndpoint("two", late, "10.9.0.2", List.of(), true)),
                List.of(new SwarmPort("udp", 4789, true)),
                "word");

        assertThat(results).extracting(PortProbeResult::state).containsExactly(PortProbeResult.PortState.OPEN);
    }

    @Test
    void a_port_is_unknown_if_the_receiver_cannot_run() throws Exception {
        FakeHost withoutReceiver = new FakeHost().stub("use Socket", 1, "");
        List<PortProbeResult> results = PortProbe.probeAll(
                List.of(
                        new ProbeEndpoint("one", new FakeHost(), "10.9.0.1", List.of(), true),
                        new ProbeEndpoint("two", withoutReceiver, "10.9.0.2", List.of(), true)),
                List.of(new SwarmPort("udp", 4789, false)),
                "word");

        assertThat(results).extracting(PortProbeResult::state).containsOnly(PortProbeResult.PortState.UNKNOWN);
    }

    @Test
    void a_port_is_unknown_if_the_sender_cannot_run() throws Exception {
        FakeHost receiver = new FakeHost().stub("use Socket", 0, "watching\n");
        FakeHost withoutBash =
                new FakeHost().stub("use Socket", 0, "watching\n").stub("/dev/tcp/", 127, "");
        FakeHost disconnected = new FakeHost();
        disconnected.setUnreachable("the connection was lost");
        List<PortProbeResult> results = PortProbe.probeAll(
                List.of(
                        new ProbeEndpoint(
                                "one", receiver.stub("/dev/tcp/", 0, "knocking\n"), "10.9.0.1", List.of(), true),
                        new ProbeEndpoint("two", withoutBash, "10.9.0.2", List.of(), true),
                        new ProbeEndpoint("three", disconnected, "10.9.0.3", List.of(), true)),
                List.of(new SwarmPort("udp", 4789, false)),
                "word");

        assertThat(results)
                .extracting(result -> result.from() + " " + result.to() + " " + result.state())
                .containsExactly(
                        "one two BLOCKED",
                        "one three UNKNOWN",
                        "two one UNKNOWN",
                        "two three UNKNOWN",
                        "three one UNKNOWN",
                        "three two UNKNOWN");
    }

    @Test
    void probe_commands_pass_their_arguments_in_order() {
        assertThat(PortScripts.receiver("word", 3, List.of("2377/10.9.0.2"), List.of("2377", "7946"), List.of())
                        .line())
                .startsWith(PortScripts.RECEIVER_PREFIX + " sh '' timeout 17 perl -e")
                .endsWith("12 word 3 2377/10.9.0.2 2377 7946");
        assertThat(PortScripts.sender("word", "one", List.of("udp/10.9.0.2/7946"))
                        .line())
                .startsWith("bash -c ")
                .endsWith("bash word one udp/10.9.0.2/7946");
        assertThat(HostInspector.COMMAND.mutates()).isFalse();
    }

    private static HostInspection inspect(String output) throws Exception {
        return HostInspector.inspect(new FakeHost().stub("clock", 0, output), "", List.of(), () -> NOW);
    }

    @Test
    void a_clock_reading_within_the_round_trip_has_no_skew() throws Exception {
        assertThat(inspect(HEALTHY).clockSkew()).isEqualTo(Duration.ZERO);
    }
}
