package io.skep.plans.core.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyBundleTest {
    private static final StateEncryption ENCRYPTION =
            new StateEncryption(Optional.of(new Passphrase("not-a-secret-fixture")), List.of(), false);
    private static final String CA = "tls/authority.json";

    private static KeyBundle bundle(String name, String content) {
        return new KeyBundle("lineage", new TreeMap<>(Map.of(name, content)));
    }

    @Test
    void decrypts_format_1() throws IOException {
        try (InputStream fixture = Objects.requireNonNull(getClass().getResourceAsStream("keys-1.json"))) {
            assertThat(KeyBundle.decrypt(fixture.readAllBytes(), "keys-1.json", ENCRYPTION))
                    .isEqualTo(bundle("keys/lab_ed25519", "a key\n"));
        }
    }

    @Test
    void decrypts_format_2() throws IOException {
        try (InputStream fixture = Objects.requireNonNull(getClass().getResourceAsStream("keys-2.json"))) {
            assertThat(KeyBundle.decrypt(fixture.readAllBytes(), "keys-2.json", ENCRYPTION))
                    .isEqualTo(bundle("keys/swarm_unlock_key", "a key\n"));
        }
    }

    @Test
    void a_bundle_is_neither_written_nor_read_unencrypted() {
        assertThatThrownBy(() -> bundle(CA, "ca").encrypt(StateEncryption.NONE))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> KeyBundle.decrypt(
                        "{}".getBytes(StandardCharsets.UTF_8), "keys", ENCRYPTION.allowingPlaintext()))
                .hasMessageContaining("not encrypted");
    }

    @Test
    void a_file_outside_the_key_directories_is_refused() {
        byte[] bytes = bundle("tls/../key.pem", "x").encrypt(ENCRYPTION);

        assertThatThrownBy(() -> KeyBundle.decrypt(bytes, "keys", ENCRYPTION))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("outside");
    }

    @Test
    void a_reader_without_the_lock_keeps_what_a_running_apply_has_just_written(@TempDir Path path) throws IOException {
        KeyDirectory directory = new KeyDirectory(path);
        directory.restore(bundle(CA, "old"), directory.syncedVersions(), false);
        Files.writeString(path.resolve(CA), "not yet uploaded");

        directory.restore(bundle(CA, "old"), directory.syncedVersions(), false);
        assertThat(path.resolve(CA)).hasContent("not yet uploaded");

        assertThat(directory.restore(bundle(CA, "old"), directory.syncedVersions(), true))
                .hasSize(1);
        assertThat(path.resolve(CA)).hasContent("old");
    }
}
