package io.skep.drivers;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
 */
public record Found(
        String id, boolean ready, Optional<Endpoint> endpoint, Optional<String> privateAddress, Entries settings) {
    /** The cloud IDs travel in the settings, under a key that no schema can have: a sixth component would break drivers' record patterns. */
    private static final String CLOUD_IDS = "cloud IDs";

    @Override
    public Entries settings() {
        TreeMap<String, Value> declared = new TreeMap<>(settings.entries());
        declared.remove(CLOUD_IDS);
        return new Entries(declared);
    }

    /** Returns a value for each of {@link Driver#cloudIds}, which is empty if the cloud has none at the moment. */
    public Map<CloudId, String> cloudIds() {
        return Values.textMapOf(settings, CLOUD_IDS).entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(entry -> CloudId.valueOf(entry.getKey()), Map.Entry::getValue));
    }

    /** Returns a copy with one more cloud ID. */
    public Found with(CloudId kind, String value) {
        Entries ids = Values.entriesOf(settings, CLOUD_IDS).with(kind.name(), Values.text(value));
        return new Found(id, ready, endpoint, privateAddress, settings.with(CLOUD_IDS, ids));
    }
}
