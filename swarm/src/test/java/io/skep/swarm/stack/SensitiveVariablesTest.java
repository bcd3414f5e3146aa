package io.skep.swarm.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that {@code .env} derives from a sensitive variable is sensitive too. */
class SensitiveVariablesTest {

    private static final Value SECRET =
            new Value.Secret(Values.text("hunter2"), new Value.Source("var.password", Entries.NONE));

    private static StackFixture withDotEnv(StackFixture stack, String dotEnv) {
        stack.files.withFile(".env", dotEnv);
        return stack.put("environment", Entries.NONE.with("PASS", SECRET));
    }

    private static Value variableB(StackFixture stack) {
        return Values.entriesOf(stack.resource("service.shop_web").spec(), "env")
                .get("B");
    }

    private static String diagnostics(StackFixture stack) {
        stack.resources();
        return String.join("\n", stack.messages());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "B=${PASS}",
                "B=\"$PASS\"",
                "B=${UNSET:-${PASS}}",
                "A=$PASS\nB=$A",
                "B=$PASS\nB=$B",
                "PASS\nB=$PASS",
                "A=$PASS\nB=$A\nA=plain"
            })
    void a_copy_is_the_same_secret(String dotEnv) {
        assertThat(variableB(withDotEnv(StackFixture.service("environment: [B]"), dotEnv)))
                .isEqualTo(SECRET);
    }

    @Test
    void a_value_that_contains_a_secret_is_a_secret_and_its_source_shows_no_part_of_it() {
        StackFixture stack = withDotEnv(StackFixture.service("env_file: a.env"), "A=app:${PASS}\nB=pg://${A}@db");
        stack.files.withFile("a.env", "B");

        assertThat(variableB(stack))
                .isEqualTo(new Value.Secret(
                        Values.text("pg://app:hunter2@db"), new Value.Source("environment(\"B\")", Entries.NONE)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=$PASS\nB=plain", "B=$PASS\nB=plain", "A=$PASS\nA=plain\nB=$A", "B=${UNSET:-plain}"})
    void other_values_stay_plain(String dotEnv) {
        assertThat(variableB(withDotEnv(StackFixture.service("environment: [B]"), dotEnv)))
                .isEqualTo(Values.text("plain"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: run ${B}",
                "command: run ${UNSET:-${B}}",
                "env_file: copy.env",
                "env_file: default.env",
                "label_file: copy.env",
                "label_file: name.env"
            })
    void a_copy_is_not_expanded_into_text(String keys) {
        StackFixture stack = withDotEnv(StackFixture.service(keys), "B=${PASS}");
        stack.files
                .withFile("copy.env", "C=${B}")
                .withFile("default.env", "C=${UNSET:-$B}")
                .withFile("name.env", "B");

        assertThat(diagnostics(stack)).contains("The variable B is sensitive").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[db/compose.yaml]", "[{path: db/compose.yaml, env_file: db/.env}]"})
    void variables_of_an_included_file_stay_sensitive(String include) {
        StackFixture stack = withDotEnv(StackFixture.of("include: " + include), "B=${PASS}");
        stack.files.withFile("db/.env", "C=${B}").withFile("db/compose.yaml", "services: {db: {image: 'db:${C}'}}");

        assertThat(diagnostics(stack)).contains("The variable C is sensitive").doesNotContain("hunter2");
    }

    @Test
    void the_message_of_a_required_variable_does_not_show_a_secret() {
        StackFixture stack = withDotEnv(StackFixture.service("user: app"), "B=${UNSET:?not ${PASS}}");

        assertThat(diagnostics(stack)).contains(".env: Line 1").doesNotContain("hunter2");
    }
}
