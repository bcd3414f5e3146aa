package io.skep.provision.timer;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.trigger.FieldTrigger;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.schedule.Ping;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.warning.SettingWarnings;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of a failure URL that a monitor takes for a success. The call succeeds, so nothing else would ever tell. */
public final class FailurePings {
    /** The path of a push monitor of Uptime Kuma, which takes a report without a status for "up". */
    private static final Pattern KUMA_PUSH = Pattern.compile(".*/api/push/[^/]+/?");

    private FailurePings() {}

    /** Reports such URLs without showing them, and leaves the topology as it is. */
    public static Topology check(Topology topology, Diagnostics diagnostics) {
        for (Resource resource : topology.resources().values()) {
            if (Ping.isUsedBy(resource)) {
                check(resource, resource.spec(), "ping.failure", diagnostics);
                check(resource, Values.entriesOf(resource.spec(), "drill"), "drill.ping.failure", diagnostics);
            }
        }
        return topology;
    }

    private static void check(Resource resource, Entries owner, String field, Diagnostics diagnostics) {
        Entries ping = Values.entriesOf(owner, Ping.BLOCK);
        urlOf(ping, "failure")
                .flatMap(failure -> whySuccess(failure, urlOf(ping, "success")))
                .ifPresent(reason -> diagnostics.add(SettingWarnings.PING_HIDES_FAILURE
                        .about(
                                resource.address(),
                                "The URL in " + field + " of " + resource.address() + " " + reason
                                        + ", so a failed run is reported as a success.")
                        .withHint("Cut the monitor's URL off at its \"?\". Then end it with ?status=down for Uptime"
                                + " Kuma, or with /fail for Healthchecks.")
                        .with(FieldTrigger.of(Ping.BLOCK, "drill"))));
    }

    private static Optional<String> urlOf(Entries ping, String outcome) {
        return OpaqueValues.reveal(ping.get(outcome)) instanceof Value.Text(String url)
                ? Optional.of(url.strip())
                : Optional.empty();
    }

    private static Optional<String> whySuccess(String failure, Optional<String> success) {
        String[] parts = failure.split("\\?", 2);
        String query = parts.length == 2 ? parts[1] : "";
        // Uptime Kuma takes a repeated status for "down".
        List<String> statuses = Stream.of(query.split("&", -1))
                .filter(parameter -> parameter.startsWith("status="))
                .toList();
        if (statuses.equals(List.of("status=up"))) {
            return Optional.of("has status=up");
        } else if (statuses.isEmpty() && KUMA_PUSH.matcher(parts[0]).matches()) {
            return Optional.of("gives Uptime Kuma no status");
        } else if (statuses.isEmpty() && query.endsWith("/fail")) {
            return Optional.of("has /fail in its query instead of its path");
        }
        return success.filter(failure::equals).map(_ -> "is the one for success");
    }
}
