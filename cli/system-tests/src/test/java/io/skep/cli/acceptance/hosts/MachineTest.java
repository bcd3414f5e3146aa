package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests skep invoked as docker-machine on an existing host, whose engine is then queried with the Docker CLI. */
@Tag("slow")
@Tag("hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MachineTest {

    private static final String HOST = """
            skep {
              name = "machine-host"
            }

            host "old" {
              driver "lab" {}
            }
            """;

    /** The topology that docs/guides/docker-machine.md describes. */
    private static final String IMPORT_TOPOLOGY = """
            skep { name = "machine-shop" }
            locals { store = "STORE" }
            host "bravo" {
              driver "generic" {
                address     = "ADDRESS"
                key         = "${local.store}/machines/bravo/lab_ed25519"
                known_hosts = "${local.store}/machines/bravo/known_hosts"
              }
              engine {
                storage_driver = "overlay2"
                data_root      = "/opt/docker"
                labels         = { size = "small", role = "manager", provider = "generic" }
                tls { listen = "0.0.0.0:2376" }
              }
            }
            tls {
              clients = ["me"]
              ca {
                certificate = file("${local.store}/certs/ca.pem")
                key         = sensitive(file("${local.store}/certs/ca-key.pem"))
              }
            }
            """;

    /** Replaces skep's files on a host with those that docker-machine itself would write. */
    private static final String DOCKER_MACHINE_SETUP_SCRIPT = """
            unit=/etc/systemd/system/docker.service.d/10-machine.conf
            rm /etc/docker/daemon.json /etc/systemd/system/docker.socket.d/skep.conf
            mkdir -p "${unit%/*}"
            cat > $unit << END
            [Service]
            ExecStart=
            ExecStart=$(command -v dockerd) -H tcp://0.0.0.0:2376 -H unix:///var/run/docker.sock --storage-driver overlay2 \
            --tlsverify --tlscacert /etc/docker/ca.pem --tlscert /etc/docker/server.pem --tlskey /etc/docker/server-key.pem \
            --label size=small --label role=manager --label provider=generic --data-root=/opt/docker
            Environment=
            END
            systemctl daemon-reload && systemctl stop docker.service docker.socket && systemctl start docker.service
            """;

    @TempDir
    private static Path root;

    private Example host = new Example(Path.of("."), "machine-host");
    private Path program = Path.of(".");
    private Path store = Path.of(".");

    @BeforeAll
    void createHost() throws IOException, InterruptedException {
        host = Example.fromText(HOST, "machine-host", root);
        host.skep().succeed("apply", "-auto-approve");
        store = root.resolve("store");
        program = Files.createSymbolicLink(root.resolve("docker-machine"), Skep.LAUNCHER);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        host.lab().removeAll();
    }

    @Test
    @Order(1)
    void create_installs_an_engine_with_the_command_line_options() throws Exception {
        // The command line from the 2016 talk on swarm mode.
        String line = """
                create --driver generic \
                --generic-ip-address=ADDRESS \
                --generic-ssh-key KEY \
                --engine-storage-driver overlay \
                --engine-opt graph=/opt/docker \
                --engine-label size=small \
                --engine-label role=manager \
                bravo""";
        Path key = host.directory().resolve(".skep/keys/lab_ed25519");
        String commandLine = line.replace("ADDRESS", host.lab().address("old")).replace("KEY", key.toString());
        String output = succeed(commandLine.split(" ", -1));

        assertThat(output)
                .contains("Running pre-create checks...", "Docker is up and running!", "env bravo")
                .contains("This machine uses overlay2");
        assertThat(docker("info", "--format", "{{.Driver}} {{.DockerRootDir}} {{.Labels}}"))
                .startsWith("overlay2 /opt/docker")
                .contains("size=small", "role=manager", "provider=generic");
        assertThat(succeed("ls")).containsPattern("bravo +- +generic +Running +tcp://[0-9.]+:2376 +v\\d");
        assertThat(succeed("env", "--shell", "fish", "bravo"))
                .contains("set -gx DOCKER_CERT_PATH \"" + store + "/machines/bravo\";");
        String script =
                "eval $(./docker-machine env --shell bash bravo) && docker info -f {{.Name}} && ./docker-machine active -t 30";
        assertThat(new LocalCommand(
                                root, Map.of("MACHINE_STORAGE_PATH", store.toString()), List.of("bash", "-c", script))
                        .run()
                        .text())
                .isEqualTo("bravo\nbravo\n");
    }

    @Test
    @Order(2)
    void rejects_a_duplicate_name_and_a_client_without_a_certificate() throws Exception {
        assertThat(run("create", "-d", "none", "--url", "u", "bravo").text())
                .contains("Docker machine \"bravo\" already exists");
        Result withoutCertificate = new LocalCommand(
                        root,
                        Map.of(),
                        List.of("docker", "-H", succeed("url", "bravo").strip(), "ps"))
                .run();
        assertThat(withoutCertificate.exitCode()).isNotZero();
        assertThat(withoutCertificate.text()).contains("HTTPS");
    }

    @Test
    @Order(3)
    void ssh_runs_commands_and_scp_copies_files_in_both_directions() throws Exception {
        Path file = Files.writeString(root.resolve("there"), "hello\n");
        succeed("scp", "-q", file.toString(), "bravo:/tmp/there");
        succeed("scp", "-q", "bravo:/tmp/there", root.resolve("back").toString());

        assertThat(Files.readString(root.resolve("back"))).isEqualTo("hello\n");
        Files.writeString(Files.createDirectory(root.resolve("folder")).resolve("inner"), "within\n");
        succeed("scp", "-q", "-r", root.resolve("folder").toString(), "bravo:/tmp/folder");
        succeed("scp", "-q", "bravo:/tmp/folder/inner", "bravo:/tmp/beside");
        assertThat(host.lab().exec("old", "cat", "/tmp/beside")).containsExactly("within");
        assertThat(succeed("ssh", "bravo", "cat /tmp/there && hostname")).isEqualTo("hello\nbravo\n");
        assertThat(run("ssh", "bravo", "exit 7").exitCode()).isEqualTo(1);
    }

    @Test
    @Order(4)
    void regenerates_server_client_and_ca_certificates() throws Exception {
        String before = certificate();
        succeed("regenerate-certs", "-f", "bravo");
        assertThat(certificate()).isNotEqualTo(before);
        assertThat(docker("ps", "-q")).isEmpty();

        String caCertificate = Files.readString(store.resolve("certs/ca.pem"));
        succeed("regenerate-certs", "-f", "--client-certs", "bravo");
        assertThat(Files.readString(store.resolve("certs/ca.pem"))).isEqualTo(caCertificate);

        Files.move(store.resolve("certs"), store.resolve("former"));
        succeed("regenerate-certs", "-f", "--client-certs", "bravo");
        assertThat(Files.readString(store.resolve("certs/ca.pem"))).isNotEqualTo(caCertificate);
        assertThat(docker("ps", "-q")).isEmpty();
    }

    @Test
    @Order(5)
    void provision_repairs_manual_changes() throws Exception {
        host.lab().exec("old", "sh", "-c", "rm /etc/docker/daemon.json && systemctl restart docker");
        succeed("provision", "bravo");
        assertThat(docker("info", "--format", "{{.DockerRootDir}}")).startsWith("/opt/docker");
    }

    @Test
    @Order(6)
    void restarts_and_takes_over_a_machine_created_by_docker_machine() throws Exception {
        host.lab().exec("old", "sh", "-c", DOCKER_MACHINE_SETUP_SCRIPT);
        Path skepData = store.resolve("machines/bravo/skep");
        new LocalCommand(root, "rm", "-r", skepData.toString()).run();

        host.lab().exec("old", "touch", "/run/before");
        succeed("restart", "bravo");
        assertThat(host.lab().exec("old", "ls", "/run")).doesNotContain("before");
        assertThat(succeed("version", "bravo")).containsPattern("^\\d+\\.");
        assertThat(succeed("status", "bravo")).isEqualTo("Running\n");
        succeed("provision", "bravo");
        assertThat(docker("info", "--format", "{{.Driver}} {{.DockerRootDir}}")).startsWith("overlay2 /opt/docker");
        assertThat(host.lab().exec("old", "ls", "/etc/systemd/system/docker.service.d"))
                .doesNotContain("10-machine.conf");
    }

    @Test
    @Order(7)
    void a_topology_imports_the_machine_unchanged_and_lists_it() throws Exception {
        Example shop = Example.fromText(
                IMPORT_TOPOLOGY.replace("ADDRESS", host.lab().address("old")).replace("STORE", store.toString()),
                "machine-shop",
                root);
        Skep skep =
                shop.skep(Map.of("MACHINE_STORAGE_PATH", root.resolve("empty").toString()));
        skep.succeed("import", "host.bravo", host.lab().address("old"));
        skep.succeed("import", "engine.bravo", "bravo");
        String before = certificate();
        skep.succeed("apply", "-auto-approve");
        assertThat(certificate()).isEqualTo(before);
        assertThat(skep.run("plan", "-detailed-exitcode").exitCode()).isZero();

        assertThat(skep.succeed("machine", "ls"))
                .containsPattern("bravo +- +skep:generic +Running +tcp://[0-9.]+:2376 +v\\d");
        assertThat(skep.succeed("machine", "ssh", "bravo", "hostname")).isEqualTo("bravo\n");
        assertThat(skep.succeed("machine", "env", "bravo")).contains("/.skep/tls/me\"");
        assertThat(docker("ps", "-q")).isEmpty();
    }

    @Test
    @Order(8)
    void rm_removes_the_machine_and_keeps_the_host() throws Exception {
        succeed("rm", "-y", "bravo");
        assertThat(succeed("ls", "-q")).isEmpty();
        assertThat(store.resolve("machines/bravo")).doesNotExist();
        assertThat(host.lab().exec("old", "docker", "ps", "-q")).isEmpty();
    }

    private String certificate() throws InterruptedException {
        return String.join("\n", host.lab().exec("old", "cat", "/etc/docker/server.pem"));
    }

    /** Runs the Docker CLI with the flags that {@code config} prints. */
    private String docker(String... args) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("docker"));
        succeed("config", "bravo").lines().map(line -> line.replace("\"", "")).forEach(command::add);
        command.addAll(List.of(args));
        Result result = new LocalCommand(root, Map.of(), command).run();
        assertThat(result.exitCode()).as(result.text()).isZero();
        return result.text();
    }

    private String succeed(String... args) throws InterruptedException {
        Result result = run(args);
        assertThat(result.exitCode())
                .as("%s%n%s", String.join(" ", args), result.text())
                .isZero();
        return result.text();
    }

    private Result run(String... args) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(args));
        return new LocalCommand(root, Map.of("MACHINE_STORAGE_PATH", store.toString(), "USER", "somebody"), command)
                .run();
    }
}
