package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.Optional;

/** Where clients with certificates find an engine. */
public final class EngineEndpoint {

    private EngineEndpoint() {}

    /**
     * The address as {@code DOCKER_HOST} wants it: the one the engine listens on, or that of its host where it listens on all. Empty for an engine
     * without certificates.
     *
     * @param spec of the engine, as it is recorded
     * @param host outputs of its host
     */
    public static Optional<String> of(Entries spec, Entries host) {
        return EngineSpec.listen(spec)
                .flatMap(listen -> listen.everywhere()
                        ? Values.textOf(host, "address").map(address -> bracketed(address) + ":" + listen.port())
                        : Optional.of(listen.text()))
                .map(where -> "tcp://" + where);
    }

    private static String bracketed(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
