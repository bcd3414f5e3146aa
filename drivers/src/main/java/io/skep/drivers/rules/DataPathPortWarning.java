package io.skep.drivers.rules;

import io.skep.drivers.host.HostSpec;
import io.skep.drivers.host.HostType;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import java.util.List;

/**
 * Refuses a new swarm with a custom data path port that a new host's firewall would block. The cloud firewalls that skep
 * creates allow overlay traffic only on the default port.
 */
public final class DataPathPortWarning implements PlanCheck {
    private static final long DEFAULT_PORT = 4789;

    private static final Address CLUSTER = Address.of(Kinds.SWARM, "cluster");

    private record SwarmPorts(MaybeKnown<Long> dataPathPort) {}

    private static final SpecReader<SwarmPorts> SWARM = SpecReader.of(SwarmPorts.class);

    @Override
    public List<Diagnostic> check(PlanContext context) {
        long port = context.spec(CLUSTER)
                .flatMap(swarm -> SWARM.read(swarm).dataPathPort().known())
                .orElse(DEFAULT_PORT);
        if (port == DEFAULT_PORT) {
            return List.of();
        }
        return context.desiredAddresses(HostType.KIND).stream()
                .filter(host -> context.change(host) instanceof Change.Create)
                .flatMap(host -> context.spec(host).stream())
                .map(spec -> HostSpec.Stored.of(spec).driver())
                .distinct()
                .filter(driver -> Drivers.named(driver).filtersSwarmTraffic())
                .map(driver -> HostWarnings.DATA_PATH_PORT_BLOCKED
                        .about(
                                CLUSTER,
                                "The swarm has data_path_port = " + port + ", but the firewall that the " + driver
                                        + " driver creates opens " + DEFAULT_PORT + "/udp between hosts.")
                        .withHint("Remove data_path_port, or add your own firewall rule that opens " + port
                                + "/udp between the hosts."))
                // A swarm that runs with the port has such a rule, or the fault, already.
                .map(warning -> context.isStored(CLUSTER) ? warning.withoutRefusal() : warning)
                .toList();
    }
}
