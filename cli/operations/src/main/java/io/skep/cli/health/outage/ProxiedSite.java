package io.skep.cli.health.outage;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A site that a module such as {@code skep/caddy} serves. The module declares its sites and its proxy in labels of its services.
 *
 * @param proxy the name of the proxy's service in the swarm
 * @param service the name of the service behind the proxy; empty if the module does not know one, as for a redirect
 */
public record ProxiedSite(String domain, String proxy, String service) {
    /** Has {@code DOMAIN=SERVICE} for each site, separated by spaces. */
    private static final String SITES_LABEL = "skep.sites";

    private static final String ROLE_LABEL = "skep.role";
    private static final String PROXY_ROLE = "proxy";

    /** Returns whether a service is a proxy, or the one that brings it its sites. */
    static boolean isPartOfProxy(SwarmService service) {
        return service.labels().path(ROLE_LABEL).asString("").equals(PROXY_ROLE)
                || service.labels().has(SITES_LABEL);
    }

    /**
     * Returns the names of the services that a proxy's module runs beside the proxy, to bring it its sites. No client reaches them.
     *
     * @param services the specs of the swarm's services
     */
    public static Set<String> helpersAmong(Map<Address, Entries> services) {
        Set<String> proxyModules = services.entrySet().stream()
                .filter(service -> Values.textOf(Values.entriesOf(service.getValue(), "labels"), SITES_LABEL)
                        .isPresent())
                .map(service -> service.getKey().module())
                .filter(module -> !module.isEmpty())
                .collect(Collectors.toSet());
        return services.entrySet().stream()
                .filter(service -> proxyModules.contains(service.getKey().module()))
                .filter(service -> !Values.entriesOf(service.getValue(), "labels")
                        .get(ROLE_LABEL)
                        .equals(Values.text(PROXY_ROLE)))
                .map(service -> ObjectNames.dockerName(service.getKey()))
                .collect(Collectors.toSet());
    }

    /** Returns the {@linkplain #helpersAmong helpers} that were applied. */
    public static Set<String> helpersIn(State state) {
        return helpersAmong(
                servicesIn(state).stream().collect(Collectors.toMap(ResourceState::address, ResourceState::spec)));
    }

    /** Returns the names of the proxies that were applied with a site. */
    public static Set<String> proxiesIn(State state) {
        return listIn(state).stream().map(ProxiedSite::proxy).collect(Collectors.toSet());
    }

    private static List<ResourceState> servicesIn(State state) {
        return state.resources().values().stream()
                .filter(resource -> resource.address().is(Kinds.SERVICE))
                .toList();
    }

    /** Lists the sites that were applied. Unlike the topology, the state needs no variables. */
    public static List<ProxiedSite> listIn(State state) {
        List<ResourceState> services = servicesIn(state);
        return services.stream()
                .filter(service -> label(service, ROLE_LABEL).equals(PROXY_ROLE))
                .flatMap(proxy -> services.stream()
                        .filter(service -> service.address()
                                .module()
                                .equals(proxy.address().module()))
                        .flatMap(service ->
                                parse(label(service, SITES_LABEL), ObjectNames.dockerName(proxy.address())).stream()))
                .toList();
    }

    /** Reads the label of the sites. Of several entries for one domain, the last counts. */
    static List<ProxiedSite> parse(String label, String proxy) {
        Map<String, ProxiedSite> byDomain = new LinkedHashMap<>();
        for (String entry : label.split(" ", -1)) {
            String[] parts = entry.split("=", 2);
            if (parts.length == 2) {
                byDomain.put(parts[0], new ProxiedSite(parts[0], proxy, parts[1]));
            }
        }
        return List.copyOf(byDomain.values());
    }

    private static String label(ResourceState service, String name) {
        return Values.textOf(Values.entriesOf(service.spec(), "labels"), name).orElse("");
    }
}
