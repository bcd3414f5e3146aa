package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.plans.text.Wording;
import io.skep.swarm.cluster.legacy.LegacyInfo;
import io.skep.swarm.cluster.legacy.LegacyStatus;
import java.util.List;

/**
 * Renders legacy swarms as JSON or as tables: the managers and agents, as in docker-machine's SWARM column, and each manager's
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

    /** Returns a container's status as JSON. For a manager, this includes the engine pool that it reports. */
    static JsonWriter.Fields json(LegacyStatus status) {
        return JsonWriter.object()
                .with("host", status.host().toString())
                .with("container", status.container())
                .with("role", status.role().keyword())
                .with("image", status.image())
                .with("running", status.running())
                .with("ours", status.managed())
                .with("discovery", status.discovery())
                .with("strategy", status.strategy().isEmpty() ? null : status.strategy())
                .with("advertise", status.advertise())
                .with("pool", status.info().map(LegacySwarmView::poolJson));
    }

    private static JsonWriter.Fields poolJson(LegacyInfo info) {
        JsonWriter.Fields fields =
                JsonWriter.object().with("answers", info.error().isEmpty());
        if (!info.error().isEmpty()) {
            return fields.with("why", info.error());
        }
        return fields.with("role", info.role())
                .with("strategy", info.strategy())
                .withEach(
                        "engines",
                        info.engines(),
                        engine -> JsonWriter.object()
                                .with("name", engine.name())
                                .with("address", engine.address())
                                .with("status", engine.status()));
    }
}
