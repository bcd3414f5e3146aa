package io.skep.cli.init;

import io.skep.cli.starter.ComposeStarter.StarterReport;
import io.skep.cli.terminal.TextWidth;
import io.skep.swarm.stack.propose.GroupedNotes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders what {@code skep init} has written, and what is left to do. Prose wraps, and lines to copy stay whole. */
public record InitSummary(TextWidth width) {
    private static final String INDENT = "  ";

    /** Returns the parts of the report that come before its tasks. */
    public String written(StarterReport report) {
        return section("Wrote " + report.file() + ":", items(report.contents()))
                + section(
                        "\n" + report.composeFile() + " is unchanged. In the swarm:",
                        report.notes().stream().flatMap(this::lines))
                + section("\nThe plan will warn:", items(report.warnings()));
    }

    /** Returns a heading, and the notes below it. */
    public String notes(String heading, List<String> notes) {
        return Stream.concat(Stream.of(width.wrapLine(heading, "")), items(notes))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the tasks, and the command that follows them. */
    public String next(List<String> tasks, String command) {
        return section("\nLeft for you to do:", items(tasks))
                + (tasks.isEmpty() ? "\nNext, run: " : "Then run: ")
                + command;
    }

    /** Names the services once, and indents their further notes. */
    private Stream<String> lines(GroupedNotes group) {
        String services = group.services().isEmpty() ? "" : String.join(", ", group.services()) + ": ";
        return Stream.concat(
                items(List.of(services + group.texts().getFirst())),
                group.texts().stream().skip(1).map(text -> width.wrapLine(INDENT + INDENT + text, "")));
    }

    private Stream<String> items(List<String> items) {
        return items.stream()
                .flatMap(item -> Stream.concat(
                        item.lines().limit(1).map(prose -> width.wrapLine(INDENT + prose, INDENT)),
                        item.lines().skip(1).map(code -> INDENT + INDENT + code)));
    }

    private String section(String heading, Stream<String> lines) {
        String body = lines.map(line -> line + "\n").collect(Collectors.joining());
        return body.isEmpty() ? "" : width.wrapMessage(heading) + "\n" + body;
    }
}
