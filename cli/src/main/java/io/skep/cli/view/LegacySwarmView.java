package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.swarm.legacy.LegacyInfo;
import io.skep.swarm.legacy.LegacyRole;
import io.skep.swarm.legacy.LegacyStatus;
import java.util.ArrayList;
import java.util.List;

/** Legacy swarms as tables for people: who is manager and who is agent, as docker-machine's column SWARM told it, and the managers' pools. */
public record LegacySwarmView(List<LegacyStatus> sights) {

    public LegacySwarmView {
        sights = List.copyOf(sights);
    }

    /** The tables, a blank line before each; empty where there is no legacy swarm. */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (String discovery :
                sights.stream().map(LegacyStatus::discovery).distinct().toList()) {
            List<LegacyStatus> own = sights.stream()
                    .filter(each -> each.discovery().equals(discovery))
                    .toList();
            text.append("\nLegacy swarm ").append(discovery).append('\n');
            Table columns = new Table("HOST", "ROLE", "CONTAINER", "STATE", "STRATEGY", "ADVERTISES", "IMAGE");
            own.forEach(each -> columns.row(
                    each.host().label(),
                    each.part().word(),
                    each.container() + (each.ours() ? "" : " (not ours)"),
                    each.running() ? "running" : "stopped",
                    each.strategy(),
                    each.advertise(),
                    each.image()));
            text.append(columns.text());
            own.forEach(each -> each.info()
                    .filter(info -> info.trouble().isEmpty())
                    .ifPresent(info -> text.append(pool(each, info))));
        }
        return text.toString();
    }

    private static String pool(LegacyStatus manager, LegacyInfo info) {
        String head = "\nThe manager on " + manager.host().label() + " answers: " + info.role() + ", strategy "
                + info.strategy() + ", "
                + info.engines().size() + (info.engines().size() == 1 ? " engine\n" : " engines\n");
        Table engines = new Table("ENGINE", "ADDRESS", "STATUS");
        info.engines().forEach(each -> engines.row(each.name(), each.address(), each.status()));
        return head + (engines.isEmpty() ? "" : engines.text());
    }

    /** What somebody should look after, one sentence each. */
    public List<String> cares() {
        List<String> cares = new ArrayList<>();
        for (LegacyStatus each : sights) {
            String where = each.container() + " on " + each.host().label();
            if (!each.running()) {
                cares.add("The container " + where + " of a legacy swarm does not run.");
            } else if (each.part() == LegacyRole.MANAGER) {
                each.info()
                        .map(LegacyInfo::trouble)
                        .filter(trouble -> !trouble.isEmpty())
                        .ifPresent(trouble ->
                                cares.add("The manager " + where + " of a legacy swarm does not answer: " + trouble));
            }
        }
        return cares;
    }
}
