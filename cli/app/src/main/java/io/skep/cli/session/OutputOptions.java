package io.skep.cli.session;

import io.skep.cli.view.plan.summary.PlanDetail;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that control the output and prompts of a long-running command. */
public final class OutputOptions {
    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean json;

    @Option(names = "--no-color", description = "Disable colored output. NO_COLOR in the environment does the same.")
    private boolean noColor;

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

    @Option(
            names = "--progress",
            paramLabel = "auto|plain",
            converter = ProgressModeConverter.class,
            description = "With plain, print a line for each step on a terminal too.")
    private String progress = "auto";

    @Mixin
    private final ViewOptions view = new ViewOptions();

    static final class ProgressModeConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            return switch (value) {
                case "auto", "plain" -> value;
                default -> throw new TypeConversionException("expected auto or plain, but found \"" + value + "\"");
            };
        }
    }

    boolean plainProgress() {
        return progress.equals("plain");
    }

    public PlanDetail planDetail() {
        return view.planDetail();
    }

    public boolean json() {
        return json;
    }

    boolean noColor() {
        return noColor;
    }

    boolean compactWarnings() {
        return compactWarnings;
    }

    public boolean canPrompt() {
        return input && !json;
    }
}
