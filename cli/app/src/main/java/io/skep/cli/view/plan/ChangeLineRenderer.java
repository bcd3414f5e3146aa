package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.text.Wording;
import java.util.List;

/** Renders a change on one line: its symbol, its address, and the changed attributes or the reason for the change. */
final class ChangeLineRenderer {
    private static final int MAX_ATTRIBUTE_NAMES = 6;

    private final AnsiStyle style;
    private final PlanMetadata metadata;

    ChangeLineRenderer(AnsiStyle style, PlanMetadata metadata) {
        this.style = style;
        this.metadata = metadata;
    }

    String render(Change change) {
        String symbol = " ".repeat(Math.max(0, 3 - change.symbol().length())) + style.symbol(change.symbol());
        String note = ControlCharacters.escapeName(String.join("; ", notes(change)));
        return symbol + " " + ControlCharacters.escapeName(change.address())
                + (note.isEmpty() ? "" : style.faint("  (" + note + ")"));
    }

    private List<String> notes(Change change) {
        List<String> notes = ChangeDescription.origins(change, metadata);
        String detail = describe(change);
        if (!detail.isEmpty()) {
            notes.add(detail);
        }
        return notes;
    }

    private static String describe(Change change) {
        return switch (change) {
            case Change.NoOp _ -> "";
            case Change.Create create ->
                create.isRead() ? "read during apply" : create.resumed() ? "already exists" : "";
            case Change.Update update -> attributeNames(update.differences());
            case Change.Replace replace ->
                switch (replace.cause()) {
                    // Every computed attribute of a provider's object differs too, which would bury the cause.
                    case DIFFERENCES, NEEDS ->
                        attributeNames(replace.differences().stream()
                                .filter(difference ->
                                        difference.forcesReplacement() || !ProviderValues.isObject(change.address()))
                                .toList());
                    case TAINTED, REQUESTED, TRIGGERED -> JsonFragments.reason(replace);
                };
            case Change.Delete delete -> ChangeDescription.reasonOf(delete);
            case Change.Forget forget -> forget.reason();
        };
    }

    /** The planner stores the replacement of a dependency as a difference at the path {@code needs}. */
    private static String attributeName(Difference difference) {
        return difference.path().equals("needs") ? "a dependency is replaced" : difference.path();
    }

    private static String attributeNames(List<Difference> differences) {
        List<String> names = differences.stream()
                .map(ChangeLineRenderer::attributeName)
                .distinct()
                .toList();
        return Wording.list(names, MAX_ATTRIBUTE_NAMES);
    }
}
