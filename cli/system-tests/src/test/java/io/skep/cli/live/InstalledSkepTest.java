package io.skep.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A shell stands in for skep's launcher. */
class InstalledSkepTest {

    private final SkepProgram shell = new InstalledSkep(Path.of("/bin/sh"));
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @Test
    void passes_on_the_output_and_the_exit_code_of_a_child_that_ignores_the_terminal() throws Exception {
        String script = "kill -INT $$; kill -HUP $$; echo \"$A\"; echo two >&2; exit 3";

        assertThat(shell.run(List.of("-c", script), Map.of("A", "one"), lines::add))
                .isEqualTo(3);
        assertThat(lines).containsExactly("one", "two");
    }

    @Test
    void an_interrupt_asks_the_child_to_stop_and_waits_for_it() {
        String script = "trap 'echo finished; exit 1' TERM; echo started; while :; do sleep 1; done";
        Thread caller = Thread.currentThread();

        assertThatThrownBy(() -> shell.run(List.of("-c", script), System.getenv(), line -> {
                    lines.add(line);
                    if (line.equals("started")) {
                        caller.interrupt();
                    }
                }))
                .isInstanceOf(InterruptedException.class);

        assertThat(lines).containsExactly("started", "finished");
    }
}
