package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests jump hosts, from the topology to the generated ssh configuration. No connection is opened, because skep adopts
 * a {@code generic} host without contacting it.
 */
@Tag("tools")
class JumpHostsTest {

    private static final String HOST_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJfVAQLbPEjsYnrNWWNuLOtXTJsyaLNk1c8mgsM8hS4D";

    private static final String TOPOLOGY = """
            variable "gate_password" {
              type      = string
              sensitive = true
            }
            host "gate" {
              driver "generic" {
                address  = "192.0.2.1"
                user     = "ann"
                key      = "/keys/gate"
                host_key = "%1$s"
              }
            }
            host "inner" {
              driver "generic" {
                address = "10.0.0.3"
                user    = "bob"
                key     = "/keys/inner"
                jump { host = host.gate }
              }
            }
            host "chained" {
              driver "generic" {
                address     = "10.0.0.4"
                key         = "/keys/chained"
                certificate = "/keys/chained-cert.pub"
                jump {
                  address  = "192.0.2.9"
                  port     = 2200
                  user     = "carol"
                  password = var.gate_password
                  host_key = "%1$s"
                }
                jump {
                  address     = "10.0.0.1"
                  known_hosts = "/known"
                }
              }
            }
            """.formatted(HOST_KEY);

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void setUp() throws IOException {
        writeTopology(TOPOLOGY);
    }

    @Test
    void the_ssh_config_has_the_route_to_every_host() throws Exception {
        assertThat(run("apply", "-auto-approve")).as(err + "\n" + out).isZero();

        assertThat(resolveSshSettings("inner"))
                .containsEntry("hostname", "10.0.0.3")
                .containsEntry("user", "bob")
                .containsEntry("identityfile", "/keys/inner")
                .containsEntry("proxyjump", "gate");
        assertThat(resolveSshSettings("gate"))
                .containsEntry("hostname", "192.0.2.1")
                .containsEntry("user", "ann")
                .doesNotContainKey("proxyjump")
                .containsEntry(
                        "userknownhostsfile",
                        directory.resolve(".skep/known_hosts").toString());
        assertThat(resolveSshSettings("chained"))
                .containsEntry("certificatefile", "/keys/chained-cert.pub")
                .containsEntry("proxyjump", "chained.jump");
        assertThat(resolveSshSettings("chained.jump"))
                .containsEntry("hostname", "10.0.0.1")
                .containsEntry("user", "root")
                .containsEntry("userknownhostsfile", "/known")
                .containsEntry("proxyjump", "chained.jump.jump");
        assertThat(resolveSshSettings("chained.jump.jump"))
                .containsEntry("hostname", "192.0.2.9")
                .containsEntry("port", "2200")
                .containsEntry("user", "carol")
                .doesNotContainKey("proxyjump");
        assertThat(Files.readString(directory.resolve(".skep/known_hosts")))
                .isEqualTo("[192.0.2.9]:2200 " + HOST_KEY + "\n192.0.2.1 " + HOST_KEY + "\n");
    }

