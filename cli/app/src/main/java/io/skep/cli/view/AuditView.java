package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.cli.terminal.TextWidth;
import io.skep.provision.audit.CisBenchmark;
import io.skep.provision.audit.ControlStatus;
import io.skep.provision.audit.HostAudit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Renders the results of {@code skep audit} as tables or as JSON. Has no side effects.
 *
 * @param hosts the results, in display order
 * @param failedOnly whether to list only the failed controls
 */
public record AuditView(List<HostResult> hosts, boolean failedOnly) {

    private static final String FORMAT_VERSION = "1.0";

    /**
     * The audit result of one host.
     *
     * @param displayName the host as the text output calls it
     * @param audit the result, or empty if the host was unreachable
     * @param reason the reason that the host was unreachable
     */
    public record HostResult(String host, String displayName, Optional<HostAudit> audit, String reason) {

        boolean passes() {
            return audit.filter(result -> result.count(ControlStatus.FAIL) == 0).isPresent();
        }
    }

    /** Returns whether every host was reachable and no control failed. */
    public boolean passes() {
        return hosts.stream().allMatch(HostResult::passes);
    }

    /** Returns a table for each host, each followed by its totals. */
    public String text(TextWidth width) {
        if (hosts.isEmpty()) {
            return "Nothing to audit. No host in this topology has been created yet.";
        }
        return hosts.stream()
                .map(hostResult -> hostResult
                        .audit()
                        .map(audit -> renderTable(audit) + hostResult.displayName() + ": " + formatTotals(audit) + "\n")
                        .orElse(width.wrapLine(
                                        "Error: " + hostResult.displayName() + " is unreachable: " + hostResult.reason()
                                                + ".",
                                        "  ")
                                + "\n"))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
    }

    private String renderTable(HostAudit audit) {
        Table table = new Table("CONTROL", "RESULT", "TITLE", "REASON");
        visibleEntries(audit)
                .forEach(entry -> table.addRow(
                        entry.control().number(),
                        entry.result().status().label(),
                        entry.control().title(),
                        entry.result().reason()));
        return table.isEmpty() ? "" : table.render();
    }

    private static String formatTotals(HostAudit audit) {
        return Arrays.stream(ControlStatus.values())
                .map(status -> audit.count(status) + " " + status.label())
                .collect(Collectors.joining(", "));
    }

    private List<HostAudit.EvaluatedControl> visibleEntries(HostAudit audit) {
        return audit.entries().stream()
                .filter(entry -> !failedOnly || entry.result().status() == ControlStatus.FAIL)
                .toList();
    }

    /** Returns the results as one JSON document. */
    public String json() {
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", FORMAT_VERSION)
                .with("benchmark", "CIS Docker Benchmark " + CisBenchmark.VERSION)
                .withEach("hosts", hosts, this::hostJson));
    }

    private JsonWriter.Fields hostJson(HostResult result) {
        JsonWriter.Fields host = JsonWriter.object()
                .with("name", result.host())
                .with("reached", result.audit().isPresent());
        result.audit().ifPresent(audit -> {
            for (ControlStatus status : ControlStatus.values()) {
                host.with(jsonName(status), audit.count(status));
            }
            host.withEach("items", visibleEntries(audit), AuditView::entryJson);
        });
        return host.withIf(result.audit().isEmpty(), "why", result.reason());
    }

    private static JsonWriter.Fields entryJson(HostAudit.EvaluatedControl entry) {
        return JsonWriter.object()
                .with("number", entry.control().number())
                .with("title", entry.control().title())
                .with("verdict", entry.result().status())
                .with("why", entry.result().reason());
    }

    private static String jsonName(ControlStatus status) {
        return status.name().toLowerCase(Locale.ROOT);
    }
}
