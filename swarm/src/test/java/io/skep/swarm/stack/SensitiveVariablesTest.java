package io.skep.swarm.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.eval.expression.ExpressionResolver;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.variables.EnvFileSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SensitiveVariablesTest {
    private static final String PASSWORD = "hun ter$2";
    private static final Value MAP =
            Entries.NONE.with("P", Values.text(PASSWORD)).with("EMPTY", Values.text(""));

    private static StackFixture stack(String keys) {
        return StackFixture.service(keys).put("environment", new Secret(MAP, new Source("var.m", Entries.NONE)));
    }

    @Test
    void substituted_values_are_secrets_that_apply_can_recompute(@TempDir Path directory) throws IOException {
        StackFixture stack = stack("""
                env_file: [a.env, b.env]
                environment: [P, "URL=pg://${P}@db/$$x", "COPY=${DOT}", "DEFAULT=${UNSET:-<$P>}", "PLAIN=${EMPTY:-none}"]
                """);
        for (var file :
                Map.of(".env", "DOT=.$P", "a.env", "A=a$P", "b.env", "B=b$A").entrySet()) {
            stack.files.withFile(file.getKey(), file.getValue());
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        Entries env = Values.entriesOf(stack.resource("service.shop_web").spec(), "env");
        ExpressionResolver resolver = new ExpressionResolver(
                (_, _) -> Optional.empty(),
                Map.of("m", MAP),
                Functions.in(directory),
                List.of(new EnvFileSecrets(directory)));

        assertThat(env.get("PLAIN")).isEqualTo(Values.text("none"));
        assertThat(env.entries()).hasSize(7);
        Map.of("P", "%", "URL", "pg://%@db/$x", "COPY", ".%", "DEFAULT", "<%>", "A", "a%", "B", "ba%")
                .forEach((name, form) -> {
                    Secret secret = (Secret) env.get(name);
                    assertThat(secret.inner()).isEqualTo(Values.text(form.replace("%", PASSWORD)));
                    assertThat(Values.revealed(resolver.resolve(new Masked("", secret.source()))))
                            .isEqualTo(secret.inner());
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: sh -c 'login ${P}'",
                "command: [login, '${P}']",
                "labels: [a=$P]",
                "hostname: h-$P",
                "healthcheck: { test: 'login $P' }",
                "logging: { driver: gelf, options: { token: $P } }",
                "deploy: { placement: { constraints: [node.role==manager, 'node.labels.a==$P'] } }"
            })
    void any_value_can_be_sensitive(String keys) {
        StackFixture stack = stack(keys);

        assertThat(stack.resource("service.shop_web").spec().toString())
                .contains("(sensitive value)")
                .doesNotContain("ter$2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: login ${P}",
                "environment: ['${P}=1']",
                "labels: [$P]",
                "ports: ['${P}:80']",
                "networks: [$P]",
                "env_file: $P",
                "cap_add: [$P]",
                "user: '${UNSET:?$P}'"
            })
    void a_value_that_would_be_shown_or_interpreted_is_refused(String keys) {
        StackFixture stack = StackFixture.service(keys)
                .put(
                        "environment",
                        Entries.NONE.with("P", new Secret(Values.text(PASSWORD), new Source("var.p", Entries.NONE))));

        assertThat(stack.resources()).isEmpty();
        assertThat(stack.diagnostics().hasErrors()).isTrue();
        assertThat(stack.messages().toString()).doesNotContain("ter$2", "\uFDD0");
    }

    /** Release 0.2.0 applied these. */
    @ParameterizedTest
    @ValueSource(strings = {"command: login ${P}", "environment: ['${P}=1']", "labels: [$P]", "cap_add: [$P]"})
    void such_a_value_from_a_sensitive_map_is_stored_with_a_warning_and_listed_for_redaction(String keys) {
        StackFixture stack = stack(keys);
        Entries spec = stack.resource("service.shop_web").spec();
        Redactor redactor = new Redactor();
        redactor.registerInClear(spec);

        assertThat(stack.messages().toString())
                .contains("\"environment.P\" is sensitive")
                .doesNotContain("ter$2");
        assertThat(spec.toString()).containsIgnoringCase("ter$2");
        assertThat(redactor.redactOwn(spec.toString())).doesNotContainIgnoringCase("ter$2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            command: login ${P}              | CANARY1 CANARY2\\\\CANARY3
            command: login ${P}              | CANARY1 'CANARY2 CANARY3'CANARY4
            entrypoint: login --key=${P}     | CANARY1\\ CANARY2 "CANARY3"
            command: sh -c "login ${P}"      | CANARY1\\CANARY2" "CANARY3
            command: sh -c 'login ${P}'      | CANARY1'CANARY2 '\\CANARY3
            environment: ['${P}']            | CANARY1=CANARY2
            volumes: ['${P}']                | /CANARY1:/CANARY2
            """)
    void each_part_that_the_loader_makes_of_such_a_value_is_listed(String keys, String value) {
        Secret map = new Secret(Entries.NONE.with("P", Values.text(value)), new Source("var.m", Entries.NONE));
        Entries spec = StackFixture.service(keys)
                .put("environment", map)
                .resource("service.shop_web")
                .spec();
        Redactor redactor = new Redactor();
        redactor.registerInClear(spec);

        assertThat(spec.toString()).contains("CANARY");
        assertThat(redactor.redactOwn(spec.toString())).doesNotContain("CANARY");
    }
}
