package io.skep.cli.command.inspect;

import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.HistoryJson;
import io.skep.cli.view.HistoryView;
import io.skep.cli.warning.CommandWarnings;
import io.skep.cli.warning.WarningLine;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.RunHistory;
import io.skep.plans.failure.UserError;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the runs that changed the state or the cluster, or shows one of them. */
@Command(
        name = "history",
        description = {
            "Show who changed what, when, and how it ended.",
            "Lists the runs that changed this workspace's state or cluster, newest first. Takes no lock and contacts no host."
        },
        footer = {"  skep history", "  skep history 12", "  skep history -limit=0 -json"})
public final class HistoryCommand extends EvaluatingCommand {

    @Parameters(paramLabel = "RUN", arity = "0..1", description = "The number of a run to show in full.")
    private @Nullable Long serial;

    @Option(names = "--limit", paramLabel = "N", description = "List at most N runs, or all with 0. Default: 20.")
    private int limit = 20;

    @Option(names = "--json", description = "Print one JSON document, with the changes of each run.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        if (limit < 0) {
            throw new UserError("Invalid value -limit=" + limit + ": expected a number of runs, or 0 for all.");
        }
        BackendStateStore store = backend().store();
        try {
            // Load the state only to learn which parts of addresses are sensitive, so that the output can hide them.
            store.load();
        } catch (UserError e) {
            err().println(WarningLine.of(CommandWarnings.HISTORY_INCOMPLETE.of(String.valueOf(e.getMessage()))));
        }
        RunHistory history = store.history();
        RunHistory.Listing listing =
                serial == null ? history.newest(limit == 0 ? Integer.MAX_VALUE : limit) : history.find(serial);
        // Each warning is about a record that could not be read. If no record could be read, that is an error.
        if (listing.runs().isEmpty() && !listing.warnings().isEmpty()) {
            throw new UserError(listing.warnings().getFirst());
        } else if (listing.runs().isEmpty() && serial != null) {
            throw new UserError("Run " + serial + " is not in the history. Run `" + skep().invocation()
                    + " history -limit=0` to list the runs that are.");
        }
        listing.warnings()
                .forEach(warning -> err().println(WarningLine.of(CommandWarnings.HISTORY_INCOMPLETE.of(warning))));
        List<JournalEntry.Failed> failures = serial == null ? List.of() : history.failures(serial);
        String text;
        if (json) {
            text = HistoryJson.render(skep().workspace().name(), listing, failures);
        } else {
            HistoryView view = new HistoryView(skep().context().clock().now(), skep().invocation());
            text = serial == null
                    ? view.list(listing)
                    : view.show(listing.runs().getFirst(), failures);
        }
        out().println(text);
        return ExitCode.SUCCESS.number();
    }
}
