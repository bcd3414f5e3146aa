package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Rewrites an HCL file as the equivalent JSON topology. Literals stay literals; the rest becomes "${...}". */
final class HclAsJson {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final String source;

    private HclAsJson(String source) {
        this.source = source;
    }

    static ObjectNode convert(String hcl) {
        Diagnostics diagnostics = new Diagnostics();
        Document document = HclSyntax.parseHcl(new SourceFile("main.hcl", hcl), diagnostics);
        assertThat(diagnostics.list()).isEmpty();
        return new HclAsJson(hcl).body(document.body());
    }

    private ObjectNode body(Body body) {
        ObjectNode object = NODES.objectNode();
        body.attributes().forEach(attribute -> object.set(attribute.name(), value(attribute.expression())));
        for (Block block : body.blocks()) {
            ObjectNode content = body(block.body());
            for (Label label : block.labels().reversed()) {
                content = NODES.objectNode().set(label.text(), content);
            }
            if (body.blocks(block.type()).size() == 1) {
                object.set(block.type(), content);
            } else {
                object.withArrayProperty(block.type()).add(content);
            }
        }
        return object;
    }

    private JsonNode value(Expression expression) {
        return switch (expression) {
            case Literal.Text text ->
                NODES.stringNode(text.value().replace("${", "$${").replace("%{", "%%{"));
            case Literal.Decimal number -> JsonMapper.shared().readTree(number.sourceText());
            case Literal.Bool bool -> NODES.booleanNode(bool.value());
            case Literal.Null _ -> NODES.nullNode();
            case TupleConstructor list ->
                NODES.arrayNode().addAll(list.items().stream().map(this::value).toList());
            case ObjectConstructor object
            when object.entries().stream().allMatch(entry -> entry.key() instanceof Literal.Text) -> {
                ObjectNode entries = NODES.objectNode();
                object.entries()
                        .forEach(entry -> entries.set(((Literal.Text) entry.key()).value(), value(entry.value())));
                yield entries;
            }
            default ->
                NODES.stringNode("${"
                        + source.substring(
                                expression.range().start().offset(),
                                expression.range().end().offset())
                        + "\n}");
        };
    }
}
