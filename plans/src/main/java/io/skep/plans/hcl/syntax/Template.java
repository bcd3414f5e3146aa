package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/**
 * A quoted string, heredoc or bare template that contains interpolations or directives. Its value is the concatenation
 * of its parts.
 */
public record Template(List<TemplatePart> parts, SourceRange range) implements Expression {
    public Template {
        parts = List.copyOf(parts);
    }
}
