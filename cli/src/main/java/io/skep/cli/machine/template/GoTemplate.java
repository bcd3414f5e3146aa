package io.skep.cli.machine.template;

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
 * other value is rendered with its {@code toString}. Parsing and rendering fail with {@link GoTemplateException}.
 */
public final class GoTemplate {
    private final List<GoTemplateNode> nodes;
    private final boolean exact;

    private GoTemplate(List<GoTemplateNode> nodes, boolean exact) {
        this.nodes = nodes;
        this.exact = exact;
    }

    /** Parses a template that renders a missing field as {@code <no value>}, as Go does for a map. */
    public static GoTemplate ofDocument(String text) {
        return new GoTemplate(new GoTemplateParser(text).nodes(), false);
    }

    /** Parses a template that treats a missing field as an error, as Go does for a struct. */
    public static GoTemplate ofRecord(String text) {
        return new GoTemplate(new GoTemplateParser(text).nodes(), true);
    }

    /** Renders the template with the given value as dot. */
    public String text(@Nullable Object dot) {
        Map<String, @Nullable Object> variables = new HashMap<>();
        variables.put("$", dot);
        StringBuilder text = new StringBuilder();
        show(nodes, dot, variables, text);
        return text.toString();
    }

    private void show(
            List<GoTemplateNode> body, @Nullable Object dot, Map<String, @Nullable Object> variables, StringBuilder text) {
        for (GoTemplateNode node : body) {
            switch (node) {
                case GoTemplateNode.Text(var plain) -> text.append(plain);
                case GoTemplateNode.Show(var pipeline) -> {
                    Object value = value(pipeline, dot, variables);
                    if (pipeline.variables().isEmpty()) {
                        text.append(GoValueFormat.of(value));
                    }
                }
                case GoTemplateNode.Branch branch -> {
                    Object value = value(branch.pipeline(), dot, variables);
                    boolean holds = GoTemplateFunctions.truth(value);
                    show(
                            holds ? branch.then() : branch.otherwise(),
                            holds && branch.moves() ? value : dot,
                            new HashMap<>(variables),
                            text);
                }
                case GoTemplateNode.Loop loop -> loop(loop, dot, variables, text);
            }
        }
    }

    private void loop(
            GoTemplateNode.Loop loop, @Nullable Object dot, Map<String, @Nullable Object> variables, StringBuilder text) {
        Map<Object, @Nullable Object> elements = elements(value(loop.pipeline(), dot, variables));
        if (elements.isEmpty()) {
            show(loop.otherwise(), dot, variables, text);
        }
        List<String> names = loop.pipeline().variables();
        elements.forEach((index, element) -> {
            Map<String, @Nullable Object> inner = new HashMap<>(variables);
            if (!names.isEmpty()) {
                inner.put(names.getLast(), element);
            }
            if (names.size() > 1) {
                inner.put(names.getFirst(), index);
            }
            show(loop.body(), element, inner, text);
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
            default -> throw new GoTemplateException("template: range can't iterate over " + GoValueFormat.of(value));
        }
        return elements;
    }

    private @Nullable Object value(Pipeline pipeline, @Nullable Object dot, Map<String, @Nullable Object> variables) {
        Optional<Object> piped = Optional.empty();
        boolean first = true;
        for (Command command : pipeline.commands()) {
            piped = Optional.ofNullable(value(command, first ? List.of() : List.of(piped), dot, variables));
            first = false;
        }
        Object value = piped.orElse(null);
        if (pipeline.variables().size() == 1) {
            variables.put(pipeline.variables().getFirst(), value);
        }
        return value;
    }

    private @Nullable Object value(
            Command command,
            List<Optional<Object>> piped,
            @Nullable Object dot,
            Map<String, @Nullable Object> variables) {
        Operand first = command.words().getFirst();
        if (first instanceof Operand.Function(String name)) {
            List<@Nullable Object> arguments = new ArrayList<>();
            command.words().stream().skip(1).forEach(each -> arguments.add(value(each, dot, variables)));
            piped.forEach(each -> arguments.add(each.orElse(null)));
            return GoTemplateFunctions.call(name, arguments);
        }
        if (command.words().size() > 1 || !piped.isEmpty()) {
            throw new GoTemplateException("template: :1: can't give argument to non-function");
        }
        return value(first, dot, variables);
    }

    private @Nullable Object value(Operand operand, @Nullable Object dot, Map<String, @Nullable Object> variables) {
        return switch (operand) {
            case Operand.Literal(var value) -> value.orElse(null);
            case Operand.Field(var names) -> fields(dot, names);
            case Operand.Variable(var name, var names) -> {
                if (!variables.containsKey(name)) {
                    throw new GoTemplateException("template: :1: undefined variable \"" + name + "\"");
                }
                yield fields(variables.get(name), names);
            }
            case Operand.Function(var name) -> GoTemplateFunctions.call(name, List.of());
            case Operand.Nested(var pipeline, var names) -> fields(value(pipeline, dot, variables), names);
        };
    }

    private @Nullable Object fields(@Nullable Object value, List<String> names) {
        Object inner = value;
        for (String name : names) {
            if (inner == null) {
                throw new GoTemplateException("template: :1: nil pointer evaluating interface {}." + name);
            }
            if (!(inner instanceof Map<?, ?> map) || (exact && !map.containsKey(name))) {
                throw new GoTemplateException("template: :1: executing \"\" at <." + String.join(".", names)
                        + ">: can't evaluate field " + name);
            }
            inner = map.get(name);
        }
        return inner;
    }
}
