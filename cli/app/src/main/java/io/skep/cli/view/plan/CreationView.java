package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.brief.Creation;
import io.skep.cli.view.diff.CompactRows;
import io.skep.cli.view.diff.DiffRowRenderer;

/** Renders what the short view says about a creation: a comment that names it, and its values in few lines. */
record CreationView(AnsiStyle style, TextWidth width) {

    /** Returns the lines, each ending with a newline. */
    String render(Creation creation) {
        StringBuilder out = new StringBuilder(heading(creation));
        creation.notes().forEach(note -> out.append(ChangeView.noteLines(ControlCharacters.escapeName(note), width)));
        DiffRowRenderer renderer = new DiffRowRenderer(style, out);
        int room = width.columns() - ChangeView.ATTRIBUTE_COLUMN - "+ ".length();
        renderer.write(CompactRows.of(creation.values(), room), ChangeView.ATTRIBUTE_COLUMN);
        renderer.write(CompactRows.byHost(creation.valuesByHost(), room), ChangeView.ATTRIBUTE_COLUMN);
        return out.toString();
    }

    private String heading(Creation creation) {
        if (creation.addresses().size() == 1) {
            return style.bold("  # " + ChangeView.nameOf(creation.addresses().getFirst())) + " will be created\n";
        }
        String subject = creation.addresses().size() + " " + creation.plural();
        return ChangeView.groupHeading(subject, "will be created", creation.addresses(), style, width);
    }
}
