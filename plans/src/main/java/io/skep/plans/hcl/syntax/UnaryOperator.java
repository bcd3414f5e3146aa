package io.skep.plans.hcl.syntax;

/** The unary operators. They have higher precedence than every {@link BinaryOperator}. */
public enum UnaryOperator {
    NEGATE("-"),
    NOT("!");

    private final String symbol;

    UnaryOperator(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }
}
