package io.skep.cli.command.state;

import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.warning.WarningLine;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.store.Leases;
import io.skep.plans.core.store.LockHolder;
import io.skep.plans.core.store.ServerLock;
import io.skep.plans.failure.UserError;
import io.skep.plans.warning.ProgressWarnings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows who holds the state lock, without waiting for it. There can be two locks to show: the lease that a run of skep
 * holds, and a lock that the backend's server keeps by itself.
 */
@Command(
        name = "show",
        description = "Show the lock holder and whether it is still running.",
        footer = "  skep lock show -json")
public final class LockShowCommand extends EvaluatingCommand {
    @Option(names = "--json", description = "Print one JSON document.")
    private boolean json;

    @Override
    public Integer call() {
        Leases leases = backend().store().leases();
        Optional<LockHolder> holder = leases.holder();
        Optional<ServerLock> serverLock = serverLock(leases);
        if (json) {
            JsonWriter.Fields document = toJson(holder, leases);
            serverLock.ifPresent(lock -> document.with(
                    "server_lock",
                    JsonWriter.object()
                            .with("id", lock.id())
                            .with("operation", lock.operation())
                            .with("user", lock.user())
                            .with("since", lock.since())));
            out().println(JsonWriter.toJson(document));
        } else {
            List<String> parts = Stream.concat(
                            holder.map(current -> describe(current, leases)).stream(),
                            serverLock.map(this::describe).stream())
                    .toList();
            out().println(parts.isEmpty() ? "The state is not locked." : String.join("\n\n", parts));
        }
        return ExitCode.SUCCESS.number();
    }

    /**
     * Returns the lock that the backend's server holds, which is separate from skep's lease. If the query fails, prints
     * a warning and returns empty. Unlike reading the lease, this query needs write access.
     */
    private Optional<ServerLock> serverLock(Leases leases) {
        try {
            return leases.serverLock();
        } catch (UserError e) {
            err().println(WarningLine.of(
                    ProgressWarnings.CHECK_SKIPPED.of("Cannot check the server's own lock. " + e.getMessage())));
            return Optional.empty();
        }
    }

    private String describe(ServerLock lock) {
        return "The server holds a lock: " + lock + ".\n"
                + (lock.isHolderDead()
                        ? "That process has ended, so the next command on this machine releases it. To release it now, run: "
                        : "No run can write until it is released. If that run has ended, run: ")
                + skep().invocation() + " force-unlock " + lock.id();
    }

    private static String describe(LockHolder holder, Leases leases) {
        LockRecord lock = holder.record();
        String status = switch (leases.health(holder)) {
            case AT_WORK -> "active";
            case SILENT ->
                "no heartbeat for longer than the lease of "
                        + lock.leaseDuration().toSeconds()
                        + "s. If the run is stuck, end its process or run: skep force-unlock " + lock.id();
            case DEAD -> "the process has exited; the next command takes over the lock automatically";
        };
        return "Operation  " + lock.operation() + "\nWho        " + lock.user() + " on " + lock.machineName()
                + ", process " + lock.pid() + "\nCreated    " + lock.since() + "\nHeartbeat  " + holder.lastHeartbeat()
                + "\nStatus     " + status + "\nID         " + lock.id();
    }

    private static JsonWriter.Fields toJson(Optional<LockHolder> holder, Leases leases) {
        JsonWriter.Fields document = JsonWriter.object().with("held", holder.isPresent());
        holder.ifPresent(current -> {
            LockRecord lock = current.record();
            document.with("id", lock.id())
                    .with("operation", lock.operation())
                    .with("user", lock.user())
                    .with("machine", lock.machineName())
                    .with("pid", lock.pid())
                    .with("since", lock.since().toString())
                    .with("heard", current.lastHeartbeat().toString())
                    .with("health", leases.health(current));
        });
        return document;
    }
}