    @Test
    void a_jump_password_is_never_written_and_the_next_plan_is_empty() throws Exception {
        assertThat(run("plan", "-out=saved.plan")).as(err.toString()).isZero();
        assertThat(run("apply", "-auto-approve")).as(err.toString()).isZero();
        assertThat(run("plan", "-detailed-exitcode")).as(out.toString()).isZero();

        assertThat(out.toString() + err).doesNotContain("correct horse").contains("(sensitive value)");
        try (var files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .as(file.toString())
                        .doesNotContain("correct horse");
            }
        }
    }

    @Test
    void the_hint_after_an_apply_suggests_no_docker_command_without_an_engine() throws Exception {
        assertThat(run("apply", "-auto-approve")).as(err.toString()).isZero();

        assertThat(out.toString()).contains("To log in to chained, run:").endsWith("ssh_config chained\n");
    }

    @Test
    void a_removed_jump_disappears_from_the_ssh_config() throws Exception {
        assertThat(run("apply", "-auto-approve")).isZero();
        writeTopology(TOPOLOGY.replace("jump { host = host.gate }", ""));

        assertThat(run("apply", "-auto-approve")).as(err.toString()).isZero();

        assertThat(resolveSshSettings("inner")).doesNotContainKey("proxyjump");
        assertThat(run("plan", "-detailed-exitcode")).as(out.toString()).isZero();
    }

    @Test
    void an_invalid_jump_is_reported_with_its_location() throws Exception {
        writeTopology(TOPOLOGY.replace("jump { host = host.gate }", "jump { user = \"ann\" }"));

        assertThat(run("validate")).isEqualTo(1);
        assertThat(err.toString() + out)
                .contains("host.inner: jump: neither host nor address is set")
                .contains("on main.hcl line 13, in host \"inner\"");
    }

    @Test
    void a_plan_shows_and_stores_the_settings_from_an_ssh_config() throws Exception {
        Files.writeString(
                directory.resolve("config"), "Host web\n  HostName 10.0.0.7\n  User ann\n  ProxyJump 192.0.2.1\n");
        writeTopology(
                "host \"web\" {\n  driver \"generic\" {\n    address    = \"web\"\n    ssh_config = \"config\"\n  }\n}\n");

        assertThat(run("plan")).as(err.toString()).isZero();
        assertThat(out.toString()).contains("\"10.0.0.7\"", "\"ann\"", "\"192.0.2.1\"");
        assertThat(run("apply", "-auto-approve")).as(err.toString()).isZero();
        assertThat(resolveSshSettings("web"))
                .containsEntry("hostname", "10.0.0.7")
                .containsEntry("proxyjump", "web.jump");

        Files.writeString(directory.resolve("config"), "Host web\n  HostName 10.0.0.7\n  User bob\n");
        assertThat(run("plan", "-detailed-exitcode"))
                .as("editing the ssh config causes a change")
                .isEqualTo(2);
    }

    @Test
    void skep_ssh_runs_ssh_with_the_generated_config_and_returns_its_exit_code() throws Exception {
        assertThat(run("apply", "-auto-approve")).isZero();
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Path ssh = Files.writeString(
                bin.resolve("ssh"),
                "#!/bin/sh\nprintf '%s\\n' \"$@\" > " + directory.resolve("arguments") + "\nexit 7\n");
        assertThat(ssh.toFile().setExecutable(true)).isTrue();

        assertThat(run("ssh", "10.0.0.3", "--", "docker", "node", "ls", "-q")).isEqualTo(7);
        assertThat(Files.readAllLines(directory.resolve("arguments")))
                .containsExactly(
                        "-F",
                        directory.resolve(".skep/ssh_config").toString(),
                        "inner",
                        "--",
                        "docker",
                        "node",
                        "ls",
                        "-q");
        assertThat(run("ssh", "host.gate")).isEqualTo(7);
        assertThat(Files.readAllLines(directory.resolve("arguments"))).endsWith("gate");

        assertThat(run("ssh", "gatte")).isEqualTo(1);
        assertThat(err.toString()).contains("Host gatte is not in the state. Did you mean gate?");
        Files.delete(ssh);
        assertThat(run("ssh", "gate")).isEqualTo(1);
        assertThat(err.toString()).contains("apt-get install openssh-client");
    }

    private void writeTopology(String text) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), text);
    }

    private int run(String... args) {
        Map<String, String> environment =
                Map.of("PATH", directory.resolve("bin").toString(), "SKEP_VAR_gate_password", "correct horse");
        return new CommandRunner(directory, environment, new FakePace(), Components::real).run(out, err, args);
    }

    /** Returns the settings that the system's ssh resolves for a host from the generated configuration. */
    private Map<String, String> resolveSshSettings(String host) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(
                            "ssh",
                            "-G",
                            "-F",
                            directory.resolve(".skep/ssh_config").toString(),
                            host)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            throw new AssertionError("This test requires ssh. To install it, run `apt-get install openssh-client`.", e);
        }
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        Map<String, String> settings = new java.util.TreeMap<>();
        output.lines()
                .map(line -> line.split(" ", 2))
                .forEach(parts -> settings.put(parts[0], parts.length > 1 ? parts[1] : ""));
        return settings;
    }
}
