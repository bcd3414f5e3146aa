package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.Desk.Done;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands that connect to an engine over TLS, using a mock engine that requires a client certificate. */
class EnvTest {
    @TempDir
    private Path store;

    private Desk desk;
    private EngineOverTls engine;
    private String url = "";

    @BeforeEach
    void start_engine() throws Exception {
        desk = new Desk(store);
        desk.type("create", "-d", "none", "--url", "tcp://127.0.0.1:1", "first");
        engine = EngineOverTls.of(store);
        url = engine.url();
        desk.type("create", "-d", "none", "--url", url, "web");
    }

    @AfterEach
    void stop_engine() {
        engine.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "bash ~ export DOCKER_HOST=\"URL\" ~ # eval $(docker-machine env --shell bash web)",
                "fish ~ set -gx DOCKER_HOST \"URL\"; ~ # eval (docker-machine env --shell fish web)",
                "tcsh ~ setenv DOCKER_HOST \"URL\"; ~ : eval `docker-machine env --shell tcsh web`",
                "cmd ~ SET DOCKER_HOST=URL ~ REM \t@FOR /f \"tokens=*\" %i IN ('docker-machine env --shell cmd web') DO @%i",
                "powershell ~ $Env:DOCKER_HOST = \"URL\" ~ # & docker-machine env --shell powershell web | Invoke-Expression",
                "emacs ~ (setenv \"DOCKER_HOST\" \"URL\") ~ ;; (with-temp-buffer (shell-command \"docker-machine env"
                        + " --shell emacs web\" (current-buffer)) (eval-buffer))",
            })
    void prints_the_syntax_of_each_shell(String shell, String line, String hint) {
        Done done = desk.type("env", "--shell", shell.strip(), "web");
        assertThat(done.code()).as(done.err()).isZero();
        assertThat(done.out().lines().toList())
                .hasSize(6)
                .contains(line.strip().replace("URL", url))
                .last()
                .isEqualTo(hint.strip());
    }

    @Test
    void sets_and_unsets_four_variables() {
        assertThat(desk.type("env", "web").out().lines())
                .startsWith(
                        "export DOCKER_TLS_VERIFY=\"1\"",
                        "export DOCKER_HOST=\"" + url + "\"",
                        "export DOCKER_CERT_PATH=\"" + store + "/machines/web\"",
                        "export DOCKER_MACHINE_NAME=\"web\"",
                        "# Run this command to configure your shell: ");
        assertThat(desk.type("env", "-u", "--no-proxy").out().lines())
                .startsWith(
                        "unset DOCKER_TLS_VERIFY",
                        "unset DOCKER_HOST",
                        "unset DOCKER_CERT_PATH",
                        "unset DOCKER_MACHINE_NAME",
                        "unset NO_PROXY");
        assertThat(desk.type("env", "-u", "--shell", "powershell").out())
                .startsWith("Remove-Item Env:\\\\DOCKER_TLS_VERIFY\n");
    }

    @Test
    void adds_the_machine_to_no_proxy() {
        String address = url.substring("tcp://".length());
        assertThat(desk.type("env", "--no-proxy", "web").out()).contains("export NO_PROXY=\"" + address + "\"");
        desk.with("no_proxy", "localhost");
        assertThat(desk.type("env", "--no-proxy", "web").out())
                .contains("export no_proxy=\"localhost," + address + "\"");
    }

    @Test
    void connects_to_the_engine_with_the_client_certificate() {
        assertThat(desk.type("version", "web").out()).isEqualTo("28.5.2\n");
        assertThat(desk.type("config", "web").out())
                .isEqualTo("""
                        --tlsverify
                        --tlscacert="STORE/machines/web/ca.pem"
                        --tlscert="STORE/machines/web/cert.pem"
                        --tlskey="STORE/machines/web/key.pem"
                        -H=URL
                        """.replace("STORE", store.toString()).replace("URL", url));
        desk.with("DOCKER_HOST", url);
        assertThat(desk.type("ls", "--filter", "name=web").out())
                .containsPattern("web +\\* +none +Running +" + url + " +v28.5.2");
        assertThat(desk.type("active").out()).isEqualTo("web\n");
    }

    @Test
    void uses_the_certificates_that_the_machine_was_created_with() {
        Desk other = new Desk(store.resolve("other"));
        String certificates = store.resolve("certs") + "/";
        other.type(
                "--tls-ca-cert=" + certificates + "ca.pem",
                "--tls-ca-key=" + certificates + "ca-key.pem",
                "--tls-client-cert=" + certificates + "cert.pem",
                "--tls-client-key=" + certificates + "key.pem",
                "create",
                "-d",
                "none",
                "--url",
                url,
                "web");
        assertThat(other.type("version", "web").out()).isEqualTo("28.5.2\n");
    }

    @Test
    void does_not_blame_the_certificates_if_swarm_is_not_running() {
        String discovery = "--swarm-discovery=token://x";
        String address = "--swarm-host=tcp://0.0.0.0:1";
        desk.type("create", "-d", "none", "--url", url, "--swarm-master", discovery, address, "pool");
        assertThat(desk.type("env", "--swarm", "pool").err())
                .contains("Maybe swarm is not started")
                .doesNotContain("regenerate-certs");
    }

    @Test
    void rejects_a_server_certificate_from_another_ca() {
        Desk other = new Desk(store.resolve("other"));
        other.type("create", "-d", "none", "--url", url, "web");
        Done done = other.type("env", "web");
        assertThat(done.code()).isEqualTo(1);
        assertThat(done.out()).isEmpty();
        assertThat(done.err())
                .contains("error validating certificates for host \"" + url.substring(6) + "\"", "regenerate-certs");
    }
}
