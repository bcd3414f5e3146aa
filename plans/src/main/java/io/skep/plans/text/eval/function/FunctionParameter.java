package io.skep.plans.text.eval.function;

/** A parameter of a function. */
record FunctionParameter(String name, ParameterType kind) {}
