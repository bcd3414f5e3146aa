package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.VariableOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.store.Leases;
import io.skep.plans.core.store.LockHolder;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.UserError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows who holds the lock. Does not wait for it. */
@Command(
        name = "show",
        description = "Show who holds the lock, and whether that run is alive.",
        footer = "  skep lock show -json")
public final class LockShowCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    @Override
    public Integer call() {
        SkepCommand skep = SkepCommand.of(spec);
        Leases leases =
                BackendConfig.here(skep, variables.given(skep.directory())).store().leases();
        Optional<LockHolder> holding = leases.holder();
        Optional<ServerLock> server = serverLock(leases, skep);
        if (json) {
            Map<String, Object> document = document(holding, leases);
            server.ifPresent(lock -> document.put(
                    "server_lock",
                    JsonWriter.object()
                            .with("id", lock.id())
                            .with("operation", lock.operation())
                            .with("user", lock.user())
                            .with("since", lock.since())));
            skep.around().out().println(JsonWriter.text(document));
        } else {
            List<String> parts = Stream.concat(
                            holding.map(held -> text(held, leases)).stream(),
                            server.map(lock -> text(lock, skep)).stream())
                    .toList();
            skep.around().out().println(parts.isEmpty() ? "Nobody holds the lock." : String.join("\n\n", parts));
        }
        return ExitCode.SUCCESS.number();
    }

    /** Querying the server's lock needs write access, which showing the lease does not. */
    private static Optional<ServerLock> serverLock(Leases leases, SkepCommand skep) {
        try {
            return leases.serverLock();
        } catch (UserError refused) {
            skep.around().err().println("Warning: Cannot check the server's own lock. " + refused.getMessage());
            return Optional.empty();
        }
    }

    private static String text(ServerLock lock, SkepCommand skep) {
        return "The server holds a lock: " + lock + ".\n"
                + (lock.holderIsDead()
                        ? "That process has ended, so the next command on this machine releases it. To release it now, run: "
                        : "No run can write until it is released. If that run has ended, run: ")
                + skep.typed() + " force-unlock " + lock.id();
    }

    private static String text(LockHolder holding, Leases leases) {
        LockRecord lock = holding.record();
        String fares = switch (leases.health(holding)) {
            case AT_WORK -> "at work";
            case SILENT ->
                "silent for longer than its lease of " + lock.leaseLength().toSeconds()
                        + "s. If it will never go on, end that process, or type: skep force-unlock " + lock.id();
            case DEAD -> "its process is gone; the next command takes the lock over by itself";
        };
        return "Held for   " + lock.operation()
                + "\nBy         " + lock.user() + " on " + lock.machineName() + ", process " + lock.pid()
                + "\nSince      " + lock.since()
                + "\nHeard of   " + holding.heard()
                + "\nIt is      " + fares
                + "\nID         " + lock.id();
    }

    private static Map<String, Object> document(Optional<LockHolder> holding, Leases leases) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("held", holding.isPresent());
        holding.ifPresent(held -> {
            LockRecord lock = held.record();
            document.put("id", lock.id());
            document.put("operation", lock.operation());
            document.put("user", lock.user());
            document.put("machine", lock.machineName());
            document.put("pid", lock.pid());
            document.put("since", lock.since().toString());
            document.put("heard", held.heard().toString());
            document.put("health", leases.health(held).name().toLowerCase(Locale.ROOT));
        });
        return document;
    }
}
