package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the Docker CLI reaches a real engine over TLS while its certificates expire, are renewed and are rotated.
 */
@Tag("slow")
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CertificatesTest {

    private static final String TOPOLOGY = """
            skep {
              name = "certificates"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox"]
            }

            host "one" {
              driver "lab" {}
              engine {
                preload = [archive.web.file]
                options = { "live-restore" = true }
                tls {
                  listen = "0.0.0.0:2376"
                  valid  = "1s"
                }
              }
            }

            tls {
              clients = ["alice"]
              overlap = "1h"
              rotate { ca = 0 }
            }
            """;

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "certificates", root);
    }

    @AfterAll
    void stopClientAndRemoveHosts() throws IOException, InterruptedException {
        Files.writeString(example.directory().resolve("stop"), "");
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void reports_and_renews_an_expired_certificate() throws Exception {
        example.skep().succeed("apply", "-auto-approve");

        assertThat(docker("version").text()).contains("certificate has expired");
        assertThat(example.skep().run("status").text()).contains("The certificate of the engine on one expired on");
        example.edit("valid  = \"1s\"", "sans   = [\"docker.example\"]");
        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isEqualTo(2);
        assertThat(plan.text()).contains("certificate = \"expired on ");
        example.skep().succeed("apply", "-auto-approve");

        assertThat(docker("version", "--format", "{{.Server.Os}}").text()).isEqualTo("linux\n");
        assertThat(docker("run", "-d", "--name", "stays", "web:1", "sleep", "10000")
                        .exitCode())
                .isZero();
        assertPlanIsEmpty();
    }

    @Test
    @Order(2)
    void keys_are_readable_only_by_their_owner_and_clients_need_a_certificate() throws Exception {
        assertThat(example.lab().exec("one", "stat", "-c", "%a %U", "/etc/docker/server-key.pem"))
                .containsExactly("400 root");
        Result withoutCertificate = sh("unset DOCKER_CERT_PATH; docker --tls --tlscacert "
                + clientCertDirectory().resolve("ca.pem") + " version");
        assertThat(withoutCertificate.exitCode()).isNotZero();
        // In TLS 1.3, the client is already sending its request when the engine rejects it and closes the connection.
        assertThat(withoutCertificate.text())
                .containsAnyOf("certificate required", "bad certificate", "connection reset by peer", "broken pipe");
        Result plain = sh("unset DOCKER_TLS_VERIFY DOCKER_CERT_PATH; docker version");
        assertThat(plain.text()).contains("HTTP request to an HTTPS server");
        Result config = new LocalCommand(
                        example.directory(),
                        "sh",
                        "-c",
                        "unset DOCKER_HOST; docker $(" + launcher() + " config one) version --format '{{.Server.Os}}'")
                .run();
        assertThat(config.text()).isEqualTo("linux\n");
    }

    @Test
    @Order(3)
    void rotates_the_ca_without_failing_a_request_of_a_polling_client() throws Exception {
        Path stop = example.directory().resolve("stop");
        RunningProcess client = new LocalCommand(
                        example.directory(),
                        "sh",
                        "-c",
                        "eval \"$(" + launcher() + " env -shell=sh one)\"; while [ ! -e stop ]; do"
                                + " docker version --format 'answered by {{.Server.Os}}' || echo refused; done")
                .start();
        String initialStatus = containerStatus();

        awaitMoreResponses(client);
        example.edit("rotate { ca = 0 }", "rotate { ca = 1 }");
        example.skep().succeed("apply", "-auto-approve");
        awaitMoreResponses(client);
        assertThat(countCertificates(clientCertDirectory().resolve("ca.pem"))).isEqualTo(2);
        assertPlanIsEmpty();
        example.edit("overlap = \"1h\"", "overlap = \"0s\"");
        example.skep().succeed("apply", "-auto-approve");
        awaitMoreResponses(client);
        Files.writeString(stop, "");
        List<String> responses = client.await().text().lines().distinct().toList();

        assertThat(responses).containsExactly("answered by linux");
        assertThat(countCertificates(clientCertDirectory().resolve("ca.pem"))).isEqualTo(1);
        assertThat(containerStatus())
                .as("live-restore keeps the container running")
                .isEqualTo(initialStatus);
        assertPlanIsEmpty();
    }

    @Test
    @Order(4)
    void adds_a_missing_san_and_reports_an_upcoming_expiry() throws Exception {
        String verifyHostname =
                "cd $DOCKER_CERT_PATH; openssl s_client -connect ${DOCKER_HOST#tcp://} -CAfile ca.pem -cert cert.pem -key key.pem -verify_hostname other.example";
        assertThat(sh(verifyHostname).text()).containsIgnoringCase("hostname mismatch");

        // Certificates are backdated by ten minutes, so this one is immediately in the last third of its lifetime.
        example.edit("sans   = [\"docker.example\"]", "sans = [\"other.example\"]\nvalid = \"4m\"");
        example.skep().succeed("apply", "-auto-approve");

        assertThat(sh(verifyHostname).text()).contains("Verified peername: other.example");
        assertThat(example.skep().run("status").text()).contains("The certificate of the engine on one expires on");
    }

    @Test
    @Order(5)
    void destroy_leaves_nothing() throws Exception {
        example.skep().succeed("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.directory().resolve(".skep/tls")).doesNotExist();
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }

    private static void awaitMoreResponses(RunningProcess client) throws InterruptedException {
        int targetLength = client.text().length() + 400;
        Await.that("the client gets more responses")
                .eagerly()
                .until(client::text, text -> text.length() >= targetLength);
    }

    private String containerStatus() throws InterruptedException {
        return docker("inspect", "--format", "{{.State.Pid}} {{.State.StartedAt}} {{.State.Running}}", "stays")
                .text();
    }

    private static int countCertificates(Path file) throws IOException {
        return Files.readString(file).split("BEGIN CERTIFICATE", -1).length - 1;
    }

    private Result docker(String... args) throws InterruptedException {
        return sh("docker '" + String.join("' '", args) + "'");
    }

    /** Runs a command line in a shell that has evaluated {@code skep env} for the engine. */
    private Result sh(String line) throws InterruptedException {
        return new LocalCommand(
                        example.directory(), "sh", "-c", "eval \"$(" + launcher() + " env -shell=sh one)\"; " + line)
                .run();
    }

    private static Path launcher() {
        return Skep.LAUNCHER;
    }

    private Path clientCertDirectory() {
        return example.directory().resolve(".skep/tls/alice");
    }
}
