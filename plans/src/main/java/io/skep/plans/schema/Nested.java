package io.skep.plans.schema;

/**
 * Describes a nested block. Its value is an object stored under its name. A {@code repeated} block yields a list of
 * objects, and a labeled block yields an object whose only key is the label.
 *
 * @param labelled the labels that the block accepts, as in {@code driver "lab"}
 * @param schema the schema of the block if it takes no label
 */
public record Nested(String name, boolean required, boolean repeated, Labels labelled, Schema schema) {}
