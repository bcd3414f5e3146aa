package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;

/**
 * Parses YAML and JSON strings as HCL templates: <code>"${var.x}"</code> is a reference, and <code>"$${"</code> is an
 * escaped literal.
 */
final class TemplateStrings {
    private TemplateStrings() {}

    /**
     * Returns the expression for a string. An invalid template is reported and treated as literal text.
     *
     * @param range the range of the string, including its quotes
     */
    static Expression parse(SourceFragment fragment, SourceRange range, Diagnostics diagnostics) {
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
            default -> throw new IllegalStateException("Not a template expression: " + template);
        };
    }
}
