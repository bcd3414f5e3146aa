package io.skep.plans.text.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.eval.ExpressionPrinter;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every function propagates a sensitive or unknown value in each argument position. */
class EveryFunctionTest {

    private static final String SAMPLES = """
            abs(-1), ceil(1.5), floor(1.5), log(8, 2), max(1, 2), min(1, 2), parseint("11", 2), pow(2, 3), signum(-2)
            chomp("a"), endswith("ab", "b"), format("%s-%d", "a", 1), formatlist("%s", ["a"]), indent(1, "a"), join(",", ["a"])
            lower("A"), regex("a", "ab"), regexall("a", "aa"), replace("a", "a", "b"), split(",", "a,b"), startswith("ab", "a")
            strcontains("ab", "a"), strrev("ab"), substr("abc", 0, 1), templatestring(template, {x = 1}), title("a"), trim("a", "b")
            trimprefix("ab", "a"), trimspace("a"), trimsuffix("ab", "b"), upper("a"), alltrue([true]), anytrue([true])
            chunklist([1, 2], 1), coalesce("a", "b"), coalescelist(["a"], ["b"]), compact(["a"]), concat(["a"], ["b"])
            contains(["a"], "a"), distinct(["a"]), element(["a"], 0), flatten([["a"]]), index(["a"], "a"), keys({a = 1}), length("a")
            lookup({a = "b"}, "a", "c"), matchkeys(["a"], ["b"], ["b"]), merge({a = 1}, {b = 2}), one(["a"]), range(1, 3, 1)
            reverse(["a"]), setintersection(["a"], ["a"]), setproduct(["a"], ["b"]), setsubtract(["a"], ["b"]), setunion(["a"], ["b"])
            slice(["a", "b"], 0, 1), sort(["b", "a"]), sum([1, 2]), transpose({a = ["b"]}), values({a = 1}), zipmap(["a"], [1])
            base64decode("YQ=="), base64encode("a"), base64gzip("a"), base64gunzip("H4sIAAAAAAAA/wMAAAAAAAAAAAA="), urldecode("a"), csvdecode("a\\n1"), jsondecode("1"), jsonencode([1])
            textdecodebase64("YQ==", "UTF-8"), textencodebase64("a", "UTF-8"), urlencode("a b"), yamldecode("a: 1"), yamlencode("a")
            base64sha256("a"), base64sha512("a"), md5("a"), sha1("a"), sha256("a"), sha512("a"), uuidv5("dns", "a")
            abspath("a"), basename("a/b"), dirname("a/b"), file("hello.txt"), filebase64("hello.txt"), filebase64sha256("hello.txt")
            filebase64sha512("hello.txt"), fileexists("hello.txt"), filemd5("hello.txt"), fileset("sub", "*"), filesha1("hello.txt")
            filesha256("hello.txt"), filesha512("hello.txt"), pathexpand("a"), templatefile("sole.tftpl", {value = "a"})
            cidrhost("10.0.0.0/8", 1), cidrcontains("10.0.0.0/8", "10.0.0.1"), cidrnetmask("10.0.0.0/8"), cidrsubnet("10.0.0.0/8", 8, 1), cidrsubnets("10.0.0.0/8", 8, 8)
            formatdate("DD", "2026-11-21T10:00:00Z"), plantimestamp(), timeadd("2026-11-21T10:00:00Z", "1h")
            timecmp("2026-11-21T10:00:00Z", "2026-11-21T11:00:00Z"), can("a"), issensitive("a"), nonsensitive("a")
            sensitive(pathexpand("a")), tobool(true), tolist(["a"]), tomap({a = 1}), tonumber(1), toset(["a"]), tostring("a"), try("a")
            """;

    private static final Functions FUNCTIONS =
            Functions.in(Corpus.dataDirectory(), InstantSource.fixed(Instant.parse("2026-11-21T10:00:00Z")));
    private static final Map<String, Value> BINDINGS = Map.of("template", Values.text("x is ${x}"));

    /** Functions whose result reveals nothing about the argument, or is meant to reveal it. */
    private static final Set<String> NON_PROPAGATING = Set.of("can", "issensitive", "nonsensitive");

    private static List<FunctionCall> sampleCalls() {
        Expression all = parse("[" + SAMPLES.strip().replace("\n", ",\n") + "]");
        return all.children().stream().map(FunctionCall.class::cast).toList();
    }

    /** A call with one argument replaced by the name {@code hidden}, and the original argument. */
    record Substitution(String function, String text, Expression argument) {
        @Override
        public String toString() {
            return text;
        }
    }

    static Stream<Substitution> hidings() {
        return sampleCalls().stream().flatMap(call -> {
            List<Substitution> hidings = new ArrayList<>();
            for (int index = 0; index < call.arguments().size(); index++) {
                List<String> arguments = new ArrayList<>(
                        call.arguments().stream().map(ExpressionPrinter::print).toList());
                arguments.set(index, "hidden");
                String text = call.name() + "(" + String.join(", ", arguments) + ")";
                hidings.add(new Substitution(call.name(), text, call.arguments().get(index)));
            }
            return hidings.stream();
        });
    }

