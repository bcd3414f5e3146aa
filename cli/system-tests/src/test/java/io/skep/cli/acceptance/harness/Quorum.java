package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;

/** Checks the quorum invariant against one snapshot of {@code docker node ls}. */
public final class Quorum {

    private Quorum() {}

    /** Asserts that more than half of the managers are reachable. */
    public static void assertHeld(SortedMap<String, String> nodes) {
        List<String> managers = nodes.values().stream()
                .filter(node -> node.endsWith("Leader") || node.endsWith("Reachable") || node.endsWith("Unreachable"))
                .toList();
        long reachable =
                managers.stream().filter(node -> !node.endsWith("Unreachable")).count();
        assertThat(reachable * 2)
                .as("twice the number of reachable managers in %s", nodes)
                .isGreaterThan(managers.size());
    }
}
