package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
    private int required;
    private @Nullable FunctionParameter rest;
    private Predicate<List<Value>> deep = _ -> true;
    private Body body = _ -> Value.NOTHING;

    private Function(String name) {
        this.name = name;
    }

    static Function named(String name) {
        return new Function(name);
    }

    Function takes(ParameterType kind, String parameter) {
        parameters.add(new FunctionParameter(parameter, kind));
        required = parameters.size();
        return this;
    }

    Function mayTake(ParameterType kind, String parameter) {
        parameters.add(new FunctionParameter(parameter, kind));
        return this;
    }

    Function rest(ParameterType kind, String parameter) {
        rest = new FunctionParameter(parameter, kind);
        return this;
    }

    /** Marks the function as passing collection elements through unchanged, so they may be unknown or sensitive. */
    Function structural() {
        deep = _ -> false;
        return this;
    }

    /** Marks the function as {@link #structural}, except for arguments that match the predicate. */
    Function structuralUnless(Predicate<List<Value>> looksInside) {
        deep = looksInside;
        return this;
    }

    Function gives(Body what) {
        body = what;
        return this;
    }

    public String name() {
        return name;
    }

    /** Returns whether the function inspects the elements of these arguments, and not only the arguments themselves. */
    public boolean looksDeep(List<Value> arguments) {
        return deep.test(arguments);
    }

    /** Returns whether the argument or any element of it is unknown or sensitive. */
    static boolean opaqueInside(Value argument) {
        return OpaqueValues.hasLater(argument) || OpaqueValues.hasSecret(argument);
    }

    /**
     * Calls the function. Every value that it inspects must be known and unwrapped.
     *
     * @throws OperandException if the call fails, with the index of the invalid argument if there is one
     */
    public Value call(List<Value> arguments) {
        count(arguments.size());
        List<Value> converted = new ArrayList<>();
        for (int index = 0; index < arguments.size(); index++) {
            converted.add(FunctionArguments.converted(parameter(index), arguments.get(index), index));
        }
        return body.result(new FunctionArguments(name, converted));
    }

    private FunctionParameter parameter(int index) {
        if (index < parameters.size()) {
            return parameters.get(index);
        }
        return Objects.requireNonNull(rest, "the argument count was already checked");
    }

    private void count(int given) {
        if (given < required) {
            throw OperandException.of(
                    "Not enough function arguments",
                    "The function \"" + name + "\" requires " + (rest == null && required == parameters.size() ? "" : "at least ") + are(required) + ", but the call has " + given + ". The first missing argument is \"" + parameters.get(given).name() + "\".");
        }
        if (rest == null && given > parameters.size()) {
            throw OperandException.at(
                    parameters.size(),
                    "Too many function arguments",
                    "The function \"" + name + "\" takes " + (required == parameters.size() ? "" : "at most ") + are(parameters.size()) + ", but the call has " + given + ".");
        }
    }

    private static String are(int count) {
        return count == 1 ? "1 argument" : count + " arguments";
    }
}
