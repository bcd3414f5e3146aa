package io.skep.plans.text.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.exc.StreamReadException;

class SecretsReadTest {
    record Credentials(String user, List<String> passwords) {}

    private static final Value PASSWORD = new Secret(Values.text("hunter2"), new Source("var.password", Entries.NONE));
    private static final Evaluation WITH_A_SECRET = new Evaluation(
            Scope.ofValues(Map.of("var", Entries.NONE.with("password", PASSWORD).with("user", Values.text("bee")))),
            Functions.in(Path.of("")));
    private static final HclMapper MAPPER = HclMapper.evaluating(WITH_A_SECRET).build();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "var.password",
                "var",
                "\"p-${var.password}\"",
                "[for each in [1] : var.password]",
                "{ (var.user) = var.password }",
                "upper(var.password)",
                "sensitive(var.password)"
            })
    void rejects_a_secret_at_its_location_without_revealing_it(String expression) {
        assertThatThrownBy(() -> MAPPER.readTree("a = " + expression))
                .isInstanceOfSatisfying(StreamReadException.class, exception -> {
                    assertThat(exception.getOriginalMessage())
                            .isEqualTo(
                                    "The value is a secret. To read secrets in plain text, use Evaluation.revealingSecrets().");
                    assertThat(exception.getLocation().getColumnNr()).isEqualTo(5);
                    assertThat(exception.toString()).doesNotContain("unter2").doesNotContain("HUNTER2");
                });
    }

    @Test
    void rejects_a_secret_when_binding_to_an_object() {
        assertThatThrownBy(
                        () -> MAPPER.readValue("user = var.user\npasswords = [\n  var.password\n]", Credentials.class))
                .isInstanceOf(StreamReadException.class)
                .hasMessageContaining("The value is a secret")
                .hasMessageContaining("line: 3, column: 3");
    }

    @Test
    void reveals_secrets_when_requested() {
        HclMapper revealing =
                HclMapper.evaluating(WITH_A_SECRET.revealingSecrets()).build();

        assertThat(revealing.readValue("user = var.user\npasswords = [\"p-${var.password}\"]", Credentials.class))
                .isEqualTo(new Credentials("bee", List.of("p-hunter2")));
    }

    @Test
    void a_rebuilt_mapper_still_rejects_secrets() {
        assertThatThrownBy(() -> MAPPER.rebuild().build().readTree("a = var.password"))
                .isInstanceOf(StreamReadException.class);
    }

    @Test
    void returns_nonsensitive_and_plain_values() {
        assertThat(MAPPER.readTree("a = nonsensitive(var.password)\nb = var.user")
                        .toString())
                .isEqualTo("{\"a\":\"hunter2\",\"b\":\"bee\"}");
    }
}
