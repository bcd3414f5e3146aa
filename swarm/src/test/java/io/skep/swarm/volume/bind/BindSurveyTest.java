package io.skep.swarm.volume.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class BindSurveyTest {
    @Test
    void a_shell_takes_every_path_as_text(@TempDir Path directory) throws Exception {
        List<String> sources = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (String name : List.of("a b ", "it's", "$(echo x)", "`echo y`", "*", "line\nbreak\n", "back\\n\\c", "%s")) {
            sources.add(Files.createFile(directory.resolve(name)).toString());
            missing.add(directory + "/" + name + "?");
        }
        missing.add(Files.createSymbolicLink(directory.resolve("link"), Path.of("nowhere"))
                .toString());
        sources.addAll(missing);
        Command command = BindSurvey.withSources(BindSurvey.PROBE, sources);

        Process shell = new ProcessBuilder("sh", "-c", command.line()).start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(command.input().orElseThrow());
        }
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(BindSurvey.missingIn(new CommandResult(shell.waitFor(), output, ""), sources))
                .containsExactlyInAnyOrderElementsOf(missing);
    }

    @Test
    void a_partial_answer_is_a_failure() {
        assertThatThrownBy(() -> BindSurvey.missingIn(new CommandResult(0, "0\n", ""), List.of("/a", "/b")))
                .isInstanceOf(RemoteException.class);
    }
}
