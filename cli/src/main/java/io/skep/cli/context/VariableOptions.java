package io.skep.cli.context;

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
    private static final AtomicLong TURN = new AtomicLong();

    @Option(
            names = "--var",
            paramLabel = "NAME=VALUE",
            converter = Typed.class,
            description =
                    "Set a variable. A string is taken literally; other types use the topology's syntax. Repeatable.")
    private final List<InTurn> typed = new ArrayList<>();

    @Option(
            names = "--var-file",
            paramLabel = "FILE",
            converter = Filed.class,
            description = "Read variables from a file. Repeatable.")
    private final List<InTurn> filed = new ArrayList<>();

    /** Returns the inputs in command-line order. File paths are resolved against the given directory. */
    public List<VariableInput> given(Path folder) {
        return Stream.concat(typed.stream(), filed.stream())
                .sorted((one, other) -> Long.compare(one.turn(), other.turn()))
                .map(InTurn::given)
                .map(each -> each instanceof VariableInput.InFile(Path file) ? new VariableInput.InFile(folder.resolve(file)) : each)
                .toList();
    }

    /**
     * Returns the options as arguments, for suggesting a command. Only the values of the variables in {@code
     * nonSensitive} are included.
     */
    public List<String> typedAgain(Set<String> open) {
        return Stream.concat(typed.stream(), filed.stream())
                .sorted(Comparator.comparingLong(InTurn::turn))
                .map(each -> switch (each.given()) {
                    case VariableInput.InFile(Path file) -> "-var-file=" + file;
                    case VariableInput.Typed(String name, String text) ->
                        "-var=" + name + "=" + (open.contains(name) ? text : "...");
                    case VariableInput.Valued(String name, Value _, SourceRange _) -> "-var=" + name + "=...";
                })
                .toList();
    }

    /**
     * An input with its position on the command line. The position is needed because picocli collects each option in a
     * separate list.
     */
    record InTurn(long turn, VariableInput given) {}

    static final class Typed implements ITypeConverter<InTurn> {
        @Override
        public InTurn convert(String text) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new TypeConversionException("expected a name and a value, such as -var name=value");
            }
            VariableInput given = new VariableInput.Typed(text.substring(0, equals).strip(), text.substring(equals + 1));
            return new InTurn(TURN.getAndIncrement(), given);
        }
    }

    static final class Filed implements ITypeConverter<InTurn> {
        @Override
        public InTurn convert(String path) {
            return new InTurn(TURN.getAndIncrement(), new VariableInput.InFile(Path.of(path)));
        }
    }
}
