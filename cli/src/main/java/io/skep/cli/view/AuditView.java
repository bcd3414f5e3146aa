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
 * @param failed whether to list only the failed controls
 */
public record AuditView(List<Audited> hosts, boolean failed) {

    private static final String FORMAT = "1.0";

    /**
     * The audit result of one host.
     *
     * @param audit the result, or empty if the host was unreachable
     * @param why the reason that the host was unreachable
     */
    public record Audited(String host, Optional<HostAudit> audit, String why) {

        boolean passes() {
            return audit.filter(told -> told.count(ControlStatus.FAIL) == 0).isPresent();
        }
    }

    /** Returns whether every host was reachable and no control failed. */
    public boolean passes() {
        return hosts.stream().allMatch(Audited::passes);
    }

    /** Returns a table for each host, each followed by its totals. */
    public String text() {
        if (hosts.isEmpty()) {
            return "Nothing to audit. No host in this topology has been created yet.";
        }
        return hosts.stream()
                .map(each -> each.audit()
                        .map(audit -> table(audit) + each.host() + ": " + sum(audit) + "\n")
                        .orElse("Error: " + each.host() + " is unreachable: " + each.why() + ".\n"))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
    }

    private String table(HostAudit audit) {
        Table columns = new Table("CONTROL", "RESULT", "TITLE", "REASON");
        shown(audit)
                .forEach(line -> columns.row(
                        line.item().number(),
                        line.judgement().verdict().words(),
                        line.item().title(),
                        line.judgement().why()));
        return columns.isEmpty() ? "" : columns.text();
    }

    private static String sum(HostAudit audit) {
        return Arrays.stream(ControlStatus.values())
                .map(verdict -> audit.count(verdict) + " " + verdict.words())
                .collect(Collectors.joining(", "));
    }

    private List<HostAudit.Line> shown(HostAudit audit) {
        return audit.lines().stream()
                .filter(line -> !failed || line.judgement().verdict() == ControlStatus.FAIL)
                .toList();
    }

    /** Returns the results as one JSON document. */
    public String json() {
        return JsonWriter.text(JsonWriter.object()
                .with("format_version", FORMAT)
                .with("benchmark", "CIS Docker Benchmark " + CisBenchmark.VERSION)
                .with("hosts", hosts.stream().map(this::host).toList())
                .map());
    }

    private JsonWriter.Fields host(Audited each) {
        JsonWriter.Fields host = JsonWriter.object()
                .with("name", each.host())
                .with("reached", each.audit().isPresent());
        each.audit().ifPresent(audit -> {
            for (ControlStatus verdict : ControlStatus.values()) {
                host.with(word(verdict), audit.count(verdict));
            }
            host.with("items", shown(audit).stream().map(AuditView::line).toList());
        });
        return host.withIf(each.audit().isEmpty(), "why", each.why());
    }

    private static JsonWriter.Fields line(HostAudit.Line line) {
        return JsonWriter.object()
                .with("number", line.item().number())
                .with("title", line.item().title())
                .with("verdict", word(line.judgement().verdict()))
                .with("why", line.judgement().why());
    }

    private static String word(ControlStatus verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }
}
