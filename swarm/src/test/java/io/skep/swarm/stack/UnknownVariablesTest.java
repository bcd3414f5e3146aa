package io.skep.swarm.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.config.eval.expression.ExpressionResolver;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.variables.EnvFileSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A variable that is unknown until apply gives what the same value gives if it is typed. */
@Tag("long")
class UnknownVariablesTest {
    private static final Value SECRET = new Secret(Values.text("hunter2"), new Source("var.s", Entries.NONE));
    private static final List<Value> VALUES =
            List.of(Values.text("a $B ${c} 'd\" e\u0301"), Values.text(""), Value.NOTHING, SECRET);

    private static Later unknown(String name) {
        return new Later(
                new Source("host." + name + ".address", Entries.NONE),
                new TreeSet<>(Set.of(new Origin("host." + name, "address"))));
    }

    private static final Map<String, String> FILES =
            Map.of(".env", "DOT=$A\nOTHER=${DOT:-<$B>}", "a.env", "A\nX=\"$A-$B\"\nY=${X:+$X$X}");

    @TempDir
    private static Path directory;

    @BeforeAll
    static void writeFiles() throws IOException {
        for (var file : FILES.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
    }

    private static StackFixture stack(String keys, Value a, Value b) {
        StackFixture stack = StackFixture.service(keys)
                .put("environment", Entries.NONE.with("A", a).with("B", b).with("S", SECRET));
        FILES.forEach(stack.files::withFile);
        return stack;
    }

    private static Value resolve(Value value, Value a, Value b) {
        return new ExpressionResolver(
                        (host, _) -> Optional.of(host.name().equals("a") ? a : b),
                        Map.of(),
                        Functions.in(directory),
                        List.of(new EnvFileSecrets(directory)))
                .resolve(value);
    }

    private static Value withoutNull(Value value) {
        Value mapped = OpaqueValues.mapElements(value, UnknownVariablesTest::withoutNull);
        return mapped instanceof Entries entries ? Entries.NONE.updatedWith(entries) : mapped;
    }

    private static void assertAsTyped(String keys, Value a, Value b) {
        Entries deferred = stack(keys, unknown("a"), unknown("b"))
                .resource("service.shop_web")
                .spec()
                .with(ResourceState.OUTSIDE_VALUES, Value.NOTHING);
        StackFixture typed = stack(keys, a, b);
        List<Resource> expected = typed.resources();

        assertThat(OpaqueValues.containsUnknown(deferred)).isTrue();
        if (typed.diagnostics().hasErrors()) {
            assertThatThrownBy(() -> resolve(deferred, a, b))
                    .as("%s with %s and %s", keys, a, b)
                    .isInstanceOf(UserError.class)
                    .hasMessageNotContaining("hunter2");
            return;
        }
        Value resolved = resolve(deferred, a, b);
        assertThat(withoutNull(OpaqueValues.reveal(resolved)))
                .as("%s with %s and %s", keys, a, b)
                .isEqualTo(OpaqueValues.reveal(
                        expected.getLast().spec().with(ResourceState.OUTSIDE_VALUES, Value.NOTHING)));
        assertThat(resolved.toString()).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$A",
                "${A}$$A$${B}",
                "x\u0301 %s $A$B",
                "${A:-x}",
                "${A-x}",
                "${A:+x}",
                "${A+x}",
                "${A:?100% */ needed}",
                "${A?}",
                "${A:-${B:-$$}}",
                "${A:+<${B-$A}>}",
                "${A:-${B:?}}",
                "${A:-${UNSET:?}}",
                "${A:+${UNSET?}}",
                "${UNSET:-$A}",
                "$S:$A",
                "${A:-$S}",
                "${S:+$A}",
                "${DOT-x}",
                "${DOT:-x}",
                "${OTHER:?}"
            })
    void every_form_of_interpolation(String form) {
        for (Value a : VALUES) {
            for (Value b : VALUES) {
                assertAsTyped("environment: { V: '" + form + "' }", a, b);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "environment: [A, 'V=$B']",
                "env_file: a.env",
                "label_file: a.env",
                "labels: ['a=$A']",
                "deploy: { labels: { a: $A } }",
                "command: [login, '--key=$A', $B]",
                "healthcheck: { test: 'login $A' }",
                "logging: { driver: gelf, options: { token: $A } }",
                "hostname: h-$A",
                "x-notes: { ports: [$A] }\nuser: $B"
            })
    void every_place_of_a_value(String keys) {
        VALUES.forEach(a -> assertAsTyped(keys, a, Values.text("b")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            extra_hosts: ['db:$A']                                     | [::1]
            extra_hosts: { db: $A }                                    | 10.0.0.1
            deploy: { placement: { constraints: ['node.id==$A'] } }    | 'one '
            dns: $A                                                    | 10.0.0.1
            """)
    void a_value_that_the_loader_rewrites(String keys, String value) {
        assertAsTyped(keys, Values.text(value), Value.NOTHING);
    }

    @Test
    void a_command_is_split_into_the_same_words() {
        Random random = new Random(1);
        String alphabet = "ab  \t\n'\"\\$";
        for (int run = 0; run < 150; run++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(9), 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));
            assertAsTyped(
                    run % 2 == 0 ? "command: run $A" : "entrypoint: sh -c \"run $A\" $B",
                    Values.text(text.toString()),
                    Values.text("b"));
        }
        assertAsTyped("command: login --key $A", SECRET, Value.NOTHING);
    }

    @Test
    void contents_images_and_volume_options_stay_unknown() {
        StackFixture stack = StackFixture.of("""
                        services:
                          web: { image: '${A}/web', volumes: ['data:/data'] }
                          app: { build: { context: ., args: { A: $A } } }
                        secrets: { key: { environment: A } }
                        configs: { site: { content: 'proxy $A' } }
                        volumes: { data: { driver_opts: { o: 'addr=$A' } } }
                        """)
                .put("build", Values.bool(true))
                .put("environment", Entries.NONE.with("A", unknown("a")));
        Function<String, String> resolved = address ->
                ValuePrinter.print(resolve(stack.resource(address).spec(), Values.text("here"), Value.NOTHING));

        assertThat(resolved.apply("service.shop_web")).contains("\"here/web\"", "\"addr=here\"");
        assertThat(resolved.apply("secret.shop_key")).contains("\"here\"");
        assertThat(resolved.apply("config.shop_site")).contains("\"proxy here\"");
        assertThat(stack.resource("image.shop_app").dependencies()).contains(Address.parse("host.a"));
        assertThat(stack.messages()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ports: ['${A}:80']                          | "services.web.ports"
            deploy: { replicas: '${A:-1}' }             | "services.web.deploy.replicas"
            read_only: $A                               | "services.web.read_only"
            networks: [$DOT]                            | "services.web.networks"
            volumes: ['$A:/data']                       | "services.web.volumes"
            profiles: [$A]                              | "services.web.profiles"
            env_file: [{ path: $A, required: false }]   | "services.web.env_file.path"
            x-skep: { schedule: $A }                    | "services.web.x-skep.schedule"
            environment: ['${A}=1']                     | the names in "services.web.environment"
            labels: [$A]                                | the names in "services.web.labels"
            """)
    void a_variable_that_decides_the_structure_is_refused(String keys, String subject) {
        StackFixture stack = stack(keys, unknown("a"), Value.NOTHING);

        assertThat(stack.resources()).isEmpty();
        assertThat(stack.messages().toString())
                .contains("The variable A is known only after apply, but skep needs " + subject);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "include: [$A]",
                "include: [{ path: other.yaml, project_directory: $A }]",
                "services: { web: { extends: $A } }"
            })
    void so_is_one_that_chooses_a_file(String compose) {
        StackFixture stack = StackFixture.of(compose).put("environment", Entries.NONE.with("A", unknown("a")));
        stack.files.withFile("other.yaml", "services: {}");

        stack.resources();

        assertThat(stack.diagnostics().list())
                .filteredOn(Diagnostic::isError)
                .isNotEmpty()
                .allSatisfy(error -> assertThat(error.detail() + error.hint())
                        .contains("known only after apply")
                        .doesNotContain("\uFDD2"));
    }

    @Test
    void a_line_of_an_env_file_that_uses_one_is_not_stored() {
        StackFixture stack = StackFixture.of("secrets: { key: { environment: URL } }")
                .put("environment", Entries.NONE.with("A", unknown("a")));
        stack.files.withFile(".env", "URL=db://hunter2@$A");

        Value value = stack.resource("secret.shop_key").spec().get("value");

        assertThat(FutureSecrets.isOrWillBeSecret(value)).isTrue();
        assertThat(value.toString()).contains("skep::env_file").doesNotContain("hunter2");
    }

    @Test
    void an_overridden_value_is_not_stored() {
        StackFixture stack = stack("environment: { V: $A }", unknown("a"), Value.NOTHING);
        stack.files.withFile(".env", "A=overridden");
        Entries spec = stack.resource("service.shop_web").spec();

        assertThat(spec.toString()).doesNotContain("overridden");
        assertThat(resolve(spec, Values.text("given"), Value.NOTHING).toString())
                .contains("given");
        assertThatThrownBy(() -> resolve(spec, Value.NOTHING, Value.NOTHING))
                .hasMessageContaining("The variable A is null");
    }

    @Test
    void an_expression_cannot_grow_without_limit() {
        StackFixture stack = stack("", unknown("a"), Value.NOTHING);
        stack.files.withFile(".env", "X=$A\n" + "X=${X:-x}\n".repeat(40));

        stack.resources();

        assertThat(stack.messages().toString()).contains("too many variables");
    }
}
