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

/** The firewalls that skep makes in clouds let overlays through at the usual port only. Adds no edges; warns where a new host would be cut off. */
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
                                "Overlays may be cut",
                                "The swarm has data_path_port = " + port + ", and the firewall that the driver "
                                        + driver + " makes opens " + USUAL + "/udp between hosts.")
                        .withHint("Leave data_path_port out, or open " + port
                                + "/udp between the hosts by a rule of your own."))
                .toList();
    }
}
