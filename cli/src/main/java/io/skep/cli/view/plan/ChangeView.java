package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.view.diff.DiffRow;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.diff.DiffRows;
import io.skep.cli.view.diff.DifferenceRows;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.resource.Address;
import java.util.List;

/** One change as a block of text: what becomes of the resource and why, then its attributes. */
final class ChangeView {
    private static final int ATTRIBUTES = 6;

    private final AnsiStyle paint;
    private final StringBuilder out;
    private final PlanMetadata terms;

    ChangeView(AnsiStyle paint, StringBuilder out, PlanMetadata terms) {
        this.paint = paint;
        this.terms = terms;
        this.out = out;
    }

    /** What the plan will do. */
    void planned(Change change) {
        switch (change) {
            case Change.NoOp _ -> untouched(change);
            case Change.Create create -> {
                head(change, "will be created", JsonFragments.reason(create));
                body(change, DiffRows.whole("+", create.after()));
            }
            case Change.Update update -> {
                head(change, "will be updated in place", "");
                origin(change);
                body(change, DifferenceRows.of(update.differences(), update.after()));
            }
            case Change.Replace replace -> {
                head(change, "must be " + paint.red("replaced"), cause(replace));
                origin(change);
                body(change, DifferenceRows.of(replace.differences(), replace.after()));
            }
            case Change.Delete delete -> {
                head(change, "will be " + paint.red("destroyed"), delete.reason());
                body(change, DiffRows.whole("-", delete.before()));
            }
            case Change.Forget forget -> {
                head(change, "will be removed from the state, but will not be destroyed", forget.reason());
                out.append('\n');
            }
        }
    }

    /** What has happened behind skep's back. */
    void drifted(Change change) {
        switch (change) {
            case Change.NoOp _ -> {}
            case Change.Create create -> {
                head(change, "has appeared", "");
                body(change, DiffRows.whole("+", create.after()));
            }
            case Change.Update update -> {
                head(change, "has changed", "");
                body(change, DifferenceRows.of(update.differences(), update.after()));
            }
            case Change.Replace replace -> {
                head(change, "has changed", "");
                body(change, DifferenceRows.of(replace.differences(), replace.after()));
            }
            case Change.Delete delete -> {
                head(change, "has been deleted", delete.reason());
                body(change, DiffRows.whole("-", delete.before()));
            }
            case Change.Forget forget -> {
                head(change, "is gone", forget.reason());
                out.append('\n');
            }
        }
    }

    private static String cause(Change.Replace replace) {
        return switch (replace.cause()) {
            case DIFFERENCES, NEEDS -> "";
            case REQUESTED, TRIGGERED -> JsonFragments.reason(replace);
        };
    }

    /** Where it comes from, where the plan does not make it. */
    private void origin(Change change) {
        Address from = terms.moves().get(change.address());
        if (from != null) {
            out.append("  # (moved from ")
                    .append(ControlCharacters.escapeName(from))
                    .append(")\n");
        }
        String id = terms.imported().get(change.address());
        if (id != null) {
            out.append("  # (imported from \"")
                    .append(ControlCharacters.escapeName(id))
                    .append("\")\n");
        }
    }

    /** What is only moved or taken up. */
    private void untouched(Change change) {
        Address from = terms.moves().get(change.address());
        if (from != null) {
            out.append(paint.bold("  # " + ControlCharacters.escapeName(from)))
                    .append(" has moved to ")
                    .append(paint.bold(ControlCharacters.escapeName(change.address())));
            out.append("\n\n");
        } else {
            head(change, "will be imported", "");
            origin(change);
            out.append('\n');
        }
    }

    private void head(Change change, String fate, String reason) {
        out.append(paint.bold("  # " + ControlCharacters.escapeName(change.address())))
                .append(' ')
                .append(fate)
                .append('\n');
        if (!reason.isEmpty()) {
            out.append("  # (because ").append(ControlCharacters.escape(reason)).append(")\n");
        }
    }

    private void body(Change change, List<DiffRow> rows) {
        Address address = change.address();
        String sign = " ".repeat(3 - change.sign().length()) + paint.sign(change.sign());
        out.append(sign)
                .append(' ')
                .append(address.kind())
                .append(" \"")
                .append(address.name())
                .append("\" {\n");
        new DiffRowRenderer(paint, out).write(rows, ATTRIBUTES);
        out.append("    }\n\n");
    }
}
