package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.message.ReleaseNames;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunOrigin;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.store.RunHistory;
import io.skep.swarm.service.release.ReleaseSubject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Builds the JSON document of {@code skep history -json}. {@code format_version} increases with every incompatible change. */
public final class HistoryJson {

    private static final String FORMAT_VERSION = "1.0";

    private HistoryJson() {}

    /**
     * Returns the document.
     *
     * @param failures the failed steps, if the listing is of a single run
     */
    public static String render(String workspace, RunHistory.Listing listing, List<JournalEntry.Failed> failures) {
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", FORMAT_VERSION)
                .with("workspace", workspace)
                .withEach("runs", listing.runs(), run -> runJson(run, failures))
                .with("older_runs", listing.older()));
    }

    private static JsonWriter.Fields runJson(RunRecord run, List<JournalEntry.Failed> failures) {
        RunOrigin origin = run.origin();
        return JsonWriter.object()
                .with("serial", run.serial())
                .with("command", origin.command())
                .with("result", run.outcome())
                .with("user", orNull(origin.user()))
                .with("machine", orNull(origin.machine()))
                .with("job", orNull(origin.job()))
                .with("version", orNull(origin.version()))
                .with("started", format(run.started()))
                .with("ended", run.ended().map(HistoryJson::format))
                .withEach("changes", run.changes(), HistoryJson::changeJson)
                .with("omitted_changes", run.omittedChanges())
                .withEach(
                        "releases",
                        run.releases(),
                        each -> ReleaseNames.json(ReleaseSubject.parse(each.subject()), each.release())
                                .with("rollback", each.rollback()))
                .withEach("findings", run.findings(), FindingsView::json)
                .withIfAny(
                        "errors",
                        failures,
                        failure -> JsonWriter.object()
                                .with("address", failure.address().toString())
                                .with("message", failure.error()));
    }

    private static JsonWriter.Fields changeJson(RunChange change) {
        return JsonWriter.object()
                .with("action", change.action())
                .with("address", change.address().toString())
                .with("result", change.progress())
                .with("attributes", change.attributes())
                .withIf(change.deployedImage().isPresent(), "image", change.image())
                .withIf(change.action() == RunChange.Action.MOVE, "previous_address", change.detail())
                .withIf(change.action() == RunChange.Action.STEP, "title", change.detail());
    }

    /** Formats a time in whole seconds, because jq's {@code fromdate} cannot parse fractions. */
    private static String format(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
