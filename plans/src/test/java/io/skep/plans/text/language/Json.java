package io.skep.plans.text.language;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.Map;

/** Parses JSON output of another program with skep's own {@code jsondecode} function. */
final class Json {
    private Json() {}

    static Value parse(String json) {
        Diagnostics diagnostics = new Diagnostics();
        return HclSyntax.parseExpression(new SourceFile("json", "jsondecode(text)"), diagnostics)
                .flatMap(call -> new Evaluator(Functions.in(Corpus.dataDirectory()))
                        .evaluate(call, Scope.ofValues(Map.of("text", Values.text(json))), diagnostics))
                .orElseThrow(() -> new AssertionError(diagnostics.list() + json));
    }
}
