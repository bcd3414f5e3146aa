package io.skep.swarm.service.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.service.task.OneOffSpec.IdleProcess;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneOffSpecTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                   |     | given | entry given
            {}                                   |     |       | entry default
            {"Args": ["own"]}                    |     |       | entry own
            {"Command": ["mine"]}                |     |       | mine
            {"Command": ["mine"], "Args": ["a"]} |     | given | mine given
            {"Command": [""]}                    |     | given | given
            {"Args": ["own"]}                    | sh  |       | sh
            {}                                   | ''  | given | given
            """)
    void the_command_follows_the_entrypoint(
            String container, @Nullable String entrypoint, @Nullable String argument, String expected) {
        List<String> line = spec("web", container)
                .commandLine(
                        EngineJson.parse("{\"Entrypoint\": [\"entry\"], \"Cmd\": [\"default\"]}"),
                        Optional.ofNullable(entrypoint),
                        argument == null ? List.of() : List.of(argument));

        assertThat(line).containsExactly(expected.split(" "));
    }

    @Test
    void the_name_fits_a_dns_label() {
        assertThat(spec("x".repeat(63), "{}").name()).hasSize(63);
    }

    @Test
    void the_sleep_of_a_host_runs_through_a_loader_of_the_same_name_unless_it_is_static() {
        IdleProcess linked = IdleProcess.ofHost("""
                \tlinux-vdso.so.1 (0x00007ffd)
                \tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f10)
                \t/lib64/ld-linux-x86-64.so.2 (0x00007f20)
                """);

        assertThat(linked.program()).containsExactly("/.skep/loader/sleep", "--library-path", "/.skep", "/.skep/sleep");
        assertThat(linked.hostFiles())
                .containsExactly("/lib/x86_64-linux-gnu/libc.so.6", "/lib64/ld-linux-x86-64.so.2", "/bin/sleep");
        assertThat(IdleProcess.ofHost("").program()).containsExactly("/.skep/sleep");
    }

    private static OneOffSpec spec(String name, String container) {
        String service =
                "{\"Spec\": {\"Name\": \"%s\", \"TaskTemplate\": {\"ContainerSpec\": %s}}}".formatted(name, container);
        return OneOffSpec.of(new SwarmService(EngineJson.parse(service)), "node", IdleProcess.OF_IMAGE);
    }
}
