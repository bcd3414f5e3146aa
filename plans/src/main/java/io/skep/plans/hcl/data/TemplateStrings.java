package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.Template;
import io.skep.plans.hcl.syntax.TemplateWrap;
import io.skep.plans.text.SourceRange;

/** Strings of YAML and JSON are templates: <code>"${var.x}"</code> refers, <code>"$${"</code> is itself. */
final class TemplateStrings {
    private TemplateStrings() {}

    /**
     * The expression for a string; a wrong template is reported and taken as text.
     *
     * @param range the string with its quotes
     */
    static Expression expression(SourceFragment fragment, SourceRange range, Diagnostics diagnostics) {
        String value = fragment.text();
        if (!value.contains("${") && !value.contains("%{")) {
            return new Literal.Text(value, range);
        }
        Expression template =
                HclSyntax.parseTemplate(fragment, diagnostics).orElseGet(() -> new Literal.Text(value, range));
        return switch (template) {
            case Template parts -> new Template(parts.parts(), range);
            case TemplateWrap wrap -> new TemplateWrap(wrap.inner(), range);
            case Literal.Text text -> new Literal.Text(text.value(), range);
            default -> throw new IllegalStateException("no template: " + template);
        };
    }
}
