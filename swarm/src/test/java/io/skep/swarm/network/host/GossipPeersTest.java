package io.skep.swarm.network.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.swarm.network.host.GossipPeers.Outsider;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GossipPeersTest {

    @Test
    void finds_nothing_if_all_nodes_list_each_other() {
        assertThat(GossipPeers.findOutsiders(
                        List.of(node("a", "a", "b", "c"), node("b", "a", "b", "c"), node("c", "a", "b", "c"))))
                .isEmpty();
    }

    @Test
    void blames_only_the_isolated_node() {
        assertThat(GossipPeers.findOutsiders(List.of(node("a", "a", "b"), node("b", "a", "b"), node("c", "c"))))
                .containsExactly(new Outsider(host("c"), List.of(host("a"), host("b"))));
    }

    @Test
    void blames_a_node_that_lists_the_others_if_they_do_not_list_it() {
        assertThat(GossipPeers.findOutsiders(
                        List.of(node("a", "a", "b"), node("b", "a", "b"), node("c", "a", "b", "unknown"))))
                .containsExactly(new Outsider(host("c"), List.of(host("a"), host("b"))));
    }

    @Test
    void finds_each_of_two_isolated_nodes() {
        assertThat(GossipPeers.findOutsiders(
                        List.of(node("a", "a", "b"), node("b", "a", "b"), node("c", "c"), node("d", "d"))))
                .extracting(Outsider::host)
                .containsExactly(host("c"), host("d"));
    }

    /** The name serves as the node's address too. */
    private static GossipPeers node(String name, String... peers) {
        return new GossipPeers(host(name), name, Set.of(peers));
    }

    private static Address host(String name) {
        return Address.of("host", name);
    }
}
