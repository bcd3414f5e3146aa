package io.skep.drivers.rules;

import io.skep.drivers.host.HostType;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * Warns if the swarm uses a custom data path port that a new host's firewall would block. The cloud firewalls that skep
 * creates allow overlay traffic only on the default port. This rule adds no edges.
 */
public final class DataPathPortWarning implements OrderRule {
    private static final long USUAL = 4789;

    @Override
    public String name() {
        return "DataPathOpen";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        long port = planned.spec(Address.of("swarm", "cluster"))
                .flatMap(swarm -> Values.longOf(swarm, "data_path_port"))
                .orElse(USUAL);
        if (port == USUAL) {
            return List.of();
        }
        return planned.wanted(HostType.KIND).stream()
                .filter(host -> planned.change(host) instanceof Change.Create)
                .flatMap(host -> planned.spec(host).flatMap(spec -> Values.textOf(spec, "driver")).stream())
                .distinct()
                .filter(driver ->
                        Drivers.named(driver).settings().attribute("ssh_from").isPresent())
                .map(driver -> Diagnostic.warning(
                                "Overlay network traffic may be blocked",
                                "The swarm has data_path_port = " + port + ", but the firewall that the " + driver + " driver creates opens " + USUAL + "/udp between hosts.")
                        .withHint("Remove data_path_port, or add your own firewall rule that opens " + port + "/udp between the hosts."))
                .toList();
    }
}
