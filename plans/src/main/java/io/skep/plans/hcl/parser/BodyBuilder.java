package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.SyntaxErrors;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the attributes and blocks of one body and reports duplicate attributes. */
final class BodyBuilder {
    private final Map<String, AttributeSyntax> attributes = new LinkedHashMap<>();
    private final List<Block> blocks = new ArrayList<>();

    void add(Block block) {
        blocks.add(block);
    }

    void add(AttributeSyntax attribute, SyntaxErrors reporter) {
        AttributeSyntax first = attributes.putIfAbsent(attribute.name(), attribute);
        if (first != null) {
            reporter.error(
                    "Attribute redefined",
                    "The attribute \"" + attribute.name() + "\" was already set on line "
                            + first.range().start().line() + ". Each attribute may be set only once.",
                    attribute.nameRange());
        }
    }

    Body build(SourceRange range) {
        return new Body(List.copyOf(attributes.values()), blocks, range);
    }
}
