package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A built-in function: its name, parameters and implementation. Defined fluently, as in {@code
 * Function.named("join").param(TEXT, "separator").varargs(LIST, "lists").implementedBy(...)}.
 */
public final class Function {

    /** Computes a function's result from its converted arguments, or throws {@link OperandException}. */
    @FunctionalInterface
    interface Body {
        Value result(FunctionArguments arguments);
    }

    private final String name;
    private final List<FunctionParameter> parameters = new ArrayList<>();
    private int requiredCount;
    private int firstUnknownAllowed = Integer.MAX_VALUE;
    private @Nullable FunctionParameter variadicParameter;
    private Predicate<List<Value>> inspectsElements = _ -> true;
    private Body body = _ -> Value.NOTHING;
    private BiFunction<List<Value>, Value, Value> finish = (_, result) -> result;

    private Function(String name) {
        this.name = name;
    }

    static Function named(String name) {
        return new Function(name);
    }

    /**
     * Creates a function that checks the types of its arguments itself. If {@code variadic} is true, the last parameter
     * can be repeated.
     */
    public static Function external(
            String name,
            List<String> parameters,
            boolean variadic,
            java.util.function.Function<List<Value>, Value> body) {
        Function function = named(name).implementedBy(arguments -> body.apply(arguments.values()));
        parameters
                .subList(0, parameters.size() - (variadic ? 1 : 0))
                .forEach(parameter -> function.param(ParameterType.NULLABLE, parameter));
        return variadic ? function.varargs(ParameterType.NULLABLE, parameters.getLast()) : function;
    }

    Function param(ParameterType type, String parameterName) {
        parameters.add(new FunctionParameter(parameterName, type));
        requiredCount = parameters.size();
        return this;
    }

    Function optionalParam(ParameterType type, String parameterName) {
        parameters.add(new FunctionParameter(parameterName, type));
        return this;
    }

    Function varargs(ParameterType type, String parameterName) {
        variadicParameter = new FunctionParameter(parameterName, type);
        return this;
    }

    /**
     * Marks the function as structural: it only counts, selects or rearranges the elements of its arguments and never
     * reads their values, so the elements may be unknown or sensitive.
     */
    Function structural() {
        inspectsElements = _ -> false;
        return this;
    }

    /** Marks the function as {@link #structural}, except in calls whose arguments match the predicate. */
    Function structuralUnless(Predicate<List<Value>> condition) {
        inspectsElements = condition;
        return this;
    }

    /**
     * Marks the function as one that handles unknown values itself. The elements of any argument
     * may be unknown. From {@code position} on, an argument may also be unknown as a whole. A call
     * that contains a secret is not treated as {@link #structural}.
     */
    Function allowsUnknownFrom(int position) {
        firstUnknownAllowed = position;
        return structuralUnless(values -> values.stream().anyMatch(OpaqueValues::containsSecret));
    }

    /**
     * Marks the function as one whose arguments must be known, but may have unknown elements. Its
     * implementation returns {@link OpaqueValues#UNKNOWN} for any result that depends on such an
     * element.
     */
    Function allowsUnknownElements() {
        return allowsUnknownFrom(Integer.MAX_VALUE);
    }

    /**
     * Returns the leading arguments that must be known before the function can be called. Whether
     * their elements must be known too is decided by {@link #looksDeep}.
     */
    public List<Value> inspected(List<Value> arguments) {
        return arguments.subList(0, Math.min(firstUnknownAllowed, arguments.size()));
    }

    /** Returns whether a value is unknown, but its type is known and is not a list or set. */
    static boolean isUnknownSingle(Value value) {
        return value instanceof Value.Later later
                && later.outline().hasType()
                && !(later.outline().example() instanceof Value.Items);
    }

    Function implementedBy(Body implementation) {
        body = implementation;
        return this;
    }

    /**
     * Returns a copy that post-processes its result.
     *
     * @param step receives the unconverted arguments and the result, and returns the new result
     */
    Function followedBy(BiFunction<List<Value>, Value, Value> step) {
        Function copy = named(name).implementedBy(body);
        copy.parameters.addAll(parameters);
        copy.requiredCount = requiredCount;
        copy.firstUnknownAllowed = firstUnknownAllowed;
        copy.variadicParameter = variadicParameter;
        copy.inspectsElements = inspectsElements;
        copy.finish = (arguments, result) -> step.apply(arguments, finish.apply(arguments, result));
        return copy;
    }

    public String name() {
        return name;
    }

    /**
     * Returns the signature, such as {@code join(separator, lists...)}. Optional parameters are in
     * brackets.
     */
    public String signature() {
        List<String> names = new ArrayList<>();
        for (FunctionParameter parameter : parameters) {
            names.add(names.size() < requiredCount ? parameter.name() : "[" + parameter.name() + "]");
        }
        if (variadicParameter != null) {
            names.add(variadicParameter.name() + "...");
        }
        return name + "(" + String.join(", ", names) + ")";
    }

    /** Returns whether the function inspects the elements of these arguments, and not only the arguments themselves. */
    public boolean looksDeep(List<Value> arguments) {
        return inspectsElements.test(arguments);
    }

    /** Returns whether the argument or any element of it is unknown or sensitive. */
    static boolean containsOpaque(Value argument) {
        return OpaqueValues.containsUnknown(argument) || OpaqueValues.containsSecret(argument);
    }

    /**
     * Calls the function. The values that it inspects must be known and must not be wrapped in a secret.
     *
     * @throws OperandException if the call fails, with the index of the invalid argument if there is one
     */
    public Value call(List<Value> arguments) {
        checkArgumentCount(arguments.size());
        List<Value> converted = new ArrayList<>();
        for (int index = 0; index < arguments.size(); index++) {
            Value argument = arguments.get(index);
            converted.add(
                    OpaqueValues.isUnknown(argument)
                            ? argument
                            : FunctionArguments.convert(parameterAt(index), argument, index));
        }
        return finish.apply(arguments, body.result(new FunctionArguments(name, converted)));
    }

    /** Returns whether the function accepts null as the argument at an index. */
    public boolean acceptsNull(int index) {
        return (index < parameters.size() || variadicParameter != null)
                && parameterAt(index).type() == ParameterType.NULLABLE;
    }

    private FunctionParameter parameterAt(int index) {
        if (index < parameters.size()) {
            return parameters.get(index);
        }
        return Objects.requireNonNull(variadicParameter, "the argument count was already checked");
    }

    private void checkArgumentCount(int actualCount) {
        if (actualCount < requiredCount) {
            throw OperandException.of(
                    "Not enough function arguments",
                    "The function \"" + name + "\" requires "
                            + (variadicParameter == null && requiredCount == parameters.size() ? "" : "at least ")
                            + Wording.count(requiredCount, "argument") + ", but the call has " + actualCount
                            + ". The first missing argument is \""
                            + parameters.get(actualCount).name() + "\".");
        }
        if (variadicParameter == null && actualCount > parameters.size()) {
            throw OperandException.forOperand(
                    parameters.size(),
                    "Too many function arguments",
                    "The function \"" + name + "\" takes " + (requiredCount == parameters.size() ? "" : "at most ")
                            + Wording.count(parameters.size(), "argument") + ", but the call has " + actualCount + ".");
        }
    }

    /** The name and type of a function parameter. */
    record FunctionParameter(String name, ParameterType type) {}
}
