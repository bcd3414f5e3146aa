package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.swarm.legacy.LegacyInfo;
import io.skep.swarm.legacy.LegacyRole;
import io.skep.swarm.legacy.LegacyStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders legacy swarms as tables: the managers and agents, as in docker-machine's SWARM column, and each manager's
 * engine pool.
 */
public record LegacySwarmView(List<LegacyStatus> sights) {

    public LegacySwarmView {
        sights = List.copyOf(sights);
    }

    /** Returns the tables, each preceded by a blank line, or an empty string if there is no legacy swarm. */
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
                    each.container() + (each.ours() ? "" : " (unmanaged)"),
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
        String head = "\nThe manager on " + manager.host().label() + " reports: " + info.role() + ", strategy " + info.strategy() + ", " + info.engines().size() + (info.engines().size() == 1 ? " engine\n" : " engines\n");
        Table engines = new Table("ENGINE", "ADDRESS", "STATUS");
        info.engines().forEach(each -> engines.row(each.name(), each.address(), each.status()));
        return head + (engines.isEmpty() ? "" : engines.text());
    }

    /** Returns one message for each problem that needs attention. */
    public List<String> cares() {
        List<String> cares = new ArrayList<>();
        for (LegacyStatus each : sights) {
            String where = each.container() + " on " + each.host().label();
            if (!each.running()) {
                cares.add("Legacy swarm container " + where + " is not running.");
            } else if (each.part() == LegacyRole.MANAGER) {
                each.info()
                        .map(LegacyInfo::trouble)
                        .filter(trouble -> !trouble.isEmpty())
                        .ifPresent(trouble ->
                                cares.add("Legacy swarm manager " + where + " is not responding: " + trouble));
            }
        }
        return cares;
    }
}
