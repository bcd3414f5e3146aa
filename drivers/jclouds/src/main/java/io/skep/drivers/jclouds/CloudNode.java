package io.skep.drivers.jclouds;

import io.skep.drivers.support.HostLabels;
import java.util.Map;
import java.util.Optional;

/**
 * The properties of a cloud machine that skep needs.
 *
 * @param providerId the ID as the cloud spells it, without the region that jclouds adds
 * @param metadata the machine's user metadata or tags
 * @param publicAddress the public IP address
 * @param privateAddress the private IP address
 */
record CloudNode(
        String id,
        String providerId,
        String name,
        NodeStatus state,
        Map<String, String> metadata,
        Optional<String> publicAddress,
        Optional<String> privateAddress)
        implements HostLabels {

    /** The lifecycle state of a machine. */
    enum NodeStatus {
        PENDING,
        RUNNING,
        STOPPED,
        FAILED
    }

    boolean isSettled() {
        return state == NodeStatus.RUNNING || state == NodeStatus.FAILED;
    }

    @Override
    public String get(String key) {
        return metadata.getOrDefault(key, "");
    }
}
