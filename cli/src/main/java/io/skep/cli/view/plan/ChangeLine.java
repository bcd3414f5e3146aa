package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;

/** One change on one line: its sign, its address, and what of it changes or why. */
final class ChangeLine {
    private static final int NAMES = 6;

    private final AnsiStyle paint;
    private final PlanMetadata terms;

    ChangeLine(AnsiStyle paint, PlanMetadata terms) {
        this.paint = paint;
        this.terms = terms;
    }

    String of(Change change) {
        String sign = " ".repeat(Math.max(0, 3 - change.sign().length())) + paint.sign(change.sign());
        String note = ControlCharacters.escapeName(String.join("; ", notes(change)));
        return sign + " " + ControlCharacters.escapeName(change.address())
                + (note.isEmpty() ? "" : paint.faint("  (" + note + ")"));
    }

    private List<String> notes(Change change) {
        List<String> notes = new ArrayList<>();
        Address from = terms.moves().get(change.address());
        if (from != null) {
            notes.add("moved from " + from);
        }
        String id = terms.imported().get(change.address());
        if (id != null) {
            notes.add("imported from \"" + id + "\"");
        }
        String own = note(change);
        if (!own.isEmpty()) {
            notes.add(own);
        }
        return notes;
    }

    private static String note(Change change) {
        return switch (change) {
            case Change.NoOp _ -> "";
            case Change.Create create -> create.resumed() ? "exists already" : "";
            case Change.Update update -> names(update.differences());
            case Change.Replace replace ->
                switch (replace.cause()) {
                    case DIFFERENCES, NEEDS -> names(replace.differences());
                    case REQUESTED, TRIGGERED -> JsonFragments.reason(replace);
                };
            case Change.Delete delete -> delete.reason();
            case Change.Forget forget -> forget.reason();
        };
    }

    private static String names(List<Difference> differences) {
        List<String> names =
                differences.stream().map(Difference::path).distinct().toList();
        String shown = String.join(", ", names.subList(0, Math.min(NAMES, names.size())));
        return names.size() > NAMES ? shown + " and " + (names.size() - NAMES) + " more" : shown;
    }
}
