package io.skep.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how plugin options are converted from the configuration and the environment. */
class PluginFlagTest {

    private static PluginFlag flag(PluginFlag.FlagType kind) {
        return new PluginFlag("x", kind, List.of("FIRST", "SECOND"), Value.NOTHING, "");
    }

    @Test
    void converts_values_as_a_command_line_would() {
        assertThat(flag(PluginFlag.FlagType.STRING).convert(Values.number(5))).contains(Values.text("5"));
        assertThat(flag(PluginFlag.FlagType.INT).convert(Values.text("-5"))).contains(Values.number(-5));
        assertThat(flag(PluginFlag.FlagType.BOOL).convert(Values.text("True"))).contains(Values.bool(true));
        assertThat(flag(PluginFlag.FlagType.STRING_LIST).convert(Values.text("a")))
                .contains(Values.texts(List.of("a")));
        assertThat(flag(PluginFlag.FlagType.STRING_LIST).convert(new Value.Items(List.of(Values.number(1)))))
                .contains(Values.texts(List.of("1")));
    }

    @Test
    void rejects_values_of_the_wrong_type() {
        assertThat(flag(PluginFlag.FlagType.STRING).convert(Values.texts(List.of("a"))))
                .isEmpty();
        assertThat(flag(PluginFlag.FlagType.INT).convert(Values.text("five"))).isEmpty();
        assertThat(flag(PluginFlag.FlagType.BOOL).convert(Values.number(1))).isEmpty();
        assertThat(flag(PluginFlag.FlagType.STRING_LIST).convert(new Value.Items(List.of(Values.texts(List.of())))))
                .isEmpty();
    }

    @Test
    void uses_the_first_variable_that_is_set() {
        assertThat(flag(PluginFlag.FlagType.STRING).fromEnvironment(Map.of("FIRST", "", "SECOND", "b")))
                .contains(Values.text("b"));
        assertThat(flag(PluginFlag.FlagType.STRING_LIST).fromEnvironment(Map.of("FIRST", "a, b")))
                .contains(Values.texts(List.of("a", "b")));
        assertThat(flag(PluginFlag.FlagType.INT).fromEnvironment(Map.of())).isEmpty();
    }

    @Test
    void picks_the_strongest_host_key() {
        String output = """
                # 192.0.2.1:22 SSH-2.0-OpenSSH_9.2
                [192.0.2.1]:2222 ssh-rsa AAAAB3
                [192.0.2.1]:2222 ssh-ed25519 AAAAC3
                """;
        assertThat(HostKeyScanner.preferredKey(output)).contains("ssh-ed25519 AAAAC3");
        assertThat(HostKeyScanner.preferredKey("")).isEqualTo(Optional.empty());
    }
}
