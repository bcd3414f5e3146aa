/**
 * Parses YAML and JSON into the same syntax tree as HCL, with a source range on every node, and converts mappings to
 * blocks according to a schema. {@link io.skep.plans.hcl.data.DocumentReader} is the entry point for files in all three
 * syntaxes.
 */
@NullMarked
package io.skep.plans.hcl.data;

import org.jspecify.annotations.NullMarked;
