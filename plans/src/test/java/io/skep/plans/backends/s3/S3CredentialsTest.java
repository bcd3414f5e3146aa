package io.skep.plans.backends.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class S3CredentialsTest {
    @TempDir
    Path home;

    private void writeCredentialsFile() throws Exception {
        Files.createDirectories(home.resolve(".aws"));
        Files.writeString(home.resolve(".aws/credentials"), """
                # mine
                [default]
                aws_access_key_id = one
                aws_secret_access_key=first=secret

                [other]
                aws_access_key_id = two
                aws_secret_access_key = second
                aws_session_token = session
                """);
    }

    @Test
    void prefers_the_environment_to_the_file() throws Exception {
        writeCredentialsFile();
        Map<String, String> environment = Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "CANARY");

        S3Credentials credentials = S3Credentials.find(environment, home);

        assertThat(credentials).isEqualTo(new S3Credentials("id", "CANARY", Optional.empty()));
        assertThat(credentials.toString()).contains("id").doesNotContain("CANARY");
    }

    @Test
    void reads_a_profile_from_the_file() throws Exception {
        writeCredentialsFile();

        assertThat(S3Credentials.find(Map.of(), home))
                .isEqualTo(new S3Credentials("one", "first=secret", Optional.empty()));
        assertThat(S3Credentials.find(Map.of("AWS_PROFILE", "other"), home))
                .isEqualTo(new S3Credentials("two", "second", Optional.of("session")));
    }

    @Test
    void explains_how_to_provide_missing_credentials() throws Exception {
        assertThatThrownBy(() -> S3Credentials.find(Map.of(), home))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("AWS_ACCESS_KEY_ID");
        writeCredentialsFile();
        assertThatThrownBy(() -> S3Credentials.find(Map.of("AWS_PROFILE", "nobody"), home))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("~/.aws/credentials");
    }
}
