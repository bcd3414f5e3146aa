package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.view.diff.DiffRowRenderer;
import io.skep.cli.view.diff.DiffRows;
import io.skep.cli.view.diff.OutputView;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Kinds;
import java.util.stream.Collectors;

/**
 * Renders the state as text. Secrets are hidden, and deferred values appear as the values they resolved to.
 */
public final class StateView {
    private StateView() {}

    /** Renders all resources but provider configurations in address order, followed by the outputs. */
    public static String render(State state, AnsiStyle style) {
        String resources = state.resources().values().stream()
                .filter(resource -> !resource.address().is(Kinds.PROVIDER))
                .map(resource -> render(resource, style))
                .collect(Collectors.joining("\n"));
        String outputs = state.outputs().isEmpty() ? "" : "\nOutputs:\n\n" + OutputView.renderAll(state.outputs());
        return resources.isEmpty() && outputs.isEmpty() ? "The state is empty.\n" : resources + outputs;
    }

    /** Renders one resource: its configured attributes, followed by its outputs. A provider's object has only attributes. */
    public static String render(ResourceState resource, AnsiStyle style) {
        StringBuilder out = new StringBuilder();
        String unfinished = ProviderValues.isTainted(resource)
                ? " (tainted)"
                : resource.isPending() ? " (has an unfinished change)" : "";
        out.append(style.bold("# " + ControlCharacters.escapeName(resource.address()) + unfinished))
                .append('\n');
        out.append(BlockName.of(resource.address()).header()).append(" {\n");
        boolean isObject = ProviderValues.isObject(resource.address());
        new DiffRowRenderer(style, out)
                .write(DiffRows.ofValue("", isObject ? ProviderValues.attributes(resource) : resource.spec()), 3);
        if (!isObject && !resource.outputs().entries().isEmpty()) {
            out.append("\n    # outputs\n");
            new DiffRowRenderer(style, out).write(DiffRows.ofValue("", resource.outputs()), 3);
        }
        return out.append("}\n").toString();
    }
}
