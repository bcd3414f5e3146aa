/**
 * The syntax tree shared by HCL, YAML and JSON: bodies, attributes, blocks and expressions, each with its exact source
 * range. The tree is independent of values, scopes and schemas. All types are immutable.
 */
@NullMarked
package io.skep.plans.hcl.syntax;

import org.jspecify.annotations.NullMarked;
