package io.skep.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What may be written for a plugin's options, and what the environment may say. */
class PluginFlagTest {

    private static PluginFlag flag(PluginFlag.Kind kind) {
        return new PluginFlag("x", kind, List.of("FIRST", "SECOND"), Value.NOTHING, "");
    }

    @Test
    void values_are_taken_as_a_command_line_would_take_them() {
        assertThat(flag(PluginFlag.Kind.TEXT).read(Values.number(5))).contains(Values.text("5"));
        assertThat(flag(PluginFlag.Kind.WHOLE).read(Values.text("-5"))).contains(Values.number(-5));
        assertThat(flag(PluginFlag.Kind.TRUTH).read(Values.text("True"))).contains(Values.bool(true));
        assertThat(flag(PluginFlag.Kind.TEXTS).read(Values.text("a"))).contains(Values.texts(List.of("a")));
        assertThat(flag(PluginFlag.Kind.TEXTS).read(new Value.Items(List.of(Values.number(1)))))
                .contains(Values.texts(List.of("1")));
    }

    @Test
    void what_does_not_fit_is_nothing() {
        assertThat(flag(PluginFlag.Kind.TEXT).read(Values.texts(List.of("a")))).isEmpty();
        assertThat(flag(PluginFlag.Kind.WHOLE).read(Values.text("five"))).isEmpty();
        assertThat(flag(PluginFlag.Kind.TRUTH).read(Values.number(1))).isEmpty();
        assertThat(flag(PluginFlag.Kind.TEXTS).read(new Value.Items(List.of(Values.texts(List.of())))))
                .isEmpty();
    }

    @Test
    void the_first_variable_that_is_set_counts() {
        assertThat(flag(PluginFlag.Kind.TEXT).from(Map.of("FIRST", "", "SECOND", "b")))
                .contains(Values.text("b"));
        assertThat(flag(PluginFlag.Kind.TEXTS).from(Map.of("FIRST", "a, b"))).contains(Values.texts(List.of("a", "b")));
        assertThat(flag(PluginFlag.Kind.WHOLE).from(Map.of())).isEmpty();
    }

    @Test
    void the_strongest_host_key_is_learned() {
        String said = """
                # 192.0.2.1:22 SSH-2.0-OpenSSH_9.2
                [192.0.2.1]:2222 ssh-rsa AAAAB3
                [192.0.2.1]:2222 ssh-ed25519 AAAAC3
                """;
        assertThat(HostKeyScanner.best(said)).contains("ssh-ed25519 AAAAC3");
        assertThat(HostKeyScanner.best("")).isEqualTo(Optional.empty());
    }
}
