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
 * What {@code skep audit} found, as tables for people and as JSON for programs. Pure.
 *
 * @param hosts in the order in which they are shown
 * @param failed whether only what fails is shown
 */
public record AuditView(List<Audited> hosts, boolean failed) {

    private static final String FORMAT = "1.0";

    /**
     * One host.
     *
     * @param audit empty where it was not reached
     * @param why it was not reached
     */
    public record Audited(String host, Optional<HostAudit> audit, String why) {

        boolean passes() {
            return audit.filter(told -> told.count(ControlStatus.FAIL) == 0).isPresent();
        }
    }

    /** Whether every host was reached and no item fails. */
    public boolean passes() {
        return hosts.stream().allMatch(Audited::passes);
    }

    /** A table for each host, with a sum below it. */
    public String text() {
        if (hosts.isEmpty()) {
            return "Nothing was judged: no host of the topology exists yet.";
        }
        return hosts.stream()
                .map(each -> each.audit()
                        .map(audit -> table(audit) + each.host() + ": " + sum(audit) + "\n")
                        .orElse("Error: " + each.host() + ": it is not reached: " + each.why() + ".\n"))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
    }

    private String table(HostAudit audit) {
        Table columns = new Table("ITEM", "VERDICT", "WANTED", "WHY");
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

    /** The same as one document. */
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
