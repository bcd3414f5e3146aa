package io.skep.plans.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "plain/path-1.2_x:y=z@%+, | plain/path-1.2_x:y=z@%+,",
                "two words | 'two words'",
                "it's | 'it'\\''s'",
                "$(reboot) | '$(reboot)'",
                "`id` | '`id`'",
                "a;b | 'a;b'",
                "*.deb | '*.deb'",
                "~root | '~root'",
                "\"\" | ''",
            })
    void quotes_an_argument_so_that_the_shell_takes_it_literally(String arg, String quoted) {
        assertThat(Command.readOnly("echo", arg).line()).isEqualTo("echo " + quoted);
    }

    @Test
    void a_line_break_stays_inside_its_argument() {
        assertThat(Command.readOnly("echo", "a\nrm -rf /").line()).isEqualTo("echo 'a\nrm -rf /'");
    }

    @Test
    void joins_commands_with_shell_operators() {
        Command read = Command.readOnly("test", "-e", "/a");
        Command change = Command.mutating("touch", "/a b");

        assertThat(read.and(change).line()).isEqualTo("test -e /a && touch '/a b'");
        assertThat(read.or(change).line()).isEqualTo("test -e /a || touch '/a b'");
        assertThat(read.then(change).line()).isEqualTo("test -e /a; touch '/a b'");
        assertThat(read.pipe(change).line()).isEqualTo("test -e /a | touch '/a b'");
    }

    @Test
    void a_joined_command_mutates_if_either_part_does_and_uses_the_longer_timeout() {
        Command read = Command.readOnly("true").withTimeout(Duration.ofSeconds(5));
        Command change = Command.mutating("reboot").withTimeout(Duration.ofSeconds(9));

        assertThat(read.and(read).mutates()).isFalse();
        assertThat(read.and(change).mutates()).isTrue();
        assertThat(change.then(read).timeout()).isEqualTo(Duration.ofSeconds(9));
    }

    @Test
    void standard_input_is_not_part_of_the_command_text() {
        Command command = Command.mutating("chpasswd")
                .withInput("root:hunter2".getBytes(java.nio.charset.StandardCharsets.UTF_8));

        assertThat(command.line()).isEqualTo("chpasswd");
        assertThat(command.toString()).doesNotContain("hunter2");
    }
}
