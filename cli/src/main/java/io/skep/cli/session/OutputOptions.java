package io.skep.cli.session;

import io.skep.cli.view.plan.PlanDetail;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How a command that works for a while shows itself. */
public final class OutputOptions {
    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean json;

    @Option(names = "--no-color", description = "Disable colored output. NO_COLOR in the environment does the same.")
    private boolean noColour;

    @Option(names = "--compact-warnings", description = "Show only the summary and the location of each warning.")
    private boolean compactWarnings;

    @Option(
            names = "--input",
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Whether to prompt for input; false fails instead.")
    private boolean input;

    @Mixin
    private final ViewOptions view = new ViewOptions();

    PlanDetail view() {
        return view.view();
    }

    public boolean json() {
        return json;
    }

    boolean noColour() {
        return noColour;
    }

    boolean compactWarnings() {
        return compactWarnings;
    }

    public boolean mayAsk() {
        return input && !json;
    }
}
