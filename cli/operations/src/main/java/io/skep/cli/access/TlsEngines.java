package io.skep.cli.access;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.warning.WarningLine;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.provision.tls.context.DockerContexts;
import io.skep.provision.tls.context.TlsEngine;
import io.skep.provision.tls.context.TlsEngineLookup;
import java.util.Optional;

/** Finds the engines in the selected workspace that accept TLS clients. Warnings are printed to standard error. */
public final class TlsEngines {
    private TlsEngines() {}

    public static TlsEngine find(SkepCommand skep, Optional<String> host, Optional<String> client) {
        State state = skep.state()
                .orElseThrow(() -> new UserError("The state is empty. Run `" + skep.invocation()
                        + " apply` to create the resources in the topology."));
        return lookup(skep).find(state, host, client);
    }

    public static TlsEngineLookup lookup(SkepCommand skep) {
        return new TlsEngineLookup(
                skep.dataDirectory(),
                skep::displayPath,
                warning -> skep.context().err().println(WarningLine.of(warning)));
    }

    public static DockerContexts contexts(SkepCommand skep) {
        return new DockerContexts(skep.dataDirectory(), skep.context().environment());
    }
}
