package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the commands in {@code json-output.txt}. Each must keep its exit code, and every key its type. */
class JsonOutputTest {
    private static final Pattern COMMAND = Pattern.compile("\\$ skep (.*) # exit (\\d+)");

    @ParameterizedTest
    @MethodSource(Release.LATEST)
    void commands_keep_their_exit_codes_and_json_keys(Release release, @TempDir Path target) throws Exception {
        Project project = release.fixture("json", target);
        List<String> recording = release.lines("json-output");
        assertThat(recording).isNotEmpty();

        List<String> removed = new ArrayList<>();
        String command = "";
        Set<String> shape = Set.of();
        for (String line : recording) {
            Matcher next = COMMAND.matcher(line);
            if (next.matches()) {
                command = next.group(1);
                int exit = Integer.parseInt(next.group(2));
                shape = JsonShape.of(
                        project.expectExit(exit, command.split(" ", -1)).out());
            } else if (!JsonShape.has(shape, line)) {
                removed.add(command + ": " + line);
            }
        }
        assertThat(removed).as("keys that were removed or changed their type").isEmpty();
    }
}
