package io.skep.plans.text.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.AwkwardText;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Writes seeded, awkward text in each position of a formatted file, and reads the same bytes back. */
class HclLiteralsTest {

    private static final int ROUNDS = 1000;
    private static final Evaluator EVALUATOR = new Evaluator(Functions.in(Path.of("no-such-folder")));

    private final AwkwardText texts = new AwkwardText(70);

    private static Value read(String expression, Map<String, Value> bindings) {
        String file = GeneratedFiles.format("a.hcl", "block {\nvalue = " + expression + "\nnext = 1\n}\n");
        return evaluate(
                HclSyntax.parseHcl(new SourceFile("a.hcl", file), new Diagnostics())
                        .body()
                        .blocks("block")
                        .getFirst()
                        .body()
                        .attribute("value")
                        .orElseThrow()
                        .expression(),
                bindings);
    }

    private static Value evaluate(Expression expression, Map<String, Value> bindings) {
        Diagnostics problems = new Diagnostics();
        return EVALUATOR
                .evaluate(expression, Scope.ofValues(bindings), problems)
                .orElseThrow(() -> new AssertionError(problems.list()));
    }

    @Test
    void an_attribute_keeps_its_text() {
        for (int round = 0; round < ROUNDS; round++) {
            String text = texts.next();
            String written = HclLiterals.stringOrHeredoc(text);

            assertThat(read(written, Map.of())).as(written).isEqualTo(Values.text(text));
        }
    }

    @Test
    void the_items_and_keys_of_a_collection_keep_their_text() {
        for (int round = 0; round < ROUNDS; round++) {
            Value value = Entries.NONE
                    .with(texts.next(), Values.texts(List.of(texts.next(), texts.next())))
                    .with(texts.next(), Values.textEntries(Map.of(texts.next(), texts.next())));
            String written = HclLiterals.value(value);

            assertThat(read(written, Map.of())).as(written).isEqualTo(value);
        }
    }

    @Test
    void the_text_around_a_reference_stays() {
        for (int round = 0; round < ROUNDS; round++) {
            String secret = "secret" + texts.next();
            List<String> parts = List.of(texts.next(), secret, texts.next(), secret, "");
            String written = HclLiterals.interpolated(parts, Map.of(secret, "password"));

            assertThat(read(written, Map.of("password", Values.text(secret))))
                    .as(written)
                    .isEqualTo(Values.text(String.join("", parts)));
        }
    }

    @Test
    void a_string_of_a_json_topology_keeps_its_text() {
        for (int round = 0; round < ROUNDS; round++) {
            String text = "a" + texts.next();
            String written = HclLiterals.template(text);
            Expression template = HclSyntax.parseTemplate(
                            SourceFragment.of(new SourceFile("a.json", written)), new Diagnostics())
                    .orElseThrow();

            assertThat(evaluate(template, Map.of())).as(written).isEqualTo(Values.text(text));
        }
    }

    @Test
    void a_reference_finds_its_module_its_instance_and_its_entry() {
        for (int round = 0; round < ROUNDS; round++) {
            String moduleKey = texts.line();
            String key = texts.line();
            String entry = texts.next();
            Address address = Address.ofKey("vm", "a", key)
                    .withModule(Address.ofKey("module", "m", moduleKey).toString());
            Value modules = Values.text("found");
            for (String step : List.of(entry, key, "a", "vm", moduleKey, "m")) {
                modules = Entries.NONE.with(step, modules);
            }
            String written = address.reference() + HclLiterals.access(entry);

            assertThat(read(written, Map.of("module", modules))).as(written).isEqualTo(Values.text("found"));
        }
    }

    @Test
    void ordinary_text_stays_readable() {
        assertThat(HclLiterals.stringOrHeredoc("café ${a}\n\tb\n")).isEqualTo("<<EOT\ncafé $${a}\n\tb\nEOT");
        assertThat(HclLiterals.stringOrHeredoc("a\r\nb\r\n")).isEqualTo("\"a\\r\\nb\\r\\n\"");
        assertThat(HclLiterals.value(Values.textEntries(Map.of("a-b", "é", "c.d", ""))))
                .isEqualTo("{a-b = \"é\", \"c.d\" = \"\"}");
    }
}
