package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.Optional;

/** Computes the address at which TLS clients reach an engine. */
public final class EngineEndpoint {

    private EngineEndpoint() {}

    /**
     * Returns the address in {@code DOCKER_HOST} format, or empty if the engine does not use TLS. It is the engine's
     * listen address, or the host's address if the engine listens on all addresses.
     *
     * @param spec the engine's spec from the state
     * @param host the outputs of the engine's host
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
