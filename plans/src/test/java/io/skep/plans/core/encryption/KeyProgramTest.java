package io.skep.plans.core.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.encryption.Passphrase.Argon2;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyProgramTest {
    private static final EncryptionContext CONTEXT = new EncryptionContext("state", "lineage", 1);
    private static final byte[] DOCUMENT = "{}\n".getBytes(StandardCharsets.UTF_8);
    private static final String KEY = "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=";

    @TempDir
    Path directory;

    /** Creates a key program that logs its requests to the file {@code asked}. */
    private KeyProgram program(String... lines) throws IOException {
        String script = "read -r request; echo \"$request\" >>asked\n" + String.join("\n", lines) + "\n";
        Files.writeString(directory.resolve("key.sh"), script);
        return new KeyProgram(List.of("/bin/sh", "key.sh", "an argument"), directory, 10);
    }

    private KeyProgram workingProgram() throws IOException {
        return program(
                "case $request in",
                "*'\"new\"'*) echo '{\"key\": \"" + KEY + "\", \"handle\": {\"id\": \"k1\"}}' ;;",
                "*'\"open\",\"handle\":{\"id\":\"k1\"}'*) echo '{\"key\": \"" + KEY + "\"}' ;;",
                "*) echo 'no such key' >&2; exit 3 ;;",
                "esac");
    }

    @Test
    void requests_a_key_once_and_retrieves_it_by_its_handle() throws Exception {
        StateEncryption writing = new StateEncryption(Optional.of(workingProgram()), List.of(), false);
        byte[] stored = writing.encrypt(CONTEXT, DOCUMENT);
        writing.encrypt(CONTEXT, DOCUMENT);
        StateEncryption reading = new StateEncryption(Optional.of(workingProgram()), List.of(), false);

        assertThat(reading.decrypt("state", stored, "f")).isEqualTo(DOCUMENT);
        assertThat(reading.decrypt("state", stored, "f")).isEqualTo(DOCUMENT);
        assertThat(Files.readAllLines(directory.resolve("asked")))
                .containsExactly(
                        "{\"skep_key\":1,\"act\":\"new\"}",
                        "{\"skep_key\":1,\"act\":\"open\",\"handle\":{\"id\":\"k1\"}}");
        assertThat(new String(stored, StandardCharsets.UTF_8))
                .contains("\"key\":{\"program\":{\"id\":\"k1\"}}")
                .doesNotContain(KEY);
    }

    @Test
    void reports_the_exit_code_and_stderr_of_a_failed_program() throws Exception {
        StateEncryption encryption =
                new StateEncryption(Optional.of(program("echo 'token missing' >&2", "exit 3")), List.of(), false);

        assertThatThrownBy(() -> encryption.encrypt(CONTEXT, DOCUMENT))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("/bin/sh did not return a key: it exited with code 3: token missing");
    }

    @Test
    void rejects_responses_without_a_valid_key() throws Exception {
        for (String response :
                List.of("", "no json", "[]", "{}", "{\"key\":\"AAAA\",\"handle\":1}", "{\"key\":\"" + KEY + "\"}")) {
            StateEncryption encryption =
                    new StateEncryption(Optional.of(program("echo '" + response + "'")), List.of(), false);
            assertThatThrownBy(() -> encryption.encrypt(CONTEXT, DOCUMENT))
                    .as(response)
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("did not return a key")
                    .hasMessageNotContaining(KEY);
        }
    }

    @Test
    void times_out_if_the_program_never_responds() throws Exception {
        program("exec sleep 600");
        StateEncryption encryption = new StateEncryption(
                Optional.of(new KeyProgram(List.of("/bin/sh", "key.sh"), directory, 1)), List.of(), false);

        assertThatThrownBy(() -> encryption.encrypt(CONTEXT, DOCUMENT))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("within 1 s");
    }

    @Test
    void limits_the_size_of_a_response() throws Exception {
        StateEncryption encryption = new StateEncryption(Optional.of(program("yes")), List.of(), false);

        assertThatThrownBy(() -> encryption.encrypt(CONTEXT, DOCUMENT))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("did not return a key");
    }

    @Test
    void names_a_program_that_does_not_exist() {
        StateEncryption encryption =
                new StateEncryption(Optional.of(new KeyProgram(List.of("./nowhere"), directory, 1)), List.of(), false);

        assertThatThrownBy(() -> encryption.encrypt(CONTEXT, DOCUMENT))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Cannot start the key program ./nowhere");
    }

    @Test
    void does_not_run_the_program_for_a_file_encrypted_with_a_passphrase() throws Exception {
        StateEncryption passphrase = new StateEncryption(
                Optional.of(new Passphrase(
                        "correct horse battery", () -> new Argon2(8 * 1024, 1, 1, "AAAAAAAAAAAAAAAAAAAAAA=="))),
                List.of(),
                false);
        byte[] stored = passphrase.encrypt(CONTEXT, DOCUMENT);
        StateEncryption program = new StateEncryption(Optional.of(workingProgram()), List.of(), false);

        assertThatThrownBy(() -> program.decrypt("state", stored, "f"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("No configured key decrypts f");
        assertThat(directory.resolve("asked")).doesNotExist();
    }
}
