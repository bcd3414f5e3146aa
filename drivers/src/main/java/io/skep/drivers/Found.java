package io.skep.drivers;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A host as observed by its driver.
 *
 * @param id the driver's identifier for the host
 * @param ready whether the host is running, is fully created, and has an endpoint that this machine can use; always
 *     true after {@link Driver#create}
 * @param endpoint how to connect to the host; empty while it is not running
 * @param privateAddress the address at which other hosts of the topology reach it, if that differs from the endpoint's
 * @param settings the settings that the host was created with, as far as they can be observed, named as in the driver's
 *     schema
 * @param cloudIds a value for each of {@link Driver#cloudIds}, which is empty if the cloud has none at the moment
 */
public record Found(
        String id,
        boolean ready,
        Optional<Endpoint> endpoint,
        Optional<String> privateAddress,
        Entries settings,
        Map<CloudId, String> cloudIds) {
    /** Creates a host without cloud IDs. */
    public Found(
            String id, boolean ready, Optional<Endpoint> endpoint, Optional<String> privateAddress, Entries settings) {
        this(id, ready, endpoint, privateAddress, settings, Map.of());
    }

    /** Returns a copy with one more cloud ID. */
    public Found with(CloudId kind, String value) {
        Map<CloudId, String> ids = new HashMap<>(cloudIds);
        ids.put(kind, value);
        return new Found(id, ready, endpoint, privateAddress, settings, Map.copyOf(ids));
    }
}
