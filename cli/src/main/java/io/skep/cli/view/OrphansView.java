package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.drivers.host.TaggedHosts;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Renders orphaned hosts as a table or as JSON. An orphan is tagged with the topology's name but is not in any state
 * available here.
 *
 * @param marked the search result, which includes the drivers that could not be queried
 * @param unread the reason that a workspace's state could not be read, by workspace name; its hosts may be listed as
 *     orphans
 */
public record OrphansView(
        String topology, List<TaggedHosts.Host> orphans, TaggedHosts marked, SortedMap<String, String> unread) {
    private static final String FORMAT = "1.0";

    /** Returns one line for each driver or workspace that could not be checked, or an empty string if there is none. */
    public String unasked() {
        StringBuilder text = new StringBuilder();
        if (!marked.closed().isEmpty()) {
            text.append("Skipped drivers that this machine has no access to: ")
                    .append(String.join(", ", marked.closed()))
                    .append(".\n");
        }
        marked.silent()
                .forEach((driver, why) -> text.append("The list may be incomplete. Cannot query driver ")
                        .append(driver)
                        .append(": ")
                        .append(why)
                        .append(".\n"));
        unread.forEach((workspace, why) -> text.append("Hosts of workspace \"")
                .append(workspace)
                .append("\" may be listed as orphans because its state cannot be read: ")
                .append(why)
                .append("\n"));
        return text.toString();
    }

    /** Returns the table, without a trailing newline. */
    public String text() {
        if (orphans.isEmpty()) {
            return "No orphans. Every host found with the topology tag \"" + topology + "\" is in the state.";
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

    /** Returns the orphans as one JSON document. */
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
