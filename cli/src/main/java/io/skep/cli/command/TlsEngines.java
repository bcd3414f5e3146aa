package io.skep.cli.command;

import io.skep.cli.Skep;
import io.skep.plans.failure.UserError;
import io.skep.plans.state.State;
import java.util.Optional;

/** Looks up TLS engines in the selected workspace, with warnings on standard error. */
final class TlsEngines {
    private TlsEngines() {}

    static TlsEngine find(Skep skep, Optional<String> host, Optional<String> client) {
        State state = skep.state()
                .orElseThrow(
                        () -> new UserError("Nothing is recorded here yet. To make what the topology asks for, type: "
                                + skep.typed() + " apply"));
        return lookup(skep).find(state, host, client);
    }

    static TlsEngineLookup lookup(Skep skep) {
        return new TlsEngineLookup(
                skep.ownFolder(), skep::seenFromShell, skep.around().err()::println);
    }

    static DockerContexts contexts(Skep skep) {
        return new DockerContexts(skep.ownFolder(), skep.around().environment());
    }
}
