package io.skep.swarm.impact;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code mount} settings that attach a file server to a host, as they are before a plan. A bind
 * mount inside such a share keeps its data on the file server, so a task can change nodes without
 * leaving that data behind.
 */
record SharedMounts(PlanContext context, List<Share> shares) {

    /**
     * Captures the server of a device: group 1 for SMB's {@code //server/share}, group 2 for NFS's
     * {@code server:/path}.
     */
    private static final Pattern SERVER = Pattern.compile("//([^/]+)/.*|\\[?([^/]+?)]?:/.*");

    private record Fields(String host, MaybeKnown<String> path, MaybeKnown<String> device) {
        static final SpecReader<Fields> READER = SpecReader.of(Fields.class);
    }

    record Share(Address host, String path, String server) {

        boolean holds(String source) {
            return (source + "/").startsWith(path + "/");
        }
    }

    static SharedMounts of(PlanContext context) {
        List<Share> shares = new ArrayList<>();
        for (Address mount : context.addresses(Kinds.MOUNT)) {
            context.valuesBefore(mount).map(Fields.READER::read).ifPresent(fields -> {
                Matcher server = SERVER.matcher(fields.device().known().orElse(""));
                if (server.matches()) {
                    shares.add(new Share(
                            Address.parse(fields.host()),
                            fields.path().known().orElse(""),
                            Objects.requireNonNullElse(server.group(1), server.group(2))));
                }
            });
        }
        return new SharedMounts(context, shares);
    }

    /** Returns whether a bind source is on a file server for each of these nodes. */
    boolean covers(String source, List<PlannedNode> nodes) {
        return !nodes.isEmpty()
                && nodes.stream()
                        .allMatch(node -> shares.stream()
                                .anyMatch(share ->
                                        share.host().equals(node.address().host()) && share.holds(source)));
    }

    /** Returns the hosts that serve a bind source, and that the plan destroys or replaces. */
    Stream<Address> lostServers(String source) {
        List<String> servers = shares.stream()
                .filter(share -> share.holds(source))
                .map(Share::server)
                .toList();
        return context.addresses(Kinds.HOST).stream()
                .filter(host -> context.effects().has(host, Effect.DeletesMachine.class))
                .filter(host -> context.observed(host) instanceof Observed.Present(Entries _, Entries outputs)
                        && Stream.of(
                                        HostOutputs.of(outputs).address(),
                                        HostOutputs.of(outputs).privateAddress())
                                .flatMap(Optional::stream)
                                .anyMatch(servers::contains));
    }
}
