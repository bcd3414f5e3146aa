package io.skep.cli.view;

import io.skep.cli.health.CertificateHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.message.ReleaseNames;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.state.State;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.service.rollout.ScheduledJob;
import java.util.List;

/**
 * Builds the JSON document of {@code skep status -json}. {@code format_version} increases with every incompatible
 * change.
 */
public final class StatusJson {
    private static final String FORMAT_VERSION = "1.0";

    private StatusJson() {}

    /** Returns the document for an empty state. */
    public static JsonWriter.Fields empty() {
        return JsonWriter.object().with("format_version", FORMAT_VERSION).with("resources", List.of());
    }

    /** Returns the document. */
    public static JsonWriter.Fields of(ClusterReading cluster, ProblemsView problems) {
        State state = cluster.state();
        List<JsonWriter.Fields> resources = state.resources().keySet().stream()
                .filter(address -> !Kinds.isPassive(address.kind()))
                .map(address -> resourceJson(address, cluster))
                .toList();
        JsonWriter.Fields document = JsonWriter.object()
                .with("format_version", FORMAT_VERSION)
                .with("topology", state.topology())
                .with(
                        "expires_at",
                        state.resource(Expiry.ADDRESS).flatMap(Expiry::of).map(Expiry::expiresAt))
                .with("resources", resources)
                .with(
                        "unfinished",
                        state.resources().values().stream()
                                .filter(resourceState -> resourceState.status() != ResourceStatus.SETTLED)
                                .map(resourceState -> resourceState.address().toString())
                                .toList())
                .withEach("drift", cluster.refresh().drift(), StatusJson::driftJson)
                .with("swarm", cluster.swarm().map(StatusJson::swarmJson))
                .with("releases", ReleaseNames.stateJson(state))
                .withEach("volumes", cluster.volumes(), VolumesView::json)
                .withEach("legacy_swarm", cluster.legacy(), LegacySwarmView::json)
                .with("problems", problems.lines())
                .withIfPresent("error", cluster.swarmError());
        return problems.addTo(document);
    }

    private static JsonWriter.Fields resourceJson(Address address, ClusterReading cluster) {
        Observed observed = cluster.observed(address);
        boolean isStopped =
                address.is(Kinds.HOST) && cluster.reachability(address).isStopped();
        JsonWriter.Fields fields = JsonWriter.object().with("address", address.toString());
        switch (observed) {
            case Observed.Present(var _, Entries outputs) ->
                fields.with("state", isStopped ? "stopped" : "there")
                        .withIfPresent("certificate", CertificateHealth.status(address, observed))
                        .withIfPresent("certificate_ends", CertificateHealth.expiry(outputs));
            case Observed.Absent _ -> fields.with("state", "gone");
            case Observed.Foreign(String reason, var _) ->
                fields.with("state", "foreign").with("why", reason);
            case Observed.Unreachable(String reason, var _) ->
                fields.with("state", "silent").with("why", reason);
        }
        return fields;
    }

    private static JsonWriter.Fields driftJson(Change change) {
        List<String> paths = change instanceof Change.Update(var _, var _, var _, List<Difference> differences)
                ? differences.stream().map(Difference::path).toList()
                : List.of();
        return JsonWriter.object()
                .with("address", change.address().toString())
                .with("what", change instanceof Change.Update ? "changed" : "gone")
                .with("attributes", paths);
    }

    private static JsonWriter.Fields swarmJson(SwarmStatus swarm) {
        return JsonWriter.object()
                .with("id", swarm.id())
                .with("managers", swarm.managerCount())
                .with("reachable_managers", swarm.reachableManagerCount())
                .with("managers_that_may_fail", swarm.quorumMargin())
                .with("authority_ends", swarm.caExpiry())
                .withEach("nodes", swarm.nodes(), StatusJson::nodeJson)
                .withEach(
                        "services",
                        swarm.services(),
                        service -> JsonWriter.object()
                                .with("name", service.name())
                                .with("ours", service.managed())
                                .with("mode", service.mode())
                                .with("running", service.running())
                                .with("wanted", service.desired())
                                .with("update", service.updateState())
                                .with("image", service.image())
                                .with("recent_failures", service.failures().count())
                                .with("start_error", service.startError())
                                .with("schedule", service.schedule().map(StatusJson::scheduleJson)))
                .withEach(
                        "subnets",
                        swarm.subnets(),
                        usage -> JsonWriter.object()
                                .with("network", usage.network())
                                .with("subnet", usage.subnet())
                                .with("used", usage.used())
                                .with("capacity", usage.capacity()));
    }

    private static JsonWriter.Fields scheduleJson(ServiceStatus.Schedule schedule) {
        ScheduledJob job = schedule.job();
        return JsonWriter.object()
                .with("cron", job.schedule().text())
                .with("time_zone", job.schedule().zone().getId())
                .with("running_since", job.running())
                .with("last_run", job.last().map(ScheduledJob.Result::time))
                .with("last_result", job.last().map(ScheduledJob.Result::keyword))
                .with("last_error", job.last().map(ScheduledJob.Result::error).orElse(""))
                .with("next_run", schedule.next())
                .with("missed_run", schedule.missed());
    }

    private static JsonWriter.Fields nodeJson(NodeStatus node) {
        return JsonWriter.object()
                .with("id", node.id())
                .with("hostname", node.hostname())
                .with("host", node.host())
                .with("role", node.manager() ? "manager" : "worker")
                .with("leader", node.leader())
                .with("reachable", node.reachable())
                .with("state", node.state())
                .with("availability", node.availability())
                .with("engine", node.engineVersion())
                .with("address", node.address())
                .with("trouble", node.error())
                .with("certificate_ends", node.certificateExpiry());
    }
}
