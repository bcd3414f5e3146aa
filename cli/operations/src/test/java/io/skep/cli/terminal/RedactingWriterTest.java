package io.skep.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.text.value.Values;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactingWriterTest {
    private final Redactor redactor = new Redactor();
    private final StringWriter text = new StringWriter();
    private final PrintWriter writer =
            new EscapingWriter(new RedactingWriter(new PrintWriter(text), redactor), () -> false);

    private void register(String... secrets) {
        Stream.of(secrets).map(Values::text).forEach(redactor::register);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open \"ses<ame>'s",
                "open \\\"ses<ame>'s",
                "open &quot;ses&lt;ame&gt;&#39;s",
                "open \"ses<ame>'\\''s",
                "open%20%22ses%3Came%3E%27s",
                "open\n    \"ses<ame>'s",
                "open \"se\ns<ame>'s",
                "b3BlbiAic2VzPGFtZT4ncw"
            })
    void removes_escaped_wrapped_and_encoded_forms(String spelling) {
        register("open \"ses<ame>'s");
        writer.print("<" + spelling + ">");

        assertThat(text).hasToString("<(sensitive value)>");
    }

    @Test
    void removes_overlapping_and_shortened_secrets() {
        register("abcdefghijkl", "jklmnop", "value");
        writer.print("abcdefghijklmnop, abcdefghi... (sensitive value)");

        assertThat(text).hasToString("(sensitive value), (sensitive value)... (sensitive value)");
    }

    @Test
    void json_keeps_its_keys_numbers_and_escapes() {
        register("name", "true", "4711", "Label-Key");
        writer.print("{\"name\":\"a\\name\",\"ok\":true,\"n\":4711,\"Label-Key\":\"pin 4711, not 147112\"}");

        assertThat(text)
                .hasToString(
                        "{\"name\":\"a\\name\",\"ok\":true,\"n\":4711,\"(sensitive value)\":\"pin (sensitive value), not 147112\"}");
    }

    @Test
    void a_secret_that_is_part_of_a_name_is_removed_only_from_foreign_text() {
        redactor.disclose("service.postgres");
        register("postgres");
        writer.print("service.postgres");

        assertThat(text).hasToString("service.postgres");
        assertThat(redactor.redact("PASSWORD=postgres")).isEqualTo("PASSWORD=(sensitive value)");
    }

    @Test
    void data_passes_unchanged() {
        register("hunter2");
        EscapingWriter.unredacted(writer).print("hunter2");

        assertThat(text).hasToString("hunter2");
    }
}
