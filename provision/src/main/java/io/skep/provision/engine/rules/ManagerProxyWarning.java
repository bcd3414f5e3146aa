package io.skep.provision.engine.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.daemon.ServiceDropIn;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Nodes talk to managers through their engine's proxy, unless told not to. Adds no edges; where the usual {@code no_proxy} leaves out addresses that
 * are written for managers, it warns with the list to write. To change the list unasked would restart all engines whenever a manager is lost.
 */
public final class ManagerProxyWarning implements OrderRule {

    @Override
    public String name() {
        return "ManagersPastTheProxy";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        Optional<Address> proxied = planned.wanted("node").stream()
                .map(node -> node.as(EngineType.KIND))
                .filter(engine -> Values.entriesOf(spec(planned, engine), "proxy")
                        .get("no_proxy")
                        .equals(ServiceDropIn.NEAR))
                .findFirst();
        if (proxied.isEmpty()) {
            return List.of();
        }
        List<String> far = planned.wanted("node").stream()
                .filter(node -> spec(planned, node).get("role").equals(Values.text("manager")))
                .flatMap(node -> address(planned, node).stream())
                .filter(ManagerProxyWarning::far)
                .distinct()
                .sorted()
                .toList();
        if (far.isEmpty()) {
            return List.of();
        }
        List<String> near = Values.textsOf(Values.entriesOf(spec(planned, proxied.get()), "proxy"), "no_proxy");
        return List.of(Diagnostic.warning(
                        "Managers would be reached through the proxy",
                        planned.told(proxied.get()) + " has a proxy, and " + String.join(", ", far)
                                + " are in no private network.")
                .withHint(Stream.concat(near.stream(), far.stream())
                        .collect(Collectors.joining("\", \"", "Write in each block proxy: no_proxy = [\"", "\"]"))));
    }

    private static Entries spec(PlanContext planned, Address address) {
        return planned.spec(address).orElse(Entries.NONE);
    }

    /** What a node is to advertise, without a port; an interface's address is not known before the host is. */
    private static Optional<String> address(PlanContext planned, Address node) {
        if (spec(planned, node).get("advertise_addr") instanceof Value.Text(String advertised)) {
            return Optional.of(advertised.replaceFirst("^([0-9.]+):\\d+$|^\\[(.*)]:\\d+$", "$1$2"));
        }
        return Values.entriesOf(spec(planned, node.as("host")), "settings").get("address")
                        instanceof Value.Text(String written)
                ? Optional.of(written)
                : Optional.empty();
    }

    /** Whether it is an address or a range, and no private one. */
    private static boolean far(String written) {
        try {
            InetAddress address = InetAddress.ofLiteral(written.replaceFirst("/\\d+$", ""));
            return !address.isSiteLocalAddress() && !address.isLoopbackAddress() && !address.isAnyLocalAddress();
        } catch (IllegalArgumentException nameOrInterface) {
            return false;
        }
    }
}
