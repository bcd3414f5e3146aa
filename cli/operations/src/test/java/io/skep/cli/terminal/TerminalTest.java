package io.skep.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminalTest {
    private static final Map<String, String> XTERM = Map.of("TERM", "xterm-256color");

    @Test
    void a_terminal_supports_color_and_redrawing() {
        assertThat(Terminal.fromEnvironment(XTERM, true, true, false))
                .isEqualTo(new Terminal(true, true, AnsiStyle.COLORED));
    }

    @Test
    void no_color_disables_color_but_not_redrawing() {
        Terminal plain = new Terminal(true, true, AnsiStyle.PLAIN);

        assertThat(Terminal.fromEnvironment(XTERM, true, true, true)).isEqualTo(plain);
        assertThat(Terminal.fromEnvironment(Map.of("TERM", "xterm", "NO_COLOR", "1"), true, true, false))
                .isEqualTo(plain);
    }

    @Test
    void pipes_dumb_terminals_and_ci_get_plain_output() {
        assertThat(Terminal.fromEnvironment(XTERM, true, false, false))
                .isEqualTo(new Terminal(false, true, AnsiStyle.PLAIN));
        assertThat(Terminal.fromEnvironment(Map.of("TERM", "dumb"), true, true, false)
                        .interactiveOutput())
                .isFalse();
        assertThat(Terminal.fromEnvironment(Map.of("TERM", "xterm", "CI", "true"), true, true, false)
                        .interactiveOutput())
                .isFalse();
    }
}
