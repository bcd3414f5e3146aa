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
     * @param hostOutputs the outputs of the engine's host
     */
    public static Optional<String> of(Entries spec, Entries hostOutputs) {
        return EngineSpec.listenAddress(spec)
                .flatMap(listen -> listen.isWildcard()
                        ? Values.textOf(hostOutputs, "address")
                                .map(address -> bracketIfIpv6(address) + ":" + listen.port())
                        : Optional.of(listen.hostAndPort()))
                .map(hostAndPort -> "tcp://" + hostAndPort);
    }

    private static String bracketIfIpv6(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }
}
