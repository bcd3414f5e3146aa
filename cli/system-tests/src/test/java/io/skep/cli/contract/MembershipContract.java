package io.skep.cli.contract;

import static io.skep.cli.contract.ContractSwarm.NEVER_RESTART;
import static io.skep.cli.contract.ContractSwarm.ON_WORKER;
import static io.skep.cli.contract.ContractSwarm.answer;
import static io.skep.cli.contract.ContractSwarm.json;
import static io.skep.cli.contract.ContractSwarm.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.ApiPath;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Joining, leaving, locking and the loss of the quorum. The last test leaves only one manager. */
interface MembershipContract {
    String NO_LEADER = "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few"
            + " managers are online. Make sure more than half of the managers are online.";

    ContractSwarm swarm();

    private String read(String host, String path) throws Exception {
        return answer(() -> swarm().engine(host).get(new ApiPath(path)));
    }

    private String send(String host, String path, String body) throws Exception {
        return answer(() -> swarm().post(host, path, json(body)));
    }

    @Test
    default void membership_limits_what_a_node_accepts() throws Exception {
        String member =
                "503 This node is already part of a swarm. Use \"docker swarm leave\" to leave this swarm and join another one.";
        assertThat(answer(() -> swarm().post("d", "/swarm/init", swarm().addresses("d"))))
                .isEqualTo(member);
        assertThat(answer(() -> swarm().join("d", swarm().token("Worker")))).isEqualTo(member);
        assertThat(read("d", "/nodes"))
                .isEqualTo(
                        "503 This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state."
                                + " Please run this command on a manager node or promote the current node to a manager.");
        assertThat(read("d", "/networks")).isEqualTo("accepted");
        assertThat(send("b", "/swarm/leave", "{}"))
                .startsWith("503 You are attempting to leave the swarm on a node that is participating as a manager. ");
        assertThat(send("b", "/swarm/unlock", "{'UnlockKey':'none'}")).isEqualTo("409 swarm is not locked");
        assertThat(swarm().info("d").path("ControlAvailable").asBoolean(false)).isFalse();
        assertThat(swarm().info("d").path("RemoteManagers").size()).isEqualTo(3);
    }

    @Test
    default void membership_ends_with_a_node_that_is_down_and_needs_a_current_token_to_begin() throws Exception {
        String former = swarm().nodeId("d");
        String oldToken = swarm().token("Worker");
        swarm().post("d", "/swarm/leave", json("{}"));
        JsonNode cluster = swarm().get("/swarm");
        swarm().post(
                        "a",
                        "/swarm/update?rotateWorkerToken=true&version=" + cluster.at("/Version/Index"),
                        cluster.path("Spec"));
        assertThat(read("d", "/nodes"))
                .isEqualTo(
                        "503 This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to connect"
                                + " this node to swarm and try again.");
        assertThat(send("d", "/swarm/leave", "{}")).isEqualTo("503 This node is not part of a swarm");
        assertThat(answer(() -> swarm().join("d", "nonsense"))).isEqualTo("500 invalid join token");
        assertThat(answer(() -> swarm().join("d", oldToken)))
                .isEqualTo(
                        "400 rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster");
        assertThat(swarm().info("d").path("LocalNodeState").asString()).isEqualTo("inactive");

        swarm().join("d", swarm().token("Worker"));
        assertThat(swarm().info("d").path("NodeID").asString()).isNotEqualTo(former);
        swarm().awaitNode("d", "down");
        swarm().delete("/nodes/" + former);
    }

