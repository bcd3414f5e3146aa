package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.view.diff.DiffRow;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.diff.DiffRows;
import io.skep.cli.view.diff.DifferenceTree;
import io.skep.cli.view.diff.StatusWording;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.resource.Address;
import java.util.List;

/** Renders a change in full: a comment that states the action and its reason, followed by the attribute diff. */
final class ChangeView {
    private static final int ATTRIBUTE_COLUMN = 6;

    private final AnsiStyle style;
    private final StringBuilder out;
    private final PlanMetadata metadata;

    ChangeView(AnsiStyle style, StringBuilder out, PlanMetadata metadata) {
        this.style = style;
        this.metadata = metadata;
        this.out = out;
    }

    /** Writes a planned change. */
    void writePlanned(Change change) {
        switch (change) {
            case Change.NoOp _ -> writeMoveOrImport(change);
            case Change.Create create -> {
                writeHeader(change, "will be created", JsonFragments.reason(create));
                writeBody(change, DiffRows.ofValue("+", create.after()));
            }
            case Change.Update update -> {
                writeHeader(change, "will be updated in place", "");
                writeOrigin(change);
                writeBody(
                        change,
                        DifferenceTree.toRows(
                                StatusWording.differences(change.address(), update.differences()), update.after()));
            }
            case Change.Replace replace -> {
                writeHeader(change, "must be " + style.red("replaced"), replaceReason(replace));
                writeOrigin(change);
                writeBody(
                        change,
                        DifferenceTree.toRows(
                                StatusWording.differences(change.address(), replace.differences()), replace.after()));
            }
            case Change.Delete delete -> {
                writeHeader(change, "will be " + style.red("destroyed"), delete.reason());
                writeBody(change, DiffRows.ofValue("-", delete.before()));
            }
            case Change.Forget forget -> {
                writeHeader(change, "will be removed from the state, but will not be destroyed", forget.reason());
                out.append('\n');
            }
        }
    }

    /** Writes a change that was made outside of skep. */
    void writeDrift(Change change) {
        switch (change) {
            case Change.NoOp _ -> {}
            case Change.Create create -> {
                writeHeader(change, "has been created", "");
                writeBody(change, DiffRows.ofValue("+", create.after()));
            }
            case Change.Update update -> {
                writeHeader(change, "has changed", "");
                writeBody(
                        change,
                        DifferenceTree.toRows(
                                StatusWording.differences(change.address(), update.differences()), update.after()));
            }
            case Change.Replace replace -> {
                writeHeader(change, "has changed", "");
                writeBody(
                        change,
                        DifferenceTree.toRows(
                                StatusWording.differences(change.address(), replace.differences()), replace.after()));
            }
            case Change.Delete delete -> {
                writeHeader(change, "has been deleted", delete.reason());
                writeBody(change, DiffRows.ofValue("-", delete.before()));
            }
            case Change.Forget forget -> {
                writeHeader(change, "no longer exists", forget.reason());
                out.append('\n');
            }
        }
    }

    private static String replaceReason(Change.Replace replace) {
        return switch (replace.cause()) {
            case DIFFERENCES, NEEDS -> "";
            case REQUESTED, TRIGGERED -> JsonFragments.reason(replace);
        };
    }

    /** Writes the previous address of a moved resource, or the ID of an imported one. */
    private void writeOrigin(Change change) {
        Address previousAddress = metadata.moves().get(change.address());
        if (previousAddress != null) {
            out.append("  # (moved from ")
                    .append(ControlCharacters.escapeName(previousAddress))
                    .append(")\n");
        }
        String importId = metadata.imports().get(change.address());
        if (importId != null) {
            out.append("  # (imported from \"")
                    .append(ControlCharacters.escapeName(importId))
                    .append("\")\n");
        }
    }

    /** Writes a resource that is only moved or imported. */
    private void writeMoveOrImport(Change change) {
        Address previousAddress = metadata.moves().get(change.address());
        if (previousAddress != null) {
            out.append(style.bold("  # " + ControlCharacters.escapeName(previousAddress)))
                    .append(" has moved to ")
                    .append(style.bold(ControlCharacters.escapeName(change.address())));
            out.append("\n\n");
        } else {
            writeHeader(change, "will be imported", "");
            writeOrigin(change);
            out.append('\n');
        }
    }

    private void writeHeader(Change change, String action, String reason) {
        out.append(style.bold("  # " + ControlCharacters.escapeName(change.address())))
                .append(' ')
                .append(action)
                .append('\n');
        if (!reason.isEmpty()) {
            out.append("  # (because ").append(ControlCharacters.escape(reason)).append(")\n");
        }
    }

    private void writeBody(Change change, List<DiffRow> rows) {
        Address address = change.address();
        String symbol = " ".repeat(3 - change.symbol().length()) + style.symbol(change.symbol());
        out.append(symbol)
                .append(' ')
                .append(address.kind())
                .append(" \"")
                .append(address.name())
                .append("\" {\n");
        new DiffRowRenderer(style, out).write(rows, ATTRIBUTE_COLUMN);
        out.append("    }\n\n");
    }
}
