package io.skep.cli.view.plan;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.NextStepFormat;
import io.skep.cli.view.brief.Creations;
import io.skep.cli.view.diff.InducedCauses;
import io.skep.plans.core.deferral.Deferral;
import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.deferral.OmittedChange;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.DiagnosticValue;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the JSON fragments that the JSON lines output and the plan document share. Names follow Terraform's. */
public final class JsonFragments {
    private JsonFragments() {}

    /** Returns {@code create}, {@code read}, {@code update}, {@code replace}, {@code delete}, {@code remove} or {@code noop}. */
    public static String action(Change change) {
        return switch (change) {
            case Change.NoOp _ -> "noop";
            case Change.Create create -> create.isRead() ? "read" : "create";
            case Change.Update _ -> "update";
            case Change.Replace _ -> "replace";
            case Change.Delete _ -> "delete";
            case Change.Forget _ -> "remove";
        };
    }

    /** Returns the {@code actions} list of a change for the plan document. */
    public static List<String> actions(Change change) {
        return switch (change) {
            case Change.NoOp _ -> List.of("no-op");
            case Change.Create create -> List.of(action(create));
            case Change.Update _ -> List.of("update");
            case Change.Replace replace when replace.forgetsOld() -> List.of("forget", "create");
            case Change.Replace replace ->
                replace.createBeforeDestroy() ? List.of("create", "delete") : List.of("delete", "create");
            case Change.Delete _ -> List.of("delete");
            case Change.Forget _ -> List.of("forget");
        };
    }

    /** Adds to an object the keys that say what a plan could not see, and what it leaves out. */
    public static JsonWriter.Fields withOmissions(JsonWriter.Fields fields, Omissions omissions) {
        return fields.with("silent_hosts", omissions.silentHosts())
                .withEach(
                        "deferred_changes",
                        omissions.deferred(),
                        deferral -> omitted(deferral.change())
                                .with("reason", deferral.reason())
                                .with("waits_for", deferral.waitsFor())
                                .withEach("holds_back", omissions.heldBackBy(deferral), Deferral::address))
                .withEach("unselected_changes", omissions.unselected(), JsonFragments::omitted);
    }

    private static JsonWriter.Fields omitted(OmittedChange change) {
        return JsonWriter.object()
                .with("address", change.address().toString())
                .with("action", change.action())
                .with("attributes", change.fields());
    }

    public static JsonWriter.Fields resource(Address address) {
        BlockName block = BlockName.of(address);
        return JsonWriter.object()
                .with("addr", address.toString())
                .with("module", address.module())
                .with("resource", address.withModule("").toString())
                .with("implied_provider", block.impliedProvider())
                .with("resource_type", block.type())
                .with("resource_name", block.name())
                .with("resource_key", key(address));
    }

    /** Returns the instance key: a string for {@code for_each}, a number for {@code count}, and otherwise null. */
    public static @Nullable Object key(Address address) {
        Optional<String> key = address.key();
        if (key.isEmpty()) {
            return null;
        }
        String text = key.get();
        return text.startsWith("\"")
                ? text.substring(1, text.length() - 1).replace("\\\"", "\"").replace("\\\\", "\\")
                : Integer.valueOf(text);
    }

    /** Returns the values before a change, or {@code Value.NOTHING} if the change shows none. */
    public static Value before(Change change) {
        return switch (change) {
            case Change.NoOp _, Change.Create _, Change.Forget _ -> Value.NOTHING;
            case Change.Update update -> update.before();
            case Change.Replace replace ->
                replace.forgetsOld() ? SkipDestroy.set(replace.before(), false) : replace.before();
            case Change.Delete delete -> ProviderValues.shown(delete.address(), delete.before());
        };
    }

    public static Value after(Change change) {
        return change.valuesAfter().map(Value.class::cast).orElse(Value.NOTHING);
    }

    /** Returns the human-readable reason for a change, or an empty string if the change needs no explanation. */
    public static String reason(Change change) {
        return switch (change) {
            case Change.Delete delete -> delete.reason();
            case Change.Forget forget -> forget.reason();
            case Change.Create create when create.isRead() -> "it depends on a pending change";
            case Change.Create create ->
                Creations.isHalfMade(create)
                        ? "it already exists, at least in part; skep will finish setting it up"
                        : "";
            case Change.Replace replace ->
                switch (replace.cause()) {
                    case DIFFERENCES ->
                        replace.differences().stream()
                                .filter(difference -> difference.forcesReplacement()
                                        && difference.inducedBy().isEmpty())
                                .map(Difference::path)
                                .collect(Collectors.joining(", ", "cannot be changed in place: ", ""));
                    case NEEDS -> String.join("; ", InducedCauses.describe(replace.address(), replace.differences()));
                    case REQUESTED -> "it was requested with -replace";
                    case TAINTED -> "its creation failed";
                    case TRIGGERED -> "a dependency in replace_triggered_by changes";
                };
            case Change.NoOp _, Change.Update _ -> "";
        };
    }

    public static List<String> replacePaths(List<Difference> differences) {
        return differences.stream()
                .filter(Difference::forcesReplacement)
                .map(Difference::path)
                .toList();
    }

    public static JsonWriter.Fields diagnostic(Diagnostic diagnostic, Sources sources) {
        JsonWriter.Fields fields = JsonWriter.object()
                .with("severity", diagnostic.isError() ? "error" : "warning")
                .with("summary", diagnostic.summary())
                .with("detail", diagnostic.explanation().strip());
        diagnostic
                .tag()
                .ifPresent(tag -> fields.with("id", tag.id())
                        .with("category", tag.category())
                        .with("risk", tag.risk().isHazard() ? tag.risk() : null)
                        .with("refuses", tag.refuses())
                        .with("addresses", tag.resources()));
        fields.withIfAny("next_steps", NextStepFormat.json(NextStep.of(diagnostic)));
        diagnostic.subject().ifPresent(range -> {
            fields.with("range", range(range));
            sources.file(range.file())
                    .ifPresent(source -> fields.with(
                            "snippet", snippet(diagnostic, range, source).with("context", sources.context(range))));
        });
        return fields;
    }

    private static JsonWriter.Fields range(SourceRange range) {
        return JsonWriter.object()
                .with("filename", range.file())
                .with("start", position(range.start()))
                .with("end", position(range.end()));
    }

    private static JsonWriter.Fields position(SourcePosition position) {
        return JsonWriter.object()
                .with("line", position.line())
                .with("column", position.column())
                .with("byte", position.offset());
    }

    private static JsonWriter.Fields snippet(Diagnostic diagnostic, SourceRange range, SourceFile source) {
        int line = range.start().line();
        String code = source.line(line);
        int start = range.start().column() - 1;
        int end = range.end().line() == line ? range.end().column() - 1 : code.length();
        if (code.length() > DiagnosticRenderer.MAX_LINE_LENGTH) {
            int from = Math.min(start, code.length());
            code = code.substring(from, Math.min(code.length(), from + DiagnosticRenderer.MAX_LINE_LENGTH));
            end = Math.min(end - from, code.length());
            start = 0;
        }
        return JsonWriter.object()
                .with("context", null)
                .with("code", code)
                .with("start_line", line)
                .with("highlight_start_offset", start)
                .with("highlight_end_offset", Math.max(start, end))
                .withEach("values", diagnostic.values(), JsonFragments::valueJson);
    }

    private static JsonWriter.Fields valueJson(DiagnosticValue value) {
        return JsonWriter.object().with("traversal", value.expression()).with("statement", "is " + value.value());
    }
}