    @Test
    default void membership_of_a_locked_manager_needs_the_key() throws Exception {
        swarm().update("/swarm", "/EncryptionConfig/AutoLockManagers=true");
        String key = swarm().get("/swarm/unlockkey").path("UnlockKey").asString();
        swarm().steadily(() -> assertThat(read("c", "/swarm")).isEqualTo("accepted"));
        swarm().hosts.restartEngine("c");
        swarm().eventually(() ->
                assertThat(swarm().info("c").path("LocalNodeState").asString()).isEqualTo("locked"));
        assertThat(swarm().info("c").path("NodeID").asString()).isEmpty();
        assertThat(read("c", "/nodes"))
                .isEqualTo("503 Swarm is encrypted and needs to be unlocked before it can be used. Please use"
                        + " \"docker swarm unlock\" to unlock it.");
        assertThat(send("c", "/swarm/leave", "{}"))
                .isEqualTo(
                        "503 Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.");
        assertThat(send("c", "/swarm/unlock", "{'UnlockKey':'nonsense'}")).isEqualTo("400 invalid key string");
        assertThat(send("c", "/swarm/unlock", "{'UnlockKey':'SWMKEY-1-" + "A".repeat(43) + "'}"))
                .isEqualTo("401 swarm could not be unlocked: invalid key provided");
        assertThat(send("c", "/swarm/unlock", "{'UnlockKey':'" + key + "'}")).isEqualTo("accepted");
        swarm().awaitHealthy();
        swarm().update("/swarm", "/EncryptionConfig/AutoLockManagers=false");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    default void quorum_loss_refuses_requests_hides_networks_and_ends_with_a_new_try_of_a_failed_job()
            throws Exception {
        swarm().createObject("networks", "{'Name':'hidden','Driver':'overlay'}");
        swarm().create("job", JobContract.job(1, 1), TaskProgram.FAIL.setting(), NEVER_RESTART, ON_WORKER);
        swarm().awaitTasks("job", "failed/shutdown");
        swarm().hosts.freeze("c");
        try {
            swarm().eventually(() -> assertThat(
                            swarm().node("c").at("/ManagerStatus/Reachability").asString())
                    .isEqualTo("unreachable"));
            assertThat(answer(() -> swarm().updateNode("b", "/Role='worker'")))
                    .isEqualTo(ErrorContract.PRECONDITION
                            + "can't remove member from the raft: this would result in a loss of quorum");
            swarm().hosts.freeze("b");
            try {
                swarm().eventually(() -> assertThat(read("a", "/nodes")).endsWith(NO_LEADER));
                assertThat(read("a", "/nodes")).isEqualTo("500 " + NO_LEADER);
                assertThat(answer(() -> swarm().create("web"))).isEqualTo("500 " + NO_LEADER);
                JsonNode info = swarm().info("a");
                assertThat(info.path("LocalNodeState").asString()).isEqualTo("active");
                assertThat(info.path("ControlAvailable").asBoolean()).isTrue();
                assertThat(info.path("Error").asString()).isEqualTo(NO_LEADER);
                assertThat(swarm().get("/networks").toString()).doesNotContain("hidden");
                assertThat(read("a", "/networks/hidden")).isEqualTo("404 network hidden not found");
            } finally {
                swarm().hosts.thaw("b");
            }
        } finally {
            swarm().hosts.thaw("c");
        }
        swarm().eventually(() -> assertThat(swarm().tasks("job")).hasSizeGreaterThan(1));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    default void quorum_returns_with_a_forced_new_cluster_that_still_lists_the_lost_managers() throws Exception {
        swarm().create("web", replicas(0));
        String cluster = swarm().get("/swarm").path("ID").asString();
        swarm().hosts.freeze("b");
        swarm().hosts.freeze("c");
        swarm().eventually(() -> assertThat(read("a", "/nodes")).endsWith(NO_LEADER));

        swarm().post("a", "/swarm/init", swarm().addresses("a").put("ForceNewCluster", true));
        swarm().awaitNode("b", "down");
        assertThat(swarm().get("/swarm").path("ID").asString()).isEqualTo(cluster);
        assertThat(read("a", "/services/web")).isEqualTo("accepted");
        assertThat(swarm().node("b").at("/Spec/Role").asString()).isEqualTo("manager");
        assertThat(swarm().node("b").has("ManagerStatus")).isFalse();
        assertThat(answer(() -> swarm().updateNode("b", "/Role='worker'")))
                .isEqualTo("404 rpc error: code = NotFound desc = can't find manager in raft memberlist");
        swarm().awaitNode("c", "down");
        swarm().delete("/nodes/" + swarm().nodeId("b"));
        swarm().delete("/nodes/" + swarm().nodeId("c"));
        assertThat(answer(() -> swarm().updateNode("a", "/Role='worker'")))
                .isEqualTo(ErrorContract.PRECONDITION + "attempting to demote the last manager of the swarm");
    }
}
