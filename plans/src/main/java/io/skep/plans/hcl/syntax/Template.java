package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/** A quoted string, heredoc or bare template with interpolations or directives; its value is the parts' texts joined. */
public record Template(List<TemplatePart> parts, SourceRange range) implements Expression {
    public Template {
        parts = List.copyOf(parts);
    }
}
