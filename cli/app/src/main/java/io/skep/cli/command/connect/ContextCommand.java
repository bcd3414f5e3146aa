package io.skep.cli.command.connect;

import io.skep.cli.access.TlsEngines;
import io.skep.cli.operation.StateUpdate;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.session.CommandGroup;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.State;
import io.skep.provision.tls.context.TlsEngine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that manage Docker CLI contexts. */
@Command(
        name = "context",
        description = "Manage Docker contexts for engines with TLS.",
        footer = "  skep context create manager-1",
        subcommands = {ContextCommand.Create.class, ContextCommand.Remove.class})
public final class ContextCommand extends CommandGroup {
    /** Creates a Docker context. Each apply updates it with renewed certificates, and removes it if its engine is gone. */
    @Command(
            name = "create",
            description = {"Create a Docker context for a host's engine.", "Each apply keeps the context up to date."},
            footer = "  skep context create manager-1 -name=production")
    static final class Create extends ChildCommand {
        @Mixin
        private final TlsEngineOptions selected = new TlsEngineOptions();

        @Option(names = "--name", paramLabel = "NAME", description = "The name of the context. Default: TOPOLOGY-HOST.")
        private @Nullable String name;

        @Override
        public Integer call() {
            TlsEngine engine = selected.find(skep());
            String topology = skep().state().map(State::topology).orElseThrow(StateUpdate::noStateError);
            String contextName = name == null ? topology + "-" + engine.name() : name;
            TlsEngines.contexts(skep()).create(contextName, engine);
            out().println("Created Docker context \"" + contextName + "\". To use it, run:\n  docker context use "
                    + contextName);
            return ExitCode.SUCCESS.number();
        }
    }

    /** Removes a Docker context that skep created. */
    @Command(
            name = "rm",
            description = "Remove a Docker context that skep created.",
            footer = "  skep context rm production")
    static final class Remove extends ChildCommand {
        @Parameters(paramLabel = "NAME", description = "The name of the context.")
        @SuppressWarnings("NullAway.Init") // set by picocli before call()
        private String name;

        @Override
        public Integer call() {
            TlsEngines.contexts(skep()).remove(name);
            out().println("Removed Docker context \"" + name + "\".");
            return ExitCode.SUCCESS.number();
        }
    }
}
