package io.skep.swarm.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.swarm.Fleet;
import io.skep.swarm.cluster.recovery.SurvivingManagers.RaftPosition;
import io.skep.swarm.manager.LeaderlessSwarm;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which of two managers is found to have the more up-to-date Raft log. */
class RaftPositionTest {

    private static final Address A = Address.of("host", "a");
    private static final Address B = Address.of("host", "b");

    @Test
    void parses_term_and_index_from_the_engine_log() {
        assertThat(RaftPosition.parseLogLine(vote(4, 1207, 5, 3))).hasValue(new RaftPosition(4, 1207));
        assertThat(RaftPosition.parseLogLine("")).isEmpty();
        assertThat(List.of(new RaftPosition(4, 1207), new RaftPosition(4, 1208), new RaftPosition(5, 3)))
                .isSortedAccordingTo(RaftPosition.BY_TERM);
    }

    @Test
    void derives_a_lower_bound_from_file_names() {
        String names = """
                /var/lib/docker/swarm/raft/snap-v3-encrypted:
                0000000000000003-0000000000002711.snap

                /var/lib/docker/swarm/raft/wal-v3-encrypted:
                0000000000000000-0000000000000000.wal
                0000000000000001-0000000000002719.wal
                0.tmp
                """;

        assertThat(RaftPosition.fromFileNames(names)).isEqualTo(new RaftPosition(0, 0x2719));
        assertThat(RaftPosition.fromFileNames("")).isEqualTo(RaftPosition.UNKNOWN);
    }

    @Test
    void selects_the_most_up_to_date_manager_and_describes_each() throws Exception {
        SurvivingManagers survivors = compare(vote(4, 900, 4, 950), vote(4, 950, 4, 900));

        assertThat(survivors.best()).isEqualTo(B);
        assertThat(survivors.positionDescriptions())
                .containsExactly("a: its log ends at index 900 of term 4", "b: its log ends at index 950 of term 4");
        assertThat(compare(vote(4, 900, 4, 950), vote(4, 900, 4, 950)).best()).isEqualTo(A);
    }

    @Test
    void reports_an_unknown_position() throws Exception {
        assertThat(compare("", "").positionDescriptions()).contains("a: its log position is unknown");
    }

    @Test
    void selects_a_lower_bound_only_if_it_exceeds_the_exact_position() throws Exception {
        String voteLine = vote(4, 900, 4, 950);

        assertThat(compare(voteLine, "", "0000000000000001-0000000000000385.wal")
                        .best())
                .isEqualTo(B);
        assertThat(compare(voteLine, "", "0000000000000001-0000000000000384.wal")
                        .best())
                .isEqualTo(A);
        assertThat(compare(voteLine, "", "0000000000000001-0000000000000385.wal")
                        .positionDescriptions())
                .contains("b: its log reaches at least index 901");
    }

    /** Returns an engine log line about a vote. It shows the engine's own position, then the candidate's. */
    private static String vote(int term, int index, int otherTerm, int otherIndex) {
        return "time=\"2026-11-22T02:00:00Z\" level=info msg=\"5c3a1f0b [logterm: " + term + ", index: " + index
                + ", vote: 0] rejected MsgVote from 1b9d04e2 [logterm: " + otherTerm + ", index: " + otherIndex
                + "] at term 7\" module=raft\n";
    }

    private static SurvivingManagers compare(String logOfA, String logOfB) throws Exception {
        return compare(logOfA, logOfB, "");
    }

    private static SurvivingManagers compare(String logOfA, String logOfB, String filesOfB) throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=manager");
        fleet.engine("b").answers(RaftCommands.listLogFiles("/var/lib/docker"), new CommandResult(0, filesOfB, ""));
        fleet.engine("a").answers(RaftCommands.readLastVote(), new CommandResult(0, logOfA, ""));
        fleet.engine("b").answers(RaftCommands.readLastVote(), new CommandResult(0, logOfB, ""));
        return SurvivingManagers.compare(
                fleet.context, new LeaderlessSwarm(new TreeSet<>(List.of(A, B)), new TreeSet<>(), new TreeMap<>()));
    }
}
