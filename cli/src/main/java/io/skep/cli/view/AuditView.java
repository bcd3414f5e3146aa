package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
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
     * @param audit the result, or empty if the host was unreachable
     * @param reason the reason that the host was unreachable
     */
    public record HostResult(String host, Optional<HostAudit> audit, String reason) {

        boolean passes() {
            return audit.filter(result -> result.count(ControlStatus.FAIL) == 0).isPresent();
        }
    }

    /** Returns whether every host was reachable and no control failed. */
    public boolean passes() {
        return hosts.stream().allMatch(HostResult::passes);
    }

    /** Returns a table for each host, each followed by its totals. */
    public String text() {
        if (hosts.isEmpty()) {
            return "Nothing to audit. No host in this topology has been created yet.";
        }
        return hosts.stream()
                .map(each -> each.audit()
                        .map(audit -> table(audit) + each.host() + ": " + totals(audit) + "\n")
                        .orElse("Error: " + each.host() + " is unreachable: " + each.reason() + ".\n"))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
    }

    private String table(HostAudit audit) {
        Table table = new Table("CONTROL", "RESULT", "TITLE", "REASON");
        visibleLines(audit)
                .forEach(line -> table.addRow(
                        line.control().number(),
                        line.result().status().label(),
                        line.control().title(),
                        line.result().reason()));
        return table.isEmpty() ? "" : table.render();
    }

    private static String totals(HostAudit audit) {
        return Arrays.stream(ControlStatus.values())
                .map(status -> audit.count(status) + " " + status.label())
                .collect(Collectors.joining(", "));
    }

    private List<HostAudit.Entry> visibleLines(HostAudit audit) {
        return audit.entries().stream()
                .filter(line -> !failedOnly || line.result().status() == ControlStatus.FAIL)
                .toList();
    }

    /** Returns the results as one JSON document. */
    public String json() {
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", FORMAT_VERSION)
                .with("benchmark", "CIS Docker Benchmark " + CisBenchmark.VERSION)
                .with("hosts", hosts.stream().map(this::hostJson).toList())
                .map());
    }

    private JsonWriter.Fields hostJson(HostResult result) {
        JsonWriter.Fields host = JsonWriter.object()
                .with("name", result.host())
                .with("reached", result.audit().isPresent());
        result.audit().ifPresent(audit -> {
            for (ControlStatus status : ControlStatus.values()) {
                host.with(jsonName(status), audit.count(status));
            }
            host.with(
                    "items",
                    visibleLines(audit).stream().map(AuditView::lineJson).toList());
        });
        return host.withIf(result.audit().isEmpty(), "why", result.reason());
    }

    private static JsonWriter.Fields lineJson(HostAudit.Entry line) {
        return JsonWriter.object()
                .with("number", line.control().number())
                .with("title", line.control().title())
                .with("verdict", jsonName(line.result().status()))
                .with("why", line.result().reason());
    }

    private static String jsonName(ControlStatus status) {
        return status.name().toLowerCase(Locale.ROOT);
    }
}
