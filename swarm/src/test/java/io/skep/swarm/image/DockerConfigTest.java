package io.skep.swarm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DockerConfigTest {

    private static final String SHOP = "registry.shop:5000";

    @TempDir
    private Path directory;

    @Test
    void finds_credentials_stored_by_docker_login() throws Exception {
        RegistryCredentials credentials = credentialsFrom(
                        "{\"auths\":{\"%s\":{\"auth\":\"%s\"}}}".formatted(SHOP, base64("ann:pass:word")))
                .orElseThrow();

        assertThat(credentials.user()).isEqualTo("ann");
        assertThat(credentials.revealPassword()).isEqualTo("pass:word");
        assertThat(credentials.revealToken()).isEmpty();
    }

    @Test
    void finds_credentials_stored_under_a_full_url() throws Exception {
        assertThat(credentialsFrom(
                        "{\"auths\":{\"https://%s/v1/\":{\"auth\":\"%s\"}}}".formatted(SHOP, base64("ann:x"))))
                .isPresent();
    }

    @Test
    void prefers_the_exact_server_and_skips_empty_entries() throws Exception {
        String old = "\"https://%s/v1/\":{\"auth\":\"%s\"}".formatted(SHOP, base64("old:x"));
        String exact = "\"%s\":{\"auth\":\"%s\"}".formatted(SHOP, base64("ann:x"));

        assertThat(credentialsFrom("{\"auths\":{%s,%s}}".formatted(old, exact))
                        .orElseThrow()
                        .user())
                .isEqualTo("ann");
        assertThat(credentialsFrom("{\"auths\":{\"%s\":{},\"http://%s\":{},%s}}".formatted(SHOP, SHOP, old))
                        .orElseThrow()
                        .user())
                .isEqualTo("old");
    }

    @Test
    void reads_an_identity_token() throws Exception {
        RegistryCredentials credentials = credentialsFrom(
                        "{\"auths\":{\"%s\":{\"identitytoken\":\"tok\"}}}".formatted(SHOP))
                .orElseThrow();

        assertThat(credentials.revealToken()).contains("tok");
    }

    @Test
    void finds_nothing_for_another_server_or_without_a_config_file() throws Exception {
        assertThat(credentialsFrom("{\"auths\":{\"registry.other\":{\"auth\":\"%s\"}}}".formatted(base64("ann:x"))))
                .isEmpty();
        assertThat(new DockerConfig(Optional.of(directory.resolve("none")), List.of()).find(SHOP))
                .isEmpty();
        assertThat(DockerConfig.of(Map.of()).find(SHOP)).isEmpty();
    }

    @Test
    void prefers_docker_config_over_the_home_directory() {
        assertThat(DockerConfig.of(Map.of("HOME", "/home/ann")).directory()).contains(Path.of("/home/ann/.docker"));
        assertThat(DockerConfig.of(Map.of("HOME", "/home/ann", "DOCKER_CONFIG", "/run/docker"))
                        .directory())
                .contains(Path.of("/run/docker"));
    }

    @Test
    void prefers_the_per_server_helper_over_the_default_store() throws Exception {
        String helper = installHelper(
                "read server; echo \"{\\\"Username\\\":\\\"for $server\\\",\\\"Secret\\\":\\\"s3cret\\\"}\"");
        RegistryCredentials credentials = credentialsFrom(
                        "{\"credsStore\":\"none-such\",\"credHelpers\":{\"%s\":\"%s\"}}".formatted(SHOP, helper))
                .orElseThrow();

        assertThat(credentials.user()).isEqualTo("for " + SHOP);
        assertThat(credentials.revealPassword()).isEqualTo("s3cret");
    }

    @Test
    void handles_a_token_or_no_credentials_from_a_helper() throws Exception {
        String token = installHelper("cat >/dev/null; echo '{\"Username\":\"<token>\",\"Secret\":\"tok\"}'");
        assertThat(credentialsFrom("{\"credsStore\":\"%s\"}".formatted(token))
                        .orElseThrow()
                        .revealToken())
                .contains("tok");

        String nothing = installHelper("cat >/dev/null; echo 'credentials not found in native keychain'; exit 1");
        assertThat(credentialsFrom("{\"credsStore\":\"%s\"}".formatted(nothing)))
                .isEmpty();
    }

    @Test
    void names_a_failing_helper_without_quoting_its_output() throws Exception {
        String helper = installHelper("cat >/dev/null; echo s3cret; echo s3cret >&2; exit 3");

        assertThatThrownBy(() -> credentialsFrom("{\"credsStore\":\"%s\"}".formatted(helper)))
                .isInstanceOf(RemoteException.class)
                .hasMessageContainingAll("docker-credential-", SHOP, "exit code 3")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void does_not_quote_malformed_credentials() {
        assertThatThrownBy(() -> credentialsFrom("{\"auths\":{\"%s\":{\"auth\":\"s3cret!\"}}}".formatted(SHOP)))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("Run `docker login` again")
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
        assertThatThrownBy(() -> credentialsFrom("s3cret"))
                .hasMessageContaining("is not valid JSON")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void hides_credentials_in_to_string() {
        assertThat(RegistryCredentials.of("ann", "s3cret")).hasToString("(login)");
    }

    private Optional<RegistryCredentials> credentialsFrom(String config)
            throws IOException, RemoteException, InterruptedException {
        Files.writeString(directory.resolve("config.json"), config);
        return new DockerConfig(Optional.of(directory), List.of(directory)).find(SHOP);
    }

    private String installHelper(String script) throws IOException {
        Path program = Files.createTempFile(directory, "docker-credential-", "");
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return program.getFileName().toString().substring("docker-credential-".length());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
