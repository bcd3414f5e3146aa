package io.skep.plans.core.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.encryption.Passphrase.Argon2;
import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateEncryptionTest {
    private static final EncryptionContext CONTEXT = new EncryptionContext("state", "lineage", 7);
    private static final byte[] DOCUMENT = "{\"secretive\": \"canary\"}\n".getBytes(StandardCharsets.UTF_8);

    private final StateEncryption defaultEncryption =
            new StateEncryption(Optional.of(passphrase("correct horse battery")), List.of(), false);

    private static Passphrase passphrase(String text) {
        return new Passphrase(text, () -> new Argon2(8 * 1024, 1, 1, "AAAAAAAAAAAAAAAAAAAAAA=="));
    }

    private String encryptDocument() {
        return new String(defaultEncryption.encrypt(CONTEXT, DOCUMENT), StandardCharsets.UTF_8);
    }

    private byte[] decrypt(StateEncryption encryption, String stored) {
        return encryption.decrypt("state", stored.getBytes(StandardCharsets.UTF_8), "state.json");
    }

    @Test
    void a_document_round_trips_and_is_unreadable_when_stored() {
        assertThat(encryptDocument())
                .doesNotContain("canary")
                .doesNotContain("horse")
                .contains("\"serial\":7", "argon2id");
        assertThat(decrypt(defaultEncryption, encryptDocument())).isEqualTo(DOCUMENT);
        assertThat(decrypt(
                        new StateEncryption(Optional.of(passphrase("correct horse battery")), List.of(), false),
                        encryptDocument()))
                .isEqualTo(DOCUMENT);
    }

    @Test
    void encrypting_twice_produces_different_bytes() {
        assertThat(encryptDocument().lines().toList())
                .doesNotContainAnyElementsOf(encryptDocument().lines().toList());
    }

    @Test
    void rejects_a_wrong_passphrase() {
        assertThatThrownBy(() -> decrypt(
                        new StateEncryption(Optional.of(passphrase("wrong horse battery")), List.of(), false),
                        encryptDocument()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("No configured key decrypts state.json")
                .hasMessageContaining("fallback")
                .hasMessageNotContaining("wrong horse");
    }

    @Test
    void explains_how_to_configure_a_missing_key() {
        assertThatThrownBy(() -> decrypt(StateEncryption.NONE, encryptDocument()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("state.json is encrypted")
                .hasMessageContaining("SKEP_STATE_PASSPHRASE");
    }

    @Test
    void detects_any_modified_byte() {
        byte[] original = defaultEncryption.encrypt(CONTEXT, DOCUMENT);
        for (int offset = 0; offset < original.length; offset++) {
            byte[] changed = original.clone();
            changed[offset] ^= 1;
            assertThatThrownBy(() -> defaultEncryption.decrypt("state", changed, "state.json"))
                    .as("byte %d", offset)
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("state.json");
        }
    }

    @Test
    void detects_any_truncation() {
        String original = encryptDocument();
        for (int length = 0; length < original.length(); length++) {
            String truncated = original.substring(0, length);
            assertThatThrownBy(() -> decrypt(defaultEncryption, truncated))
                    .as("cut at %d", length)
                    .isInstanceOf(UserError.class);
        }
    }

    @Test
    void rejects_a_record_under_the_header_of_another_file() {
        String header = encryptDocument().lines().toList().get(0);
        String record = encryptDocument().lines().toList().get(1);

        assertThatThrownBy(() -> decrypt(defaultEncryption, header + "\n" + record + "\n"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("modified without the encryption key");
    }

    @Test
    void rejects_a_document_of_another_kind() {
        assertThatThrownBy(() ->
                        defaultEncryption.decrypt("plan", defaultEncryption.encrypt(CONTEXT, DOCUMENT), "my.plan"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("my.plan is a state file, not a plan file");
    }

    @Test
    void rejects_plaintext_when_a_key_is_configured_unless_allowed() {
        String plain = new String(DOCUMENT, StandardCharsets.UTF_8);

        assertThatThrownBy(() -> decrypt(defaultEncryption, plain))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("is not encrypted")
                .hasMessageContaining("skep state rekey");
        assertThat(decrypt(defaultEncryption.allowingPlaintext(), plain)).isEqualTo(DOCUMENT);
        assertThat(decrypt(StateEncryption.NONE, plain)).isEqualTo(DOCUMENT);
        assertThat(StateEncryption.NONE.encrypt(CONTEXT, DOCUMENT)).isEqualTo(DOCUMENT);
    }

    @Test
    void after_a_rotation_the_old_key_reads_and_the_new_one_writes() {
        StateEncryption rotated = new StateEncryption(
                Optional.of(passphrase("a fresh passphrase")), List.of(passphrase("correct horse battery")), false);

        assertThat(decrypt(rotated, encryptDocument())).isEqualTo(DOCUMENT);
        byte[] rewritten = rotated.encrypt(CONTEXT, DOCUMENT);

        assertThat(new StateEncryption(Optional.of(passphrase("a fresh passphrase")), List.of(), false)
                        .decrypt("state", rewritten, "f"))
                .isEqualTo(DOCUMENT);
        assertThatThrownBy(() -> defaultEncryption.decrypt("state", rewritten, "f"))
                .isInstanceOf(UserError.class);
    }

    @Test
    void with_only_a_fallback_it_decrypts_but_writes_plaintext() {
        StateEncryption fallbackOnly =
                new StateEncryption(Optional.empty(), List.of(passphrase("correct horse battery")), true);

        assertThat(decrypt(fallbackOnly, encryptDocument())).isEqualTo(DOCUMENT);
        assertThat(fallbackOnly.encrypt(CONTEXT, DOCUMENT)).isEqualTo(DOCUMENT);
    }

    @Test
    void a_record_decrypts_only_with_its_own_number_and_file() {
        EncryptionEnvelope journal = defaultEncryption.envelope(new EncryptionContext("journal", "lineage", 8));
        String first = journal.encrypt(1, "one");
        String second = journal.encrypt(2, "two");
        EncryptionEnvelope reopened = defaultEncryption.envelope(journal.header(), "the journal");
        EncryptionEnvelope other = defaultEncryption.envelope(new EncryptionContext("journal", "lineage", 8));

        assertThat(reopened.context()).isEqualTo(new EncryptionContext("journal", "lineage", 8));
        assertThat(List.of(reopened.decrypt(1, first, "j"), reopened.decrypt(2, second, "j")))
                .containsExactly("one", "two");
        assertThatThrownBy(() -> reopened.decrypt(1, second, "the journal"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("the journal")
                .hasMessageContaining("record 1");
        assertThatThrownBy(() -> other.decrypt(1, first, "j")).isInstanceOf(UserError.class);
        assertThatThrownBy(() -> reopened.decrypt(1, "no base64!", "j")).isInstanceOf(UserError.class);
    }

    @Test
    void reports_a_header_in_a_newer_format() {
        assertThatThrownBy(
                        () -> decrypt(defaultEncryption, encryptDocument().replace("{\"sealed\":1", "{\"sealed\":2")))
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
        assertThatThrownBy(() -> decrypt(defaultEncryption, encryptDocument().replace("\"memory_kib\":8192", forged)))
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
            assertThatThrownBy(
                            () -> decrypt(defaultEncryption, encryptDocument().replace(forged[0], forged[1])))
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
        StateEncryption recommended =
                new StateEncryption(Optional.of(new Passphrase("correct horse battery")), List.of(), false);

        String stored = new String(recommended.encrypt(CONTEXT, DOCUMENT), StandardCharsets.UTF_8);

        assertThat(stored).contains("\"memory_kib\":65536,\"passes\":3,\"lanes\":4");
        assertThat(decrypt(recommended, stored)).isEqualTo(DOCUMENT);
    }
}
