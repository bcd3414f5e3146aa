package io.skep.plans.hcl.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.SyntaxPrinter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonReaderTest {
    @Test
    void values_are_read_exactly() {
        String json = "{\"a\": [1, 1.50, 1e2, true, false, null, \"x\\n\\u00e9\"], \"b\": {\"c d\": \"${x}\"}}";
        assertThat(SyntaxPrinter.print(DataSnippets.read("t.json", json)))
                .isEqualTo("a = [1, 1.50, 100, true, false, null, 'x\\né']; b = {'c d' = W{x}}");
    }

    @Test
    void every_value_has_its_source_range() {
        String json = "{\n  \"é\": [12, \"a ${x}\", \"\\\"${y}\", {\"k\": true}]\n}\n";
        Body body = DataSnippets.read("t.json", json);
        Expression list = body.attributes().getFirst().expression();
        assertThat(list.children())
                .extracting(child -> json.substring(
                        child.range().start().offset(), child.range().end().offset()))
                .containsExactly("12", "\"a ${x}\"", "\"\\\"${y}\"", "{\"k\": true}");
        assertThat(list.children().get(1).children().getFirst().range()).hasToString("t.json:2:18");
        assertThat(list.range()).hasToString("t.json:2:8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "##",
            quoteCharacter = '\0',
            value = {
                "{\"a\": 1,}          ## 1:9-10 Invalid JSON  ## does not allow a trailing comma",
                "{\"a\": 1 \"b\": 2}  ## 1:9-10 Invalid JSON  ## A comma is missing",
                "{'a': 1}             ## 1:2-3 Invalid JSON   ## double quotes",
                "{\"a\": [1, 2}       ## 1:12-13 Invalid JSON ## does not close",
                "{\"a\": 1            ## 1:8-8 Invalid JSON   ## closing brace",
                "{\"a\": 1} 2         ## 1:10-11 Invalid JSON ## Unexpected content after the end",
                "// x                 ## 1:1-2 Invalid JSON   ## does not support comments",
                "{\"a\" 1}            ## 1:6-7 Invalid JSON   ## Expected a colon",
                "{\"a\": \"b|\"}      ## 1:9-9 Invalid JSON   ## not closed",
                "{\"a\": 1, \"a\": 2} ## 1:10-13 Attribute redefined ## already set on line 1",
                "{\"a\": [{\"b\": 1, \"b\": 2}]} ## 1:17-20 Duplicate key ## already on line 1",
                "[]                   ## 1:1-3 Mapping expected ## A topology is a mapping",
                "{\"a\": \"${\"}      ## 1:8-10 Unclosed template sequence ## closing brace",
                "3                    ## 1:1-2 Mapping expected ## A topology is a mapping",
                "[{\"a\": 1}, 2]      ## 1:1-14 Mapping expected ## A topology is a mapping",
                "{\"host\": 3}        ## 1:10-11 Invalid block ## from names to mappings",
                "{\"swarm\": [3]}     ## 1:12-13 Invalid block ## needs a mapping here",
                "{\"swarm\": [[{}]]}  ## 1:12-16 Invalid block ## needs a mapping here",
                "{\"a\": 1e9999}      ## 1:7-13 Number out of range ## 1000",
            })
    void reports_an_error_with_its_range_and_an_explanation(
            String text, String expectedSummary, String expectedDetail) {
        List<Diagnostic> diagnostics = DataSnippets.diagnosticsOf("t.json", text.replace("|", "\n"));
        assertThat(diagnostics).extracting(DataSnippets::summarize).containsExactly(expectedSummary);
        assertThat(diagnostics.getFirst().detail()).contains(expectedDetail);
    }

    @Test
    void deep_nesting_is_an_error() {
        assertThat(DataSnippets.diagnosticsOf("t.json", "{\"a\":" + "[".repeat(20_000))
                        .getFirst()
                        .detail())
                .contains("levels deep");
    }
}
