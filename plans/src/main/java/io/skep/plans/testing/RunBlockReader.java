package io.skep.plans.testing;

import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.ExpressionPrinter;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.testing.TestRun.Assertion;
import io.skep.plans.testing.TestRun.Expectation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Parses one {@code run} block. Keywords such as {@code plan} and addresses such as {@code host.web} are read literally
 * and are not evaluated.
 */
final class RunBlockReader {

    private static final TreeMap<String, PlanOptions.Mode> MODES = new TreeMap<>();

    static {
        MODES.put("normal", PlanOptions.Mode.NORMAL);
        MODES.put("refresh-only", PlanOptions.Mode.REFRESH_ONLY);
        MODES.put("destroy", PlanOptions.Mode.DESTROY);
    }

    private final Diagnostics problems;
    private final Block block;

    RunBlockReader(Diagnostics problems, Block block) {
        this.problems = problems;
        this.block = block;
    }

    TestRun read() {
        Body body = block.body();
        AllowedNames.check(
                block.title(),
                body,
                Set.of("command", "expect_failures"),
                Set.of("variables", "plan_options", "world", "assert", ValueOverride.RESOURCE, ValueOverride.DATA),
                problems::add);
        return new TestRun(
                block.labels().getFirst().text(),
                block.header(),
                readKeyword(body, "command", List.of("apply", "plan"), "apply").equals("apply"),
                singleBlock(body, "variables", problems)
                        .map(element -> attributesOf(element, problems))
                        .orElse(List.of()),
                singleBlock(body, "plan_options", problems)
                        .map(this::readPlanOptions)
                        .orElse(PlanOptions.DEFAULT),
                singleBlock(body, "world", problems),
                body.blocks("assert").stream()
                        .flatMap(element -> readAssertion(element).stream())
                        .toList(),
                readList(body, "expect_failures").stream()
                        .map(element -> new Expectation(literalText(element), element.range()))
                        .toList(),
                ValueOverride.readAll(body, problems));
    }

    private PlanOptions readPlanOptions(Block options) {
        Body body = options.body();
        AllowedNames.check(
                options.title(),
                body,
                Set.of("mode", "refresh", "replace", "target", "exclude"),
                Set.of(),
                problems::add);
        String mode = readKeyword(body, "mode", List.copyOf(MODES.keySet()), "normal");
        return new PlanOptions(
                readAddresses(body, "target"),
                readAddresses(body, "exclude"),
                readAddresses(body, "replace"),
                MODES.getOrDefault(mode, PlanOptions.Mode.NORMAL),
                false,
                readKeyword(body, "refresh", List.of("true", "false"), "true").equals("true"));
    }

    private List<String> readAddresses(Body body, String name) {
        return readList(body, name).stream().map(RunBlockReader::literalText).toList();
    }

    private Optional<Assertion> readAssertion(Block assertBlock) {
        AllowedNames.check(
                assertBlock.title(), assertBlock.body(), Set.of("condition", "error_message"), Set.of(), problems::add);
        Optional<AttributeSyntax> condition = assertBlock.body().attribute("condition");
        Optional<AttributeSyntax> message = assertBlock.body().attribute("error_message");
        if (condition.isEmpty() || message.isEmpty()) {
            problems.error(
                    "Missing attribute",
                    "An \"assert\" block requires \"condition\" and \"error_message\".",
                    assertBlock.header());
            return Optional.empty();
        }
        return Optional.of(
                new Assertion(condition.get().expression(), message.get().expression()));
    }

    /** Reads an attribute whose value must be one of the allowed keywords, with or without quotes. */
    private String readKeyword(Body body, String name, List<String> allowed, String defaultValue) {
        Optional<AttributeSyntax> attribute = body.attribute(name);
        String keyword = attribute.map(found -> literalText(found.expression())).orElse(defaultValue);
        if (attribute.isEmpty() || allowed.contains(keyword)) {
            return keyword;
        }
        Diagnostic diagnostic = Diagnostic.error(
                "Invalid attribute",
                "\"" + name + "\" must be one of " + String.join(", ", allowed) + ".",
                attribute.get().expression().range());
        problems.add(diagnostic.suggesting(keyword, allowed));
        return defaultValue;
    }

    private List<Expression> readList(Body body, String name) {
        Optional<AttributeSyntax> attribute = body.attribute(name);
        if (attribute.isEmpty()) {
            return List.of();
        }
        if (attribute.get().expression() instanceof TupleConstructor(var items, var _)) {
            return items;
        }
        problems.error(
                "Invalid attribute",
                "\"" + name + "\" must be a list, such as [host.web, host.db[\"a\"]].",
                attribute.get().expression().range());
        return List.of();
    }

    static String literalText(Expression expression) {
        return switch (expression) {
            case Literal.Text(String text, var _) -> text;
            case TemplateWrap wrap -> ExpressionPrinter.print(wrap.inner());
            default -> ExpressionPrinter.print(expression);
        };
    }

    /** Returns the first block of a type, and reports any further ones as duplicates. */
    static Optional<Block> singleBlock(Body body, String type, Diagnostics problems) {
        List<Block> blocks = body.blocks(type);
        blocks.stream()
                .skip(1)
                .forEach(duplicate -> problems.error(
                        "Duplicate block", "Only one \"" + type + "\" block is allowed.", duplicate.header()));
        return blocks.stream().findFirst();
    }

    static List<AttributeSyntax> attributesOf(Block block, Diagnostics problems) {
        block.body()
                .blocks()
                .forEach(nested -> problems.error(
                        "Unexpected block", "A \"variables\" block can only contain attributes.", nested.header()));
        return block.body().attributes();
    }
}
