package io.skep.drivers.jclouds;

import java.util.Map;
import java.util.Optional;

/**
 * The properties of a cloud machine that skep needs.
 *
 * @param metadata the machine's user metadata or tags
 * @param outer the public IP address
 * @param inner the private IP address
 */
record CloudNode(
        String id,
        String name,
        State state,
        Map<String, String> metadata,
        Optional<String> outer,
        Optional<String> inner) {

    /** The lifecycle state of a machine. */
    enum State {
        COMING,
        RUNNING,
        STOPPED,
        FAILED
    }

    String text(String key) {
        return metadata.getOrDefault(key, "");
    }
}
