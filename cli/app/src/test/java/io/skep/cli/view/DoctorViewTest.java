package io.skep.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.TextWidth;
import io.skep.plans.failure.NextStep;
import io.skep.provision.doctor.HostInspection;
import io.skep.provision.doctor.PortProbeResult;
import io.skep.provision.doctor.SwarmPort;
import io.skep.provision.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DoctorViewTest {

    private static final SwarmPort GOSSIP = new SwarmPort("udp", 7946, false);
    private static final HostInspection INSPECTION = new HostInspection(
            Duration.ofSeconds(-9),
            2_048_000,
            "6.1",
            "28.5.2",
            "active",
            "",
            "",
            1500,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            new HostInspection.EngineDisk("", -1, 0, "", -1),
            false);
    private static final DoctorView VIEW = new DoctorView(
            new TreeMap<>(Map.of("a", INSPECTION, "b", INSPECTION)),
            List.of(GOSSIP),
            List.of(
                    new PortProbeResult("a", "b", GOSSIP, PortProbeResult.PortState.BLOCKED),
                    new PortProbeResult("b", "a", GOSSIP, PortProbeResult.PortState.OPEN)),
            List.of(),
            List.of(),
            Set.of(),
            List.of());
    private static final ProblemsView PROBLEMS = new ProblemsView(
            List.of(Problem.error(
                    "port",
                    Problem.Subject.of(Problem.SubjectKind.HOST, "b"),
                    "7946/udp is not reached from a",
                    "",
                    List.of(new NextStep.Manual("Open it.")))),
            Optional.empty(),
            "skep",
            TextWidth.PIPE,
            List.of());

    @Test
    void renders_hosts_then_ports_then_findings() {
        assertThat(VIEW.text(PROBLEMS)).isEqualTo("""
                HOST  ENGINE  SWARM   KERNEL  FREE     CLOCK  MTU
                a     28.5.2  active  6.1     2000 MB  -9 s   1500
                b     28.5.2  active  6.1     2000 MB  -9 s   1500

                7946/udp  to a  to b
                from a          BLOCKED
                from b    open

                Error: b: 7946/udp is not reached from a.
                  Next step:
                    Open it.""");
    }

    @Test
    void reports_that_no_problems_were_found() {
        assertThat(new DoctorView(new TreeMap<>(), List.of(), List.of(), List.of(), List.of(), Set.of(), List.of())
                        .text(new ProblemsView(List.of(), Optional.empty(), "skep", TextWidth.PIPE, List.of())))
                .endsWith("No problems found.");
    }

    @Test
    void renders_the_results_as_json() {
        assertThat(VIEW.json(PROBLEMS))
                .contains("{\"from\":\"a\",\"to\":\"b\",\"port\":7946,\"protocol\":\"udp\",\"state\":\"blocked\"}")
                .contains("{\"severity\":\"error\",\"check\":\"port\",\"host\":\"b\"")
                .contains("\"clock_skew_milliseconds\":-9000");
    }
}
