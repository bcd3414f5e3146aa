package io.skep.plans.core.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateEncryptionTest {
    private static final EncryptionContext PLACE = new EncryptionContext("state", "lineage", 7);
    private static final byte[] DOCUMENT = "{\"secretive\": \"canary\"}\n".getBytes(StandardCharsets.UTF_8);

    private final StateEncryption ours = StateEncryption.with(passphrase("correct horse battery"));

    private static Passphrase passphrase(String text) {
        return new Passphrase(text, () -> new Argon2(8 * 1024, 1, 1, "AAAAAAAAAAAAAAAAAAAAAA=="));
    }

    private String sealed() {
        return new String(ours.sealed(PLACE, DOCUMENT), StandardCharsets.UTF_8);
    }

    private byte[] opened(StateEncryption sealing, String kept) {
        return sealing.opened("state", kept.getBytes(StandardCharsets.UTF_8), "state.json");
    }

    @Test
    void a_document_round_trips_and_is_unreadable_when_stored() {
        assertThat(sealed()).doesNotContain("canary").doesNotContain("horse").contains("\"serial\":7", "argon2id");
        assertThat(opened(ours, sealed())).isEqualTo(DOCUMENT);
        assertThat(opened(StateEncryption.with(passphrase("correct horse battery")), sealed()))
                .isEqualTo(DOCUMENT);
    }

    @Test
    void encrypting_twice_produces_different_bytes() {
        assertThat(sealed().lines().toList())
                .doesNotContainAnyElementsOf(sealed().lines().toList());
    }

    @Test
    void rejects_a_wrong_passphrase() {
        assertThatThrownBy(() -> opened(StateEncryption.with(passphrase("wrong horse battery")), sealed()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("No configured key decrypts state.json")
                .hasMessageContaining("fallback")
                .hasMessageNotContaining("wrong horse");
    }

    @Test
    void explains_how_to_configure_a_missing_key() {
        assertThatThrownBy(() -> opened(StateEncryption.NONE, sealed()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("state.json is encrypted")
                .hasMessageContaining("SKEP_STATE_PASSPHRASE");
    }

    @Test
    void detects_any_modified_byte() {
        byte[] whole = ours.sealed(PLACE, DOCUMENT);
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            assertThatThrownBy(() -> ours.opened("state", changed, "state.json"))
                    .as("byte %d", at)
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("state.json");
        }
    }

    @Test
    void detects_any_truncation() {
        String whole = sealed();
        for (int length = 0; length < whole.length(); length++) {
            String torn = whole.substring(0, length);
            assertThatThrownBy(() -> opened(ours, torn)).as("cut at %d", length).isInstanceOf(UserError.class);
        }
    }

    @Test
    void rejects_a_record_under_the_header_of_another_file() {
        String header = sealed().lines().toList().get(0);
        String record = sealed().lines().toList().get(1);

        assertThatThrownBy(() -> opened(ours, header + "\n" + record + "\n"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("modified without the encryption key");
    }

    @Test
    void rejects_a_document_of_another_kind() {
        assertThatThrownBy(() -> ours.opened("plan", ours.sealed(PLACE, DOCUMENT), "my.plan"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("my.plan is a state file, not a plan file");
    }

    @Test
    void rejects_plaintext_when_a_key_is_configured_unless_allowed() {
        String plain = new String(DOCUMENT, StandardCharsets.UTF_8);

        assertThatThrownBy(() -> opened(ours, plain))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("is not encrypted")
                .hasMessageContaining("skep state rekey");
        assertThat(opened(ours.readingPlain(), plain)).isEqualTo(DOCUMENT);
        assertThat(opened(StateEncryption.NONE, plain)).isEqualTo(DOCUMENT);
        assertThat(StateEncryption.NONE.sealed(PLACE, DOCUMENT)).isEqualTo(DOCUMENT);
    }

    @Test
    void after_a_rotation_the_old_key_reads_and_the_new_one_writes() {
        StateEncryption rotated = StateEncryption.with(passphrase("a fresh passphrase"), passphrase("correct horse battery"));

        assertThat(opened(rotated, sealed())).isEqualTo(DOCUMENT);
        byte[] rewritten = rotated.sealed(PLACE, DOCUMENT);

        assertThat(StateEncryption.with(passphrase("a fresh passphrase")).opened("state", rewritten, "f"))
                .isEqualTo(DOCUMENT);
        assertThatThrownBy(() -> ours.opened("state", rewritten, "f")).isInstanceOf(UserError.class);
    }

    @Test
    void with_only_a_fallback_it_decrypts_but_writes_plaintext() {
        StateEncryption leaving = new StateEncryption(Optional.empty(), List.of(passphrase("correct horse battery")), true);

        assertThat(opened(leaving, sealed())).isEqualTo(DOCUMENT);
        assertThat(leaving.sealed(PLACE, DOCUMENT)).isEqualTo(DOCUMENT);
    }

    @Test
    void a_record_decrypts_only_with_its_own_number_and_file() {
        EncryptionEnvelope journal = ours.envelope(new EncryptionContext("journal", "lineage", 8));
        String first = journal.seal(1, "one");
        String second = journal.seal(2, "two");
        EncryptionEnvelope again = ours.envelope(journal.header(), "the journal");
        EncryptionEnvelope other = ours.envelope(new EncryptionContext("journal", "lineage", 8));

        assertThat(again.place()).isEqualTo(new EncryptionContext("journal", "lineage", 8));
        assertThat(List.of(again.open(1, first, "j"), again.open(2, second, "j")))
                .containsExactly("one", "two");
        assertThatThrownBy(() -> again.open(1, second, "the journal"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("the journal")
                .hasMessageContaining("record 1");
        assertThatThrownBy(() -> other.open(1, first, "j")).isInstanceOf(UserError.class);
        assertThatThrownBy(() -> again.open(1, "no base64!", "j")).isInstanceOf(UserError.class);
    }

    @Test
    void reports_a_header_in_a_newer_format() {
        assertThatThrownBy(() -> opened(ours, sealed().replace("{\"sealed\":1", "{\"sealed\":2")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("newer skep (format 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"memory_kib\":2000000000",
                "\"memory_kib\":1",
                "\"memory_kib\":-8192",
                "\"memory_kib\":\"much\"",
                "\"memory_kib\":99999999999999999999"
            })
    void rejects_a_forged_memory_cost(String forged) {
        assertThatThrownBy(() -> opened(ours, sealed().replace("\"memory_kib\":8192", forged)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("state.json");
    }

    @Test
    void rejects_forged_passes_lanes_algorithms_and_salts() {
        for (String[] forged : new String[][] {
            {"\"passes\":1", "\"passes\":100000"},
            {"\"lanes\":1", "\"lanes\":4096"},
            {"argon2id", "md5"},
            {"AAAAAAAAAAAAAAAAAAAAAA==", "AAAA"},
            {"AAAAAAAAAAAAAAAAAAAAAA==", "?"}
        }) {
            assertThatThrownBy(() -> opened(ours, sealed().replace(forged[0], forged[1])))
                    .as(forged[1])
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("state.json");
        }
    }

    @Test
    void rejects_a_short_passphrase() {
        assertThatThrownBy(() -> new Passphrase("hunter2"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("12 characters")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void encrypts_with_the_recommended_parameters() {
        StateEncryption real = StateEncryption.with(new Passphrase("correct horse battery"));

        String kept = new String(real.sealed(PLACE, DOCUMENT), StandardCharsets.UTF_8);

        assertThat(kept).contains("\"memory_kib\":65536,\"passes\":3,\"lanes\":4");
        assertThat(opened(real, kept)).isEqualTo(DOCUMENT);
    }
}
