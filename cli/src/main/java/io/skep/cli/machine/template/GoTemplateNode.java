package io.skep.cli.machine.template;

import java.util.List;
import java.util.Optional;

/** A piece of a parsed template. */
sealed interface GoTemplateNode {

    /** Shown as it stands. */
    record Text(String text) implements GoTemplateNode {}

    /** Shows what a pipeline gives, or only keeps it where it declares a variable. */
    record Show(Pipeline pipeline) implements GoTemplateNode {}

    /** {@code if} and {@code with}, which makes what was asked about the dot. */
    record Branch(boolean moves, Pipeline pipeline, List<GoTemplateNode> then, List<GoTemplateNode> otherwise) implements GoTemplateNode {}

    /** {@code range}: the body for each element, {@code otherwise} where there is none. */
    record Loop(Pipeline pipeline, List<GoTemplateNode> body, List<GoTemplateNode> otherwise) implements GoTemplateNode {}

    /**
     * Commands, each given the result of the one before as its last argument.
     *
     * @param variables declared or, with {@code range}, given the index and the element; without the dollar sign
     */
    record Pipeline(List<String> variables, List<Command> commands) {}

    /** An operand alone, or a function and its arguments. */
    record Command(List<Operand> words) {}

    /** What stands for a value. */
    sealed interface Operand {
        /** A text, number, truth or nothing. */
        record Literal(Optional<Object> value) implements Operand {}

        /** Fields of the dot; none means the dot itself. */
        record Field(List<String> names) implements Operand {}

        /** A variable, and fields of it. */
        record Variable(String name, List<String> names) implements Operand {}

        /** The name of a function. */
        record Function(String name) implements Operand {}

        /** A pipeline in parentheses, and fields of its result. */
        record Nested(Pipeline pipeline, List<String> names) implements Operand {}
    }
}
