package io.skep.provision.engine.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.hcl.net.PublicAddresses;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.ServiceDropIn;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.TopologyFacts;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns if nodes would connect to a manager through their engine's HTTP proxy. They do so unless
 * {@code no_proxy} covers the manager's address, and the default {@code no_proxy} covers only
 * private networks. For a manager with a public address, the warning shows the list to set.
 *
 * <p>skep does not add the managers' addresses itself. The list would then change whenever a
 * manager is lost, and each change restarts every engine.
 */
public final class ManagerProxyWarning implements PlanCheck {

    /** The private ranges that the default {@code no_proxy} lacks. Adding them there would restart every engine. */
    private static final List<Cidr> PRIVATE_BUT_PROXIED = Stream.of(
                    "100.64.0.0/10", "169.254.0.0/16", "fc00::/7", "fe80::/10")
            .map(range -> Cidr.parse(range).orElseThrow())
            .toList();

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Optional<Address> proxiedEngine = context.desiredAddresses(Kinds.NODE).stream()
                .map(node -> node.engine())
                .filter(engine -> EngineSpec.of(spec(context, engine))
                        .proxy()
                        .rawNoProxy()
                        .equals(ServiceDropIn.DEFAULT_NO_PROXY))
                .findFirst();
        if (proxiedEngine.isEmpty()) {
            return List.of();
        }
        List<String> publicAddresses = context.desiredAddresses(Kinds.NODE).stream()
                .filter(node -> TopologyFacts.SwarmNode.of(spec(context, node)).isManager())
                .flatMap(node -> advertiseAddress(context, node).stream())
                .filter(ManagerProxyWarning::isProxied)
                .distinct()
                .sorted()
                .toList();
        if (publicAddresses.isEmpty()) {
            return List.of();
        }
        List<String> defaultNoProxy = EngineSpec.of(spec(context, proxiedEngine.get()))
                .proxy()
                .noProxy()
                .known();
        return List.of(EngineWarnings.MANAGER_BEHIND_PROXY
                .about(
                        proxiedEngine.get(),
                        context.describe(proxiedEngine.get())
                                + " uses a proxy, and these manager addresses are not in a private network: "
                                + String.join(", ", publicAddresses) + ".")
                .withHint(Stream.concat(defaultNoProxy.stream(), publicAddresses.stream())
                        .collect(Collectors.joining("\", \"", "Set this in each proxy block: no_proxy = [\"", "\"]"))));
    }

    private static Entries spec(PlanContext context, Address address) {
        return context.spec(address).orElse(Entries.NONE);
    }

    /**
     * Returns the address that a node will advertise, without the port. The address of an interface is not known until
     * the host exists.
     */
    private static Optional<String> advertiseAddress(PlanContext context, Address node) {
        if (TopologyFacts.SwarmNode.of(spec(context, node)).rawAdvertiseAddr()
                instanceof Value.Text(String advertised)) {
            return Optional.of(advertised.replaceFirst("^([0-9.]+):\\d+$|^\\[(.*)]:\\d+$", "$1$2"));
        }
        return TopologyFacts.Host.of(spec(context, node.host())).settings().address()
                        instanceof Value.Text(String configured)
                ? Optional.of(configured)
                : Optional.empty();
    }

    /** Returns whether the text is an IP address or range that the default {@code no_proxy} does not cover. */
    private static boolean isProxied(String configured) {
        return Cidr.parseBlockOrAddress(configured)
                .filter(address -> PublicAddresses.isPublic(address)
                        || PRIVATE_BUT_PROXIED.stream().anyMatch(range -> range.contains(address)))
                .isPresent();
    }
}
