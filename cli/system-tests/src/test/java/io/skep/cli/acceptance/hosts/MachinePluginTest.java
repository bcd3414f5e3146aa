package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.machine.ShellPlugin;
import io.skep.plans.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests skep invoked as docker-machine with a driver plugin whose machine is a real host. The engine is installed,
 * reached after a restart, and upgraded.
 */
@Tag("slow")
@Tag("hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MachinePluginTest {

    private static final String HOST = """
            skep {
              name = "machine-plugin"
            }

            host "box" {
              driver "lab" { system = "debian:trixie" }
            }
            """;

    /** The plugin's backend script, which manages a single existing machine. */
    private static final String CLOUD = """
            #!/bin/sh
            box=machine-plugin-box
            case $1 in
            name) echo $box ;;
            create | start) docker start $box ;;
            stop) docker stop -t 5 $box ;;
            kill) docker kill $box ;;
            remove) docker rm -f -v $box ;;
            state) docker inspect -f '{{if .State.Running}}running{{else}}stopped{{end}}' $box ;;
            esac
            """;

    /** An install script that fails on its first run, after it has installed the docker command. */
    private static final String INSTALLER = """
            apt-get -qq update
            apt-get -qq install -y --no-install-recommends docker.io docker-cli
            echo ran >> /root/runs
            [ "$(wc -l < /root/runs)" -gt 1 ]
            """;

    @TempDir
    private static Path root;

    private Example host = new Example(Path.of("."), "machine-plugin");

    @AfterAll
    void removeHosts() throws InterruptedException {
        host.lab().removeAll();
    }

    @Test
    void provisions_restarts_upgrades_and_removes_a_plugin_machine() throws Exception {
        host = Example.fromText(HOST, "machine-plugin", root);
        host.skep().succeed("apply", "-auto-approve");
        Files.createSymbolicLink(root.resolve("docker-machine"), Skep.LAUNCHER);
        Path program = ShellPlugin.install(root, CLOUD);
        String address = host.lab().address("box");

        host.lab().exec("box", "sh", "-c", "echo \"$0\" > /root/install.sh", INSTALLER);
        assertThat(run(
                                "create",
                                "--engine-install-url=file:///root/install.sh",
                                "-d",
                                "shell",
                                "--shell-program=" + program,
                                "--shell-address=" + address,
                                "--shell-url=tcp://" + address + ":2376",
                                "--shell-key=" + host.directory().resolve(".skep/keys/lab_ed25519"),
                                "box")
                        .text())
                .contains("--engine-install-url script exited with code 1", "provision box");
        succeed("provision", "box");
        assertThat(succeed("ls", "--timeout=60")).containsPattern("box +- +shell +Running +tcp://[0-9.]+:2376 +v\\d");
        assertThat(succeed("ssh", "box", "hostname")).isEqualTo("box\n");

        for (String stopCommand : List.of("stop", "kill")) {
            succeed(stopCommand, "box");
            assertThat(succeed("ls", "--timeout=60")).containsPattern("box +- +shell +Stopped");
            succeed("start", "box");
            // Its port opens before it is ready, and "version" waits only for a limited time.
            Await.that("the engine responds again")
                    .until(() -> succeed("version", "box"), version -> version.matches("(?s)\\d+\\..*"));
        }

        assertThat(succeed("version", "box")).startsWith("26.1.");
        String newerVersion = host.lab().offerNewerEngine("box");
        succeed("upgrade", "box");
        assertThat(succeed("version", "box")).startsWith(newerVersion + ".");
        assertThat(host.lab().exec("box", "cat", "/root/runs")).hasSize(2);

        succeed("rm", "-y", "box");
        assertThat(succeed("ls", "-q")).isEmpty();
        assertThat(host.lab().hosts()).isEmpty();
    }

    private String succeed(String... args) throws InterruptedException {
        Result result = run(args);
        assertThat(result.exitCode())
                .as("%s%n%s", String.join(" ", args), result.text())
                .isZero();
        return result.text();
    }

    private Result run(String... args) throws InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(root.resolve("docker-machine").toString()));
        command.addAll(List.of(args));
        Map<String, String> environment = Map.of(
                "MACHINE_STORAGE_PATH", root.resolve("store").toString(), "PATH", root + ":" + System.getenv("PATH"));
        return new LocalCommand(root, environment, command).run();
    }
}
