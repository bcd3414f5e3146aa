package io.skep.cli.ui.page;

import io.skep.swarm.status.SwarmOverview;
import java.util.Optional;

/**
 * A host of the state, or a node that skep does not manage.
 *
 * @param id the resource address, or the ID of an unmanaged node
 * @param alias the host's own name, such as its hostname, if that differs from its name in the topology
 * @param role {@code leader}, {@code manager} or {@code worker}; empty outside a swarm
 * @param reason why the host is in this condition, if that is known
 */
record HostRow(
        String id,
        String name,
        String alias,
        String address,
        String driver,
        String role,
        String engine,
        HostCondition condition,
        String status,
        Tone tone,
        String reason,
        Optional<SwarmOverview.NodeDetails> node) {}
