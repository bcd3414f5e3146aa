package io.skep.cli.session;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The {@code -var} and {@code -var-file} options. They apply in command-line order, so a later value overrides an
 * earlier one.
 */
public final class VariableOptions {
    private static final AtomicLong SEQUENCE = new AtomicLong();

    @Option(
            names = "--var",
            paramLabel = "NAME=VALUE",
            converter = VarConverter.class,
            description =
                    "Set a variable. A string is taken literally; other types use the topology's syntax. Repeatable.")
    private final List<OrderedInput> vars = new ArrayList<>();

    @Option(
            names = "--var-file",
            paramLabel = "FILE",
            converter = VarFileConverter.class,
            description = "Read variables from a file. Repeatable.")
    private final List<OrderedInput> varFiles = new ArrayList<>();

    /** Returns the inputs in command-line order. File paths are resolved against the given directory. */
    public List<VariableInput> inputs(Path directory) {
        return Stream.concat(vars.stream(), varFiles.stream())
                .sorted((left, right) -> Long.compare(left.sequence(), right.sequence()))
                .map(OrderedInput::input)
                .map(input -> input instanceof VariableInput.VarFile(Path file)
                        ? new VariableInput.VarFile(directory.resolve(file))
                        : input)
                .toList();
    }

    /**
     * Returns the options as arguments, for suggesting a command. Only the values of the variables in {@code
     * nonSensitive} are included.
     */
    public List<String> toArguments(Set<String> nonSensitive) {
        return Stream.concat(vars.stream(), varFiles.stream())
                .sorted(Comparator.comparingLong(OrderedInput::sequence))
                .map(ordered -> switch (ordered.input()) {
                    case VariableInput.VarFile(Path file) -> "-var-file=" + file;
                    case VariableInput.Flag(String name, String text) ->
                        "-var=" + name + "=" + (nonSensitive.contains(name) ? text : "...");
                    case VariableInput.Computed(String name, Value _, SourceRange _) -> "-var=" + name + "=...";
                })
                .toList();
    }

    /**
     * An input with its position on the command line. The position is needed because picocli collects each option in a
     * separate list.
     */
    record OrderedInput(long sequence, VariableInput input) {}

    static final class VarConverter implements ITypeConverter<OrderedInput> {
        @Override
        public OrderedInput convert(String text) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new TypeConversionException("expected a name and a value, such as -var name=value");
            }
            VariableInput input =
                    new VariableInput.Flag(text.substring(0, equals).strip(), text.substring(equals + 1));
            return new OrderedInput(SEQUENCE.getAndIncrement(), input);
        }
    }

    static final class VarFileConverter implements ITypeConverter<OrderedInput> {
        @Override
        public OrderedInput convert(String path) {
            return new OrderedInput(SEQUENCE.getAndIncrement(), new VariableInput.VarFile(Path.of(path)));
        }
    }
}
