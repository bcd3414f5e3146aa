package io.skep.swarm.cluster.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.HostEngines;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LiveSwarmReaderTest {

    private static final Address WITH_LEADER = Address.of("host", "a");
    private static final Address LEADERLESS = Address.of("host", "x");
    private static final String LEADERLESS_MESSAGE =
            "host.x is a manager of a swarm that has no leader, so it cannot report the swarm's ID";

    /** Creates a swarm that has a leader, plus a manager of another swarm that has lost its quorum. */
    private static Fleet fleet() throws Exception {
        Fleet other = new Fleet("x", "y").formSwarm("x=manager", "y=manager");
        other.engine("y").silence();
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.withHost("x", "10.0.0.30", other.engine("x"));
        return fleet;
    }

    @Test
    void skips_and_reports_a_manager_without_a_leader() throws Exception {
        for (List<Address> hosts : List.of(List.of(WITH_LEADER, LEADERLESS), List.of(LEADERLESS, WITH_LEADER))) {
            LiveSwarm live = LiveSwarmReader.of(fleet().context, hosts);

            assertThat(live.skipped()).containsExactly(LEADERLESS_MESSAGE);
            assertThat(live.nodes()).containsOnlyKeys(WITH_LEADER);
        }
    }

    @Test
    void fails_if_no_manager_has_a_leader() throws Exception {
        Fleet fleet = fleet();

        assertThatThrownBy(() -> LiveSwarmReader.of(fleet.context, List.of(LEADERLESS)))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("None of the hosts is a swarm manager", LEADERLESS_MESSAGE);
    }

    @Test
    void tells_its_own_objects_from_those_of_another_topology() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        for (var owner :
                Map.of("ours", Fleet.OWNERSHIP.lineage(), "theirs", "another").entrySet()) {
            var network = EngineJson.object().put("Name", owner.getKey()).put("Driver", "overlay");
            network.putObject("Labels").put("io.skep.lineage", owner.getValue());
            HostEngines.api(fleet.context, WITH_LEADER).post(ApiPath.to("/networks/create"), network);
        }

        assertThat(LiveSwarmReader.of(fleet.context, List.of(WITH_LEADER)).skipped())
                .hasSize(2)
                .contains("network ours already belongs to this topology")
                .anyMatch(line -> line.startsWith("network theirs belongs to another skep topology"));
    }
}
