package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.NodeEngine;
import io.skep.swarm.network.NetworkSpec;
import java.util.List;
import java.util.Optional;

/**
 * Warns that an upgrade across Docker Engine 29 partitions encrypted overlay networks until it completes. Such networks
 * carry no traffic between Engine 29 and older engines.
 *
 * <p>Source: moby/moby issue 51798, reported on 2025-12-30 and still open.
 */
public final class EncryptedOverlayCompatibility implements PlanCheck {

    private static final int INCOMPATIBLE_MAJOR_VERSION = 29;

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<String> encryptedNetworks = context.desiredAddresses(Kinds.NETWORK).stream()
                .filter(network -> NetworkSpec.of(context.spec(network).orElse(Entries.NONE))
                        .encrypted())
                .map(Address::toString)
                .toList();
        Optional<String> crossingNode = context.desiredAddresses(Kinds.NODE).stream()
                .filter(node -> context.change(node.engine())
                                instanceof Change.Update(var _, Entries before, Entries after, var _)
                        && majorVersion(before) > 0
                        && majorVersion(after) > 0
                        && (majorVersion(before) < INCOMPATIBLE_MAJOR_VERSION)
                                != (majorVersion(after) < INCOMPATIBLE_MAJOR_VERSION))
                .map(Address::label)
                .findFirst();
        if (encryptedNetworks.isEmpty() || crossingNode.isEmpty()) {
            return List.of();
        }
        return List.of(Diagnostic.warning(
                        "Encrypted networks are partitioned while engine versions differ",
                        String.join(", ", encryptedNetworks) + " cannot carry traffic between nodes with Docker Engine "
                                + INCOMPATIBLE_MAJOR_VERSION + " and nodes with older versions. This plan moves "
                                + crossingNode.get() + " across that version boundary"
                                + " (reported 2025-12-30, https://github.com/moby/moby/issues/51798).")
                .withHint("Upgrade all nodes at once in a maintenance window with upgrade { batch = ... },"
                        + " or disable encryption until the upgrade is complete."));
    }

    /** Returns the major version, such as 28 for {@code 28.5.2}, or 0 if no version is specified. */
    private static int majorVersion(Entries engine) {
        String version = NodeEngine.of(engine).version();
        String digits = version.substring(version.indexOf(':') + 1).replaceFirst("\\D.*", "");
        return digits.isEmpty() || digits.length() > 4 ? 0 : Integer.parseInt(digits);
    }
}
