package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stored format of {@link StandaloneContainers#RECORD}. Runs the script in a real shell, with a stub docker CLI. */
@Tag("tools")
class StoppedContainersRecordTest {
    @TempDir
    private Path root;

    private Path record;
    private Path changes;

    @BeforeEach
    void installStubs() throws IOException {
        record = root.resolve("stopped-containers");
        changes = root.resolve("changes");
        stubProgram("systemctl", "true");
        stubProgram("docker", """
                case "$1 $2" in
                "ps --all") printf 'aaa db\\nbbb app\\nccc old-db\\n' ;;
                inspect*) echo unless-stopped ;;
                start* | update*) echo "$*" >> '%s' ;;
                esac
                """.formatted(changes));
    }

    @Test
    void a_record_of_format_1_starts_its_containers_in_order_and_restores_a_held_policy() throws Exception {
        Files.writeString(record, "format 1\naaa db 2027\nbbb app 2027\nccc old-db held\n");

        assertThat(startContainers(0).lines()).containsExactly("=started db", "=started app");

        assertThat(Files.readAllLines(changes))
                .containsExactly("update --restart always ccc", "start aaa", "start bbb");
        assertThat(record).doesNotExist();
    }

    @Test
    void a_record_of_a_later_format_is_refused_and_kept() throws Exception {
        Files.writeString(record, "format 2\naaa db 2027\n");

        assertThat(startContainers(1)).contains("was written by a later release of skep");

        assertThat(record).hasContent("format 2\naaa db 2027\n");
        assertThat(changes).doesNotExist();
    }

    private String startContainers(int expectedExit) throws IOException, InterruptedException {
        String script = Scripts.load(StandaloneContainers.class, "containers.sh");
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", script, "sh", record.toString(), "start").redirectErrorStream(true);
        builder.environment().put("PATH", root + ":" + System.getenv("PATH"));
        Process process = builder.start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output).isEqualTo(expectedExit);
        return output;
    }

    private void stubProgram(String name, String body) throws IOException {
        Path program = Files.writeString(root.resolve(name), "#!/bin/sh\n" + body + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
    }
}
