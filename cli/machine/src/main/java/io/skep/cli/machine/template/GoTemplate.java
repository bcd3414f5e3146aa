package io.skep.cli.machine.template;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.template.GoTemplateNode.Command;
import io.skep.cli.machine.template.GoTemplateNode.Operand;
import io.skep.cli.machine.template.GoTemplateNode.Pipeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A parsed template in Go's text/template language. Values are maps, lists, strings, numbers, booleans and null; any
 * other value is rendered with its {@code toString}. Parsing and rendering fail with {@link MachineError}.
 */
public final class GoTemplate {
    private final List<GoTemplateNode> nodes;
    private final boolean strict;

    private GoTemplate(List<GoTemplateNode> nodes, boolean strict) {
        this.nodes = nodes;
        this.strict = strict;
    }

    /** Parses a template that renders a missing field as {@code <no value>}, as Go does for a map. */
    public static GoTemplate parseLenient(String text) {
        return new GoTemplate(new GoTemplateParser(text).parse(), false);
    }

    /** Parses a template that treats a missing field as an error, as Go does for a struct. */
    public static GoTemplate parseStrict(String text) {
        return new GoTemplate(new GoTemplateParser(text).parse(), true);
    }

    /**
     * Renders the template.
     *
     * @param dot the data that the template refers to as {@code .}, which Go calls dot
     */
    public String render(@Nullable Object dot) {
        Map<String, @Nullable Object> variables = new HashMap<>();
        variables.put("$", dot);
        StringBuilder out = new StringBuilder();
        renderNodes(nodes, dot, variables, out);
        return out.toString();
    }

    private void renderNodes(
            List<GoTemplateNode> body,
            @Nullable Object dot,
            Map<String, @Nullable Object> variables,
            StringBuilder out) {
        for (GoTemplateNode node : body) {
            switch (node) {
                case GoTemplateNode.Text(var literal) -> out.append(literal);
                case GoTemplateNode.Output(var pipeline) -> {
                    Object value = evaluatePipeline(pipeline, dot, variables);
                    if (pipeline.variables().isEmpty()) {
                        out.append(GoTemplateFunctions.formatValue(value));
                    }
                }
                case GoTemplateNode.Branch branch -> {
                    Object value = evaluatePipeline(branch.pipeline(), dot, variables);
                    boolean condition = GoTemplateFunctions.isTruthy(value);
                    renderNodes(
                            condition ? branch.then() : branch.otherwise(),
                            condition && branch.setsDot() ? value : dot,
                            new HashMap<>(variables),
                            out);
                }
                case GoTemplateNode.Loop loop -> renderLoop(loop, dot, variables, out);
            }
        }
    }

    private void renderLoop(
            GoTemplateNode.Loop loop,
            @Nullable Object dot,
            Map<String, @Nullable Object> variables,
            StringBuilder out) {
        Map<Object, @Nullable Object> elements = elements(evaluatePipeline(loop.pipeline(), dot, variables));
        if (elements.isEmpty()) {
            renderNodes(loop.otherwise(), dot, variables, out);
        }
        List<String> variableNames = loop.pipeline().variables();
        elements.forEach((index, element) -> {
            Map<String, @Nullable Object> scope = new HashMap<>(variables);
            if (!variableNames.isEmpty()) {
                scope.put(variableNames.getLast(), element);
            }
            if (variableNames.size() > 1) {
                scope.put(variableNames.getFirst(), index);
            }
            renderNodes(loop.body(), element, scope, out);
        });
    }

    private static Map<Object, @Nullable Object> elements(@Nullable Object value) {
        Map<Object, @Nullable Object> elements = new TreeMap<>();
        switch (value) {
            case null -> {}
            case Map<?, ?> map -> map.forEach((name, element) -> elements.put(String.valueOf(name), element));
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++) {
                    elements.put(i, list.get(i));
                }
            }
            default ->
                throw MachineError.failed(
                        "template: range can't iterate over " + GoTemplateFunctions.formatValue(value));
        }
        return elements;
    }

    private @Nullable Object evaluatePipeline(
            Pipeline pipeline, @Nullable Object dot, Map<String, @Nullable Object> variables) {
        Optional<Object> piped = Optional.empty();
        boolean first = true;
        for (Command command : pipeline.commands()) {
            piped = Optional.ofNullable(evaluateCommand(command, first ? List.of() : List.of(piped), dot, variables));
            first = false;
        }
        Object value = piped.orElse(null);
        if (pipeline.variables().size() == 1) {
            variables.put(pipeline.variables().getFirst(), value);
        }
        return value;
    }

    private @Nullable Object evaluateCommand(
            Command command,
            List<Optional<Object>> piped,
            @Nullable Object dot,
            Map<String, @Nullable Object> variables) {
        Operand first = command.operands().getFirst();
        if (first instanceof Operand.Function(String name)) {
            List<@Nullable Object> arguments = new ArrayList<>();
            command.operands().stream()
                    .skip(1)
                    .forEach(operand -> arguments.add(evaluateOperand(operand, dot, variables)));
            piped.forEach(pipedValue -> arguments.add(pipedValue.orElse(null)));
            return GoTemplateFunctions.call(name, arguments);
        }
        if (command.operands().size() > 1 || !piped.isEmpty()) {
            throw MachineError.failed("template: :1: can't give argument to non-function");
        }
        return evaluateOperand(first, dot, variables);
    }

    private @Nullable Object evaluateOperand(
            Operand operand, @Nullable Object dot, Map<String, @Nullable Object> variables) {
        return switch (operand) {
            case Operand.Literal(var value) -> value.orElse(null);
            case Operand.Field(var names) -> resolveFields(dot, names);
            case Operand.Variable(var name, var names) -> {
                if (!variables.containsKey(name)) {
                    throw MachineError.failed("template: :1: undefined variable \"" + name + "\"");
                }
                yield resolveFields(variables.get(name), names);
            }
            case Operand.Function(var name) -> GoTemplateFunctions.call(name, List.of());
            case Operand.Nested(var pipeline, var names) ->
                resolveFields(evaluatePipeline(pipeline, dot, variables), names);
        };
    }

    private @Nullable Object resolveFields(@Nullable Object value, List<String> names) {
        Object current = value;
        for (String name : names) {
            if (current == null) {
                throw MachineError.failed("template: :1: nil pointer evaluating interface {}." + name);
            }
            if (!(current instanceof Map<?, ?> map) || (strict && !map.containsKey(name))) {
                throw MachineError.failed("template: :1: executing \"\" at <." + String.join(".", names)
                        + ">: can't evaluate field " + name);
            }
            current = map.get(name);
        }
        return current;
    }
}
