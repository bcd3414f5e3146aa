package io.skep.plans.text.eval.function;

/** The name and type of a function parameter. */
record FunctionParameter(String name, ParameterType type) {}
