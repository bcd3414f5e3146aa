package io.skep.cli.command.connect;

import io.skep.cli.access.TlsEngines;
import io.skep.cli.context.SkepCommand;
import io.skep.provision.tls.context.TlsEngine;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select an engine with TLS, and the client certificate for it. */
final class TlsEngineOptions {

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST",
            description = "Host name or resource address. Optional if only one engine has TLS.")
    private @Nullable String host;

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "Use this client's certificate. Default: the first client.")
    private @Nullable String client;

    Optional<String> host() {
        return Optional.ofNullable(host);
    }

    TlsEngine find(SkepCommand skep) {
        return TlsEngines.find(skep, host(), Optional.ofNullable(client));
    }
}
