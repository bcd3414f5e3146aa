package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import io.skep.cli.acceptance.LocalCommand.Running;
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

/** A real engine that the plain docker command reaches over TLS, while its certificates end, are mended and made anew. */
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
    void a_host_is_declared() throws IOException, InterruptedException {
        example = Example.written(TOPOLOGY, "certificates", root);
    }

    @AfterAll
    void nothing_is_left_even_when_a_test_failed() throws IOException, InterruptedException {
        Files.writeString(example.directory().resolve("stop"), "");
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void a_certificate_that_has_ended_is_told_of_and_mended_by_a_plan() throws Exception {
        example.skep().must("apply", "-auto-approve");

        assertThat(docker("version").text()).contains("certificate has expired");
        assertThat(example.skep().run("status").text()).contains("The certificate of the engine on one expired on");
        example.edit("valid  = \"1s\"", "sans   = [\"docker.example\"]");
        Finished plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exit()).as(plan.text()).isEqualTo(2);
        assertThat(plan.text()).contains("certificate = \"expired on ");
        example.skep().must("apply", "-auto-approve");

        assertThat(docker("version", "--format", "{{.Server.Os}}").text()).isEqualTo("linux\n");
        assertThat(docker("run", "-d", "--name", "stays", "web:1", "sleep", "10000")
                        .exit())
                .isZero();
        nothingIsLeftToDo();
    }

    @Test
    @Order(2)
    void keys_are_for_their_owners_alone_and_nobody_gets_in_without_one() throws Exception {
        assertThat(example.lab().on("one", "stat", "-c", "%a %U", "/etc/docker/server-key.pem"))
                .containsExactly("400 root");
        Finished nobody =
                sh("unset DOCKER_CERT_PATH; docker --tls --tlscacert " + files().resolve("ca.pem") + " version");
        assertThat(nobody.exit()).isNotZero();
        // In TLS 1.3 the client is writing its request already when the engine refuses and hangs up.
        assertThat(nobody.text())
                .containsAnyOf("certificate required", "bad certificate", "connection reset by peer", "broken pipe");
        Finished plain = sh("unset DOCKER_TLS_VERIFY DOCKER_CERT_PATH; docker version");
        assertThat(plain.text()).contains("HTTP request to an HTTPS server");
        Finished config = new LocalCommand(
                        example.directory(),
                        "sh",
                        "-c",
                        "unset DOCKER_HOST; docker $(" + skep() + " config one) version --format '{{.Server.Os}}'")
                .run();
        assertThat(config.text()).isEqualTo("linux\n");
    }

    @Test
    @Order(3)
    void the_authority_is_made_anew_under_a_client_that_asks_on_and_on_and_none_of_its_requests_is_refused()
            throws Exception {
        Path stop = example.directory().resolve("stop");
        Running asking = new LocalCommand(
                        example.directory(),
                        "sh",
                        "-c",
                        "eval \"$(" + skep() + " env -shell=sh one)\"; while [ ! -e stop ]; do"
                                + " docker version --format 'answered by {{.Server.Os}}' || echo refused; done")
                .started();
        String started = container();

        moreAnswers(asking);
        example.edit("rotate { ca = 0 }", "rotate { ca = 1 }");
        example.skep().must("apply", "-auto-approve");
        moreAnswers(asking);
        assertThat(authorities(files().resolve("ca.pem"))).isEqualTo(2);
        nothingIsLeftToDo();
        example.edit("overlap = \"1h\"", "overlap = \"0s\"");
        example.skep().must("apply", "-auto-approve");
        moreAnswers(asking);
        Files.writeString(stop, "");
        List<String> told = asking.finished().text().lines().distinct().toList();

        assertThat(told).containsExactly("answered by linux");
        assertThat(authorities(files().resolve("ca.pem"))).isEqualTo(1);
        assertThat(container())
                .as("a container goes on where the engine can keep it")
                .isEqualTo(started);
        nothingIsLeftToDo();
    }

    @Test
    @Order(4)
    void a_name_that_the_certificate_lacks_is_refused_until_it_is_written_and_a_near_end_is_told() throws Exception {
        String asking =
                "cd $DOCKER_CERT_PATH; openssl s_client -connect ${DOCKER_HOST#tcp://} -CAfile ca.pem -cert cert.pem -key key.pem -verify_hostname other.example";
        assertThat(sh(asking).text()).containsIgnoringCase("hostname mismatch");

        // Certificates begin ten minutes early, so that this one is in its last third at once.
        example.edit("sans   = [\"docker.example\"]", "sans = [\"other.example\"]\nvalid = \"4m\"");
        example.skep().must("apply", "-auto-approve");

        assertThat(sh(asking).text()).contains("Verified peername: other.example");
        assertThat(example.skep().run("status").text()).contains("The certificate of the engine on one ends on");
    }

    @Test
    @Order(5)
    void destroy_leaves_nothing() throws Exception {
        example.skep().must("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.directory().resolve(".skep/tls")).doesNotExist();
    }

    private void nothingIsLeftToDo() throws InterruptedException {
        Finished plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exit()).as(plan.text()).isZero();
    }

    private static void moreAnswers(Running asking) throws InterruptedException {
        int enough = asking.text().length() + 400;
        for (int tries = 0; tries < 300 && asking.text().length() < enough; tries++) {
            Thread.sleep(100);
        }
        assertThat(asking.text().length()).as(asking.text()).isGreaterThanOrEqualTo(enough);
    }

    private String container() throws InterruptedException {
        return docker("inspect", "--format", "{{.State.Pid}} {{.State.StartedAt}} {{.State.Running}}", "stays")
                .text();
    }

    private static int authorities(Path file) throws IOException {
        return Files.readString(file).split("BEGIN CERTIFICATE", -1).length - 1;
    }

    private Finished docker(String... words) throws InterruptedException {
        return sh("docker '" + String.join("' '", words) + "'");
    }

    /** A line typed in a shell that was told of the engine. */
    private Finished sh(String line) throws InterruptedException {
        return new LocalCommand(example.directory(), "sh", "-c", "eval \"$(" + skep() + " env -shell=sh one)\"; " + line)
                .run();
    }

    private static Path skep() {
        return Skep.LAUNCHER;
    }

    private Path files() {
        return example.directory().resolve(".skep/tls/alice");
    }
}
