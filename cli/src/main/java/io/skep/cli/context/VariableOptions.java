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

/** Values for variables, in the order in which they were typed: a later one wins. */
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

    /** What was typed; files are found from the given folder. */
    public List<VariableInput> given(Path folder) {
        return Stream.concat(typed.stream(), filed.stream())
                .sorted((one, other) -> Long.compare(one.turn(), other.turn()))
                .map(InTurn::given)
                .map(each -> each instanceof VariableInput.InFile(Path file) ? new VariableInput.InFile(folder.resolve(file)) : each)
                .toList();
    }

    /** What was typed, to be typed again; only the values of {@code open} variables are told. */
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

    /** A value and when it was met: picocli keeps options of two names in two lists. */
    record InTurn(long turn, VariableInput given) {}

    static final class Typed implements ITypeConverter<InTurn> {
        @Override
        public InTurn convert(String text) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new TypeConversionException("it has no value; type it like this: -var name=value");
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
