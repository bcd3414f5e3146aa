package io.skep.plans.text.eval.function;

/** The type of a function parameter. Arguments are converted to it before the call. */
enum ParameterType {
    TEXT("a string"),
    NUMBER("a number"),
    INTEGER("a whole number"),
    LIST("a list or set"),
    MAP("an object"),
    /** Any value except null. */
    ANY("a value"),
    /** Any value, including null. */
    NULLABLE("a value");

    private final String description;

    ParameterType(String description) {
        this.description = description;
    }

    String description() {
        return description;
    }
}
