package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceFile;

/**
 * A parsed file: its source text and its top-level body. If the file has errors, the body contains the parts that could
 * be parsed.
 */
public record Document(SourceFile source, Body body) {}
