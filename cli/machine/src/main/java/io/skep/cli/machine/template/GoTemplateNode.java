package io.skep.cli.machine.template;

import java.util.List;
import java.util.Optional;

/** A node in the syntax tree of a template. */
sealed interface GoTemplateNode {

    /** Literal text, which is rendered unchanged. */
    record Text(String text) implements GoTemplateNode {}

    /** Renders the result of a pipeline, or only assigns it if the pipeline declares a variable. */
    record Output(Pipeline pipeline) implements GoTemplateNode {}

    /**
     * An {@code if} or {@code with} action.
     *
     * @param setsDot true for {@code with}, which sets dot to the pipeline's result
     */
    record Branch(boolean setsDot, Pipeline pipeline, List<GoTemplateNode> then, List<GoTemplateNode> otherwise)
            implements GoTemplateNode {}

    /** A {@code range} action. Renders the body for each element, or {@code otherwise} if there are no elements. */
    record Loop(Pipeline pipeline, List<GoTemplateNode> body, List<GoTemplateNode> otherwise)
            implements GoTemplateNode {}

    /**
     * A sequence of commands, each of which receives the previous result as its last argument.
     *
     * @param variables the declared variables, including the dollar sign; {@code range} assigns the index and the
     *     element to them
     */
    record Pipeline(List<String> variables, List<Command> commands) {}

    /** A single operand, or a function with its arguments. */
    record Command(List<Operand> operands) {}

    /** An expression that evaluates to a value. */
    sealed interface Operand {
        /** A string, number, boolean or nil constant. */
        record Literal(Optional<Object> value) implements Operand {}

        /**
         * A chain of fields of the current value, which Go calls dot. An empty chain means the current value itself.
         */
        record Field(List<String> fieldNames) implements Operand {}

        /** A variable, followed by an optional chain of fields. */
        record Variable(String name, List<String> fieldNames) implements Operand {}

        /** The name of a function. */
        record Function(String name) implements Operand {}

        /** A pipeline in parentheses, followed by an optional chain of fields. */
        record Nested(Pipeline pipeline, List<String> fieldNames) implements Operand {}
    }
}
