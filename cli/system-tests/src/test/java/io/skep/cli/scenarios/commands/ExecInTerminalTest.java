package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.tty.TerminalWindow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code skep exec -tty} in a real terminal. A simulated container has no programs, so the command fails at once. */
@Tag("tools")
class ExecInTerminalTest extends CommandFixture {
    @Test
    void the_terminal_gets_the_output_and_the_exit_code_and_its_own_settings_back() throws Exception {
        writeTopology("""
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                service "web" { image = "web:1" }
                """);
        succeed("apply", "-auto-approve");
        String script =
                "stty erase ^H; stty -g > before; \"$0\" exec -service=web -tty -- zsh; code=$?; stty -g > after; exit $code";

        try (TerminalWindow window =
                TerminalWindow.open(directory, 24, 80, Map.of(), List.of("sh", "-c", script, TerminalWindow.skep()))) {
            assertThat(window.awaitExit()).as(window.screen()).isEqualTo(127);
            assertThat(window.screen()).isEqualTo("""
                    Running in web.1 on m:
                    exec: "zsh": executable file not found in $PATH
                    web.1 on m: exit code 127
                    [exit 127]""");
        }
        assertThat(directory.resolve("after")).isNotEmptyFile().hasSameTextualContentAs(directory.resolve("before"));
    }
}
