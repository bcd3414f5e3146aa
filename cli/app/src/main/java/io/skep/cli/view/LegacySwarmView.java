package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.plans.text.Wording;
import io.skep.swarm.legacy.LegacyInfo;
import io.skep.swarm.legacy.LegacyStatus;
import java.util.List;

/**
 * Renders legacy swarms as tables: the managers and agents, as in docker-machine's SWARM column, and each manager's
 * engine pool.
 */
public record LegacySwarmView(List<LegacyStatus> containers) {

    public LegacySwarmView {
        containers = List.copyOf(containers);
    }

    /** Returns the tables, each preceded by a blank line, or an empty string if there is no legacy swarm. */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (String discovery :
                containers.stream().map(LegacyStatus::discovery).distinct().toList()) {
            List<LegacyStatus> members = containers.stream()
                    .filter(member -> member.discovery().equals(discovery))
                    .toList();
            text.append("\nLegacy swarm ").append(discovery).append('\n');
            Table table = new Table("HOST", "ROLE", "CONTAINER", "STATE", "STRATEGY", "ADVERTISES", "IMAGE");
            members.forEach(member -> table.addRow(
                    member.host().label(),
                    member.role().keyword(),
                    member.container() + (member.managed() ? "" : " (unmanaged)"),
                    member.running() ? "running" : "stopped",
                    member.strategy(),
                    member.advertise(),
                    member.image()));
            text.append(table.render());
            members.forEach(member -> member.info()
                    .filter(info -> info.error().isEmpty())
                    .ifPresent(info -> text.append(renderPool(member, info))));
        }
        return text.toString();
    }

    private static String renderPool(LegacyStatus manager, LegacyInfo info) {
        String heading = "\nThe manager on " + manager.host().label() + " reports: " + info.role() + ", strategy "
                + info.strategy() + ", " + Wording.count(info.engines().size(), "engine") + "\n";
        Table engines = new Table("ENGINE", "ADDRESS", "STATUS");
        info.engines().forEach(engine -> engines.addRow(engine.name(), engine.address(), engine.status()));
        return heading + (engines.isEmpty() ? "" : engines.render());
    }
}
