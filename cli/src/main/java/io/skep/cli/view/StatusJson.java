package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.legacy.LegacyStatus;
import io.skep.swarm.status.NodeStatus;
import io.skep.swarm.status.SwarmStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How it stands, as one JSON document ({@code status -json}); {@code format_version} grows with every incompatible change. */
public final class StatusJson {
    private static final String FORMAT = "1.0";

    private StatusJson() {}

    /** Nothing is recorded. */
    public static Map<String, @Nullable Object> nothing() {
        return JsonWriter.object()
                .with("format_version", FORMAT)
                .with("resources", List.of())
                .map();
    }

    /**
     * The document.
     *
     * @param silent why no manager answered
     * @param legacy what is there of legacy swarms
     * @param problems what needs attention, as the text output lists it
     */
    public static Map<String, @Nullable Object> of(
            State state,
            RefreshResult survey,
            Optional<SwarmStatus> swarm,
            Optional<String> silent,
            List<LegacyStatus> legacy,
            List<String> problems) {
        List<Object> resources = new ArrayList<>();
        for (Address address : state.resources().keySet()) {
            resources.add(resource(address, survey.seen().getOrDefault(address, new Observed.Absent())));
        }
        return JsonWriter.object()
                .with("format_version", FORMAT)
                .with("topology", state.topology())
                .with("resources", resources)
                .with(
                        "unfinished",
                        state.resources().values().stream()
                                .filter(each -> each.progress() != ResourceStatus.SETTLED)
                                .map(each -> each.address().toString())
                                .toList())
                .with("drift", survey.drift().stream().map(StatusJson::drift).toList())
                .with("swarm", swarm.map(StatusJson::swarm).orElse(null))
                .with("legacy_swarm", legacy.stream().map(LegacySwarmJson::of).toList())
                .with("problems", problems)
                .withIf(silent.isPresent(), "error", silent.orElse(""))
                .map();
    }

    private static Map<String, @Nullable Object> resource(Address address, Observed seen) {
        JsonWriter.Fields fields = JsonWriter.object().with("address", address.toString());
        switch (seen) {
            case Observed.Present(var _, Entries outputs) -> {
                Optional<String> standing = CertificateSummary.standing(address, seen);
                Optional<String> ends = CertificateSummary.ends(outputs);
                fields.with("state", seen.stopped() ? "stopped" : "there")
                        .withIf(standing.isPresent(), "certificate", standing.orElse(""))
                        .withIf(ends.isPresent(), "certificate_ends", ends.orElse(""));
            }
            case Observed.Absent _ -> fields.with("state", "gone");
            case Observed.Foreign(String why) -> fields.with("state", "foreign").with("why", why);
            case Observed.Unreachable(String why) -> fields.with("state", "silent").with("why", why);
        }
        return fields.map();
    }

    private static Map<String, @Nullable Object> drift(Change change) {
        List<String> paths = change instanceof Change.Update(var _, var _, var _, List<Difference> differences)
                ? differences.stream().map(Difference::path).toList()
                : List.of();
        return JsonWriter.object()
                .with("address", change.address().toString())
                .with("what", change instanceof Change.Update ? "changed" : "gone")
                .with("attributes", paths)
                .map();
    }

    private static Map<String, @Nullable Object> swarm(SwarmStatus swarm) {
        return JsonWriter.object()
                .with("id", swarm.id())
                .with("managers", swarm.managers())
                .with("reachable_managers", swarm.reachable())
                .with("managers_that_may_fail", swarm.margin())
                .with("authority_ends", text(swarm.authorityEnds()))
                .with("nodes", swarm.nodes().stream().map(StatusJson::node).toList())
                .with(
                        "services",
                        swarm.services().stream()
                                .map(each -> JsonWriter.object()
                                        .with("name", each.name())
                                        .with("ours", each.ours())
                                        .with("mode", each.mode())
                                        .with("running", each.running())
                                        .with("wanted", each.wanted())
                                        .with("update", each.update())
                                        .with("image", each.image())
                                        .with("recent_failures", each.failures().count())
                                        .map())
                                .toList())
                .with(
                        "subnets",
                        swarm.subnets().stream()
                                .map(each -> JsonWriter.object()
                                        .with("network", each.network())
                                        .with("subnet", each.subnet())
                                        .with("used", each.used())
                                        .with("capacity", each.capacity())
                                        .map())
                                .toList())
                .map();
    }

    private static Map<String, @Nullable Object> node(NodeStatus node) {
        return JsonWriter.object()
                .with("id", node.id())
                .with("hostname", node.hostname())
                .with("host", node.host().map(Address::toString).orElse(null))
                .with("role", node.manager() ? "manager" : "worker")
                .with("leader", node.leader())
                .with("reachable", node.reachable())
                .with("state", node.state())
                .with("availability", node.availability())
                .with("engine", node.engine())
                .with("address", node.address())
                .with("trouble", node.trouble())
                .with("certificate_ends", text(node.certificateEnds()))
                .map();
    }

    private static @Nullable String text(Optional<Instant> moment) {
        return moment.map(Instant::toString).orElse(null);
    }
}
