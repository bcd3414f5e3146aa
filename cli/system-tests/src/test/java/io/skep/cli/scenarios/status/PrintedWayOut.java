package io.skep.cli.scenarios.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the edits and the command out of what {@code skep status} has printed, as a user would. */
public record PrintedWayOut(String status) {

    private static final Pattern EDIT = Pattern.compile("In (\\S+) line (\\d+), change `([^`]+)` to `([^`]+)`\\.");
    private static final Pattern COMMAND = Pattern.compile("(?m)^ +\\S*skep (?:-chdir=\\S+ )?(apply.*)$");

    /** Makes each edit, in exactly the line that it names. */
    public void edit(Path directory) throws IOException {
        for (MatchResult edit : EDIT.matcher(status).results().toList()) {
            Path file = directory.resolve(edit.group(1));
            List<String> lines = new ArrayList<>(Files.readAllLines(file));
            int index = Integer.parseInt(edit.group(2)) - 1;
            assertThat(lines.get(index)).as(edit.group()).containsOnlyOnce(edit.group(3));
            lines.set(index, lines.get(index).replace(edit.group(3), edit.group(4)));
            Files.write(file, lines);
        }
    }

    /** Returns the arguments of the one apply that is advised, with the approval that a user would type. */
    public String[] command() {
        List<MatchResult> commands = COMMAND.matcher(status).results().toList();
        assertThat(commands).as(status).hasSize(1);
        return (commands.getFirst().group(1).replace("'", "") + " -auto-approve").split(" ", -1);
    }
}
