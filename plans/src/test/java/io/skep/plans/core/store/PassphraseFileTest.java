package io.skep.plans.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.StateSettings.Encryption;
import io.skep.plans.core.encryption.EncryptionContext;
import io.skep.plans.core.encryption.StateEncryption;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PassphraseFileTest {
    private static final String PASSPHRASE = "correct horse battery";
    private static final byte[] DOCUMENT = "{}".getBytes(UTF_8);
    private static final EncryptionContext CONTEXT = new EncryptionContext("state", "lineage", 1);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void a_byte_order_mark_is_not_part_of_the_passphrase(String charset) throws IOException {
        Files.writeString(directory.resolve("pass"), "\uFEFF" + PASSPHRASE + "\r\n", Charset.forName(charset));

        byte[] encrypted = encryption("SKEP_STATE_PASSPHRASE_FILE", "pass").encrypt(CONTEXT, DOCUMENT);

        assertThat(encryption("SKEP_STATE_PASSPHRASE", PASSPHRASE).decrypt("state", encrypted, "state"))
                .isEqualTo(DOCUMENT);
    }

    @Test
    void still_decrypts_a_state_that_was_encrypted_with_the_byte_order_mark() throws IOException {
        Files.writeString(directory.resolve("pass"), "\uFEFF" + PASSPHRASE + "\n");

        byte[] encrypted =
                encryption("SKEP_STATE_PASSPHRASE", "\uFEFF" + PASSPHRASE).encrypt(CONTEXT, DOCUMENT);

        assertThat(encryption("SKEP_STATE_PASSPHRASE_FILE", "pass").decrypt("state", encrypted, "state"))
                .isEqualTo(DOCUMENT);
    }

    private StateEncryption encryption(String variable, String value) {
        return new EncryptionKeys(directory, Map.of(variable, value)).resolve(Encryption.NONE);
    }
}
