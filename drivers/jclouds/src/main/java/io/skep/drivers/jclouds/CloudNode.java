package io.skep.drivers.jclouds;

import java.util.Map;
import java.util.Optional;

/**
 * A machine of a cloud, as much as skep needs of it.
 *
 * @param metadata what is written on it
 * @param outer its public address
 * @param inner its address among its like
 */
record CloudNode(
        String id,
        String name,
        State state,
        Map<String, String> metadata,
        Optional<String> outer,
        Optional<String> inner) {

    /** Where it is on its way. */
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
