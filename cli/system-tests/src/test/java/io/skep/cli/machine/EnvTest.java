package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.MachineCliFixture.Result;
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

    private MachineCliFixture cli;
    private MockTlsEngine engine;
    private String url = "";

    @BeforeEach
    void start_engine() throws Exception {
        cli = new MachineCliFixture(store);
        cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:1", "first");
        engine = MockTlsEngine.start(store);
        url = engine.url();
        cli.run("create", "-d", "none", "--url", url, "web");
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
        Result result = cli.run("env", "--shell", shell.strip(), "web");
        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out().lines().toList())
                .hasSize(6)
                .contains(line.strip().replace("URL", url))
                .last()
                .isEqualTo(hint.strip());
    }

    @Test
    void sets_and_unsets_four_variables() {
        assertThat(cli.run("env", "web").out().lines())
                .startsWith(
                        "export DOCKER_TLS_VERIFY=\"1\"",
                        "export DOCKER_HOST=\"" + url + "\"",
                        "export DOCKER_CERT_PATH=\"" + store + "/machines/web\"",
                        "export DOCKER_MACHINE_NAME=\"web\"",
                        "# Run this command to configure your shell: ");
        assertThat(cli.run("env", "-u", "--no-proxy").out().lines())
                .startsWith(
                        "unset DOCKER_TLS_VERIFY",
                        "unset DOCKER_HOST",
                        "unset DOCKER_CERT_PATH",
                        "unset DOCKER_MACHINE_NAME",
                        "unset NO_PROXY");
        assertThat(cli.run("env", "-u", "--shell", "powershell").out())
                .startsWith("Remove-Item Env:\\\\DOCKER_TLS_VERIFY\n");
    }

    @Test
    void adds_the_machine_to_no_proxy() {
        String address = url.substring("tcp://".length());
        assertThat(cli.run("env", "--no-proxy", "web").out()).contains("export NO_PROXY=\"" + address + "\"");
        cli.withEnv("no_proxy", "localhost");
        assertThat(cli.run("env", "--no-proxy", "web").out()).contains("export no_proxy=\"localhost," + address + "\"");
    }

    @Test
    void connects_to_the_engine_with_the_client_certificate() {
        assertThat(cli.run("version", "web").out()).isEqualTo("28.5.2\n");
        assertThat(cli.run("config", "web").out())
                .isEqualTo("""
                        --tlsverify
                        --tlscacert="STORE/machines/web/ca.pem"
                        --tlscert="STORE/machines/web/cert.pem"
                        --tlskey="STORE/machines/web/key.pem"
                        -H=URL
                        """.replace("STORE", store.toString()).replace("URL", url));
        cli.withEnv("DOCKER_HOST", url);
        assertThat(cli.run("ls", "--filter", "name=web").out())
                .containsPattern("web +\\* +none +Running +" + url + " +v28.5.2");
        assertThat(cli.run("active").out()).isEqualTo("web\n");
    }

    @Test
    void uses_the_certificates_that_the_machine_was_created_with() {
        MachineCliFixture other = new MachineCliFixture(store.resolve("other"));
        String certificates = store.resolve("certs") + "/";
        other.run(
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
        assertThat(other.run("version", "web").out()).isEqualTo("28.5.2\n");
    }

    @Test
    void does_not_blame_the_certificates_if_swarm_is_not_running() {
        String discovery = "--swarm-discovery=token://x";
        String address = "--swarm-host=tcp://0.0.0.0:1";
        cli.run("create", "-d", "none", "--url", url, "--swarm-master", discovery, address, "pool");
        assertThat(cli.run("env", "--swarm", "pool").err())
                .contains("Maybe swarm is not started")
                .doesNotContain("regenerate-certs");
    }

    @Test
    void rejects_a_server_certificate_from_another_ca() {
        MachineCliFixture other = new MachineCliFixture(store.resolve("other"));
        other.run("create", "-d", "none", "--url", url, "web");
        Result result = other.run("env", "web");
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .contains("error validating certificates for host \"" + url.substring(6) + "\"", "regenerate-certs");
    }
}
