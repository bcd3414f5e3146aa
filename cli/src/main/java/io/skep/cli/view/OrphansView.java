package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.drivers.host.TaggedHosts;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Hosts that no state kept here records, for people and for programs.
 *
 * @param marked which drivers were asked, and which were not
 * @param unread why the state of another workspace, whose hosts may be among them, cannot be read, by its name
 */
public record OrphansView(
        String topology, List<TaggedHosts.Host> orphans, TaggedHosts marked, SortedMap<String, String> unread) {
    private static final String FORMAT = "1.0";

    /** Where nobody could look, a line each; else empty. */
    public String unasked() {
        StringBuilder text = new StringBuilder();
        if (!marked.closed().isEmpty()) {
            text.append("Not asked, as this machine has no access to them: ")
                    .append(String.join(", ", marked.closed()))
                    .append(".\n");
        }
        marked.silent()
                .forEach((driver, why) -> text.append("Nobody can tell whether there are more of the driver ")
                        .append(driver)
                        .append(": ")
                        .append(why)
                        .append(".\n"));
        unread.forEach((workspace, why) -> text.append("The state of the workspace \"")
                .append(workspace)
                .append("\" cannot be read, so that its hosts may be among these: ")
                .append(why)
                .append("\n"));
        return text.toString();
    }

    /** For people; without a line feed at its end. */
    public String text() {
        if (orphans.isEmpty()) {
            return "No host bears the name \"" + topology + "\" without being recorded here.";
        }
        Table columns = new Table("HOST", "NAME", "DRIVER", "ID", "LINEAGE");
        for (TaggedHosts.Host each : orphans) {
            columns.row(
                    each.tagged().tag().address().toString(),
                    each.tagged().tag().name(),
                    each.driver(),
                    each.tagged().host().id(),
                    each.lineage());
        }
        return columns.text().stripTrailing();
    }

    /** For programs: one document. */
    public Map<String, @Nullable Object> json() {
        return JsonWriter.object()
                .with("format_version", FORMAT)
                .with("topology", topology)
                .with("orphans", orphans.stream().map(OrphansView::host).toList())
                .with("silent", marked.silent())
                .with("closed", List.copyOf(marked.closed()))
                .with("unread", unread)
                .map();
    }

    private static Map<String, @Nullable Object> host(TaggedHosts.Host host) {
        return JsonWriter.object()
                .with("address", host.tagged().tag().address().toString())
                .with("name", host.tagged().tag().name())
                .with("driver", host.driver())
                .with("id", host.tagged().host().id())
                .with("lineage", host.lineage())
                .map();
    }
}
