package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.creation.Creation;
import io.skep.cli.view.diff.CompactRows;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.plan.summary.AddressList;
import java.util.List;

/** Renders what the short view says about a creation: a comment that names it, and its values in few lines. */
record CreationView(AnsiStyle style, TextWidth width) {

    /** Returns the text, which ends with an empty line. */
    String render(Creation creation) {
        StringBuilder out = new StringBuilder(heading(creation));
        creation.notes().forEach(note -> out.append(ChangeView.noteLines(ControlCharacters.escapeName(note), width)));
        DiffRowRenderer renderer = new DiffRowRenderer(style, out);
        int room = width.columns() - ChangeView.ATTRIBUTE_COLUMN - "+ ".length();
        renderer.write(CompactRows.of(creation.values(), room), ChangeView.ATTRIBUTE_COLUMN);
        renderer.write(CompactRows.byHost(creation.valuesByHost(), room), ChangeView.ATTRIBUTE_COLUMN);
        return out.append('\n').toString();
    }

    private String heading(Creation creation) {
        List<String> addresses = AddressList.lines(creation.addresses());
        if (creation.addresses().size() == 1) {
            return style.bold("  # " + addresses.getFirst()) + " will be created\n";
        }
        return style.bold("  # " + creation.addresses().size() + " " + creation.plural()) + " will be created:\n"
                + ChangeView.addressLines(addresses, style, width);
    }
}