    @Test
    void every_function_has_a_sample_call() {
        // environment and program have their own tests and reject sensitive arguments.
        assertThat(Stream.concat(sampleCalls().stream().map(FunctionCall::name), Stream.of("environment", "program")))
                .containsExactlyInAnyOrderElementsOf(new Evaluator(FUNCTIONS).functionNames());
    }

    @Test
    void the_time_of_planning_is_the_same_in_each_round() {
        AtomicLong seconds = new AtomicLong();
        Functions functions =
                Functions.in(Corpus.dataDirectory(), () -> Instant.ofEpochSecond(seconds.getAndIncrement()));

        assertThat(Stream.generate(() -> new Evaluator(functions.with(functions.providers())))
                        .limit(2)
                        .map(round -> round.evaluate(parse("plantimestamp()"), Scope.EMPTY, new Diagnostics())
                                .orElseThrow()))
                .containsOnly(Values.text("1970-01-01T00:00:00Z"));
    }

    @ParameterizedTest
    @MethodSource("hidings")
    void a_sensitive_argument_yields_a_recomputable_secret(Substitution substitution) {
        Value plainValue = evaluate(substitution.argument, Map.of());
        Secret secret = new Secret(plainValue, new Source("var.hidden", Entries.NONE));

        Value result = evaluate(parse(substitution.text), Map.of("hidden", secret));

        assertThat(OpaqueValues.containsSecret(result)).isEqualTo(!NON_PROPAGATING.contains(substitution.function));
        assertThat(OpaqueValues.reveal(result)
                        .equals(OpaqueValues.reveal(evaluate(parse(substitution.text), Map.of("hidden", plainValue)))))
                .isEqualTo(!substitution.function.equals("issensitive"));
        if (result instanceof Secret(Value inner, Source source)
                && !source.expression().equals("var.hidden")) {
            assertThat(source.captured().entries()).containsEntry("hidden", secret);
            assertThat(OpaqueValues.reveal(reevaluate(source))).isEqualTo(inner);
        }
    }

    @ParameterizedTest
    @MethodSource("hidings")
    void an_unknown_argument_yields_a_deferred_value(Substitution substitution) {
        Value plainValue = evaluate(substitution.argument, Map.of());
        Later unknown = new Later(
                new Source("host.a.address", Entries.NONE), new TreeSet<>(Set.of(new Origin("host.a", "address"))));

        Value result = evaluate(parse(substitution.text), Map.of("hidden", unknown));

        if (substitution.text.matches("coalesce(list)?\\(.*, hidden\\)|lookup\\(.*, \"a\", hidden\\)")) {
            // The first argument decides, so the last is not needed.
            assertThat(result).isEqualTo(evaluate(parse(substitution.text), Map.of("hidden", plainValue)));
            return;
        }
        assertThat(OpaqueValues.containsUnknown(result)).isTrue();
        assertThat(OpaqueValues.origins(List.of(result))).containsExactlyElementsOf(unknown.origins());
        Value unmarked =
                result instanceof Later later && later.source().expression().equals(FutureSecrets.MARKED)
                        ? later.source().captured().get("value")
                        : result;
        if (unmarked instanceof Later(Source source, var _, var _)
                && !source.expression().equals("host.a.address")) {
            TreeMap<String, Value> known = new TreeMap<>(source.captured().entries());
            known.replaceAll((_, value) -> value.equals(unknown) ? plainValue : value);
            Value computed = reevaluate(new Source(source.expression(), new Entries(known)));
            assertThat(OpaqueValues.reveal(computed))
                    .isEqualTo(OpaqueValues.reveal(evaluate(parse(substitution.text), Map.of("hidden", plainValue))));
        }
    }

    private static Value reevaluate(Source source) {
        Diagnostics diagnostics = new Diagnostics();
        return Evaluator.forReevaluation(FUNCTIONS)
                .evaluate(
                        parse(source.expression()),
                        Scope.ofValues(source.captured().entries()),
                        diagnostics)
                .orElseThrow(() -> new AssertionError(source.expression() + diagnostics.list()));
    }

    private static Value evaluate(Expression expression, Map<String, Value> bindings) {
        Diagnostics diagnostics = new Diagnostics();
        return Evaluator.forReevaluation(FUNCTIONS)
                .evaluate(expression, Scope.ofValues(BINDINGS).withValues(bindings), diagnostics)
                .orElseThrow(() -> new AssertionError(ExpressionPrinter.print(expression) + diagnostics.list()));
    }

    private static Expression parse(String text) {
        Diagnostics diagnostics = new Diagnostics();
        return HclSyntax.parseExpression(new SourceFile("sample", text), diagnostics)
                .orElseThrow(() -> new AssertionError(text + diagnostics.list()));
    }
}
