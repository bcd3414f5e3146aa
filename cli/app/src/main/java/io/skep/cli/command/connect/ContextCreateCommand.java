package io.skep.cli.command.connect;

import io.skep.cli.access.TlsEngines;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.session.RootCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.provision.tls.context.TlsEngine;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a Docker context. Each apply updates it with renewed certificates, and removes it if its engine is gone. */
@Command(
        name = "create",
        description = {"Create a Docker context for a host's engine.", "Each apply keeps the context up to date."},
        footer = "  skep context create manager-1 -name=production")
public final class ContextCreateCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "HOST",
            description = "Host name or resource address. Optional if only one engine has TLS.")
    private @Nullable String host;

    @Option(names = "--name", paramLabel = "NAME", description = "The name of the context. Default: TOPOLOGY-HOST.")
    private @Nullable String name;

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "Use this client's certificate. Default: the first client.")
    private @Nullable String client;

    @Override
    public Integer call() {
        SkepCommand skep = RootCommand.of(spec);
        TlsEngine engine = TlsEngines.find(skep, Optional.ofNullable(host), Optional.ofNullable(client));
        String topology = skep.state()
                .map(State::topology)
                .orElseThrow(() -> new UserError("No state exists yet. Run `skep apply` first."));
        String contextName = name == null ? topology + "-" + engine.name() : name;
        TlsEngines.contexts(skep).create(contextName, engine);
        skep.context()
                .out()
                .println("Created Docker context \"" + contextName + "\". To use it, run:\n  docker context use "
                        + contextName);
        return ExitCode.SUCCESS.number();
    }
}
