package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.diff.DiffRows;
import io.skep.cli.view.diff.OutputView;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import java.util.stream.Collectors;

/** What the state records, for people. Secrets are not in it, and later values are what they became. */
public final class StateView {
    private StateView() {}

    /** Everything, in the order of addresses. */
    public static String of(State state, AnsiStyle paint) {
        String resources =
                state.resources().values().stream().map(each -> of(each, paint)).collect(Collectors.joining("\n"));
        String outputs = state.outputs().isEmpty() ? "" : "\nOutputs:\n\n" + OutputView.all(state.outputs());
        return resources.isEmpty() && outputs.isEmpty() ? "Nothing is there.\n" : resources + outputs;
    }

    /** One resource: what was asked for, then what was learned. */
    public static String of(ResourceState recorded, AnsiStyle paint) {
        StringBuilder out = new StringBuilder();
        String unfinished = recorded.pending() ? " (a change was begun and not finished)" : "";
        out.append(paint.bold("# " + ControlCharacters.escapeName(recorded.address()) + unfinished))
                .append('\n');
        out.append(recorded.address().kind())
                .append(" \"")
                .append(recorded.address().name())
                .append("\" {\n");
        new DiffRowRenderer(paint, out).write(DiffRows.whole("", recorded.spec()), 3);
        if (!recorded.outputs().entries().isEmpty()) {
            out.append("\n    # outputs\n");
            new DiffRowRenderer(paint, out).write(DiffRows.whole("", recorded.outputs()), 3);
        }
        return out.append("}\n").toString();
    }
}
