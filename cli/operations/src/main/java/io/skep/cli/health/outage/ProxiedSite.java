package io.skep.cli.health.outage;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A site that the module {@code skep/caddy} serves.
 *
 * @param proxy the name of the proxy's service in the swarm
 * @param service the name of the service behind the proxy; empty if there is none, as for a redirect
 */
record ProxiedSite(String domain, String proxy, String service) {

    private static final String HEALTH_CHECK = "127.0.0.1";
    private static final Pattern ADDRESS = Pattern.compile("(?:https?://)?([\\w*.-]+)(?::\\d+)?");
    private static final Pattern UPSTREAM =
            Pattern.compile("(?:dynamic a|reverse_proxy) tasks\\.([\\w.-]+?)\\.?[ :].*");

    /** Returns whether a service is the proxy, or the one that brings it its Caddyfile. */
    boolean isPartOfProxy(String name) {
        return name.equals(proxy) || name.equals(proxy.replaceFirst("proxy$", "sync"));
    }

    /** Lists the sites of the Caddyfiles that were applied. Unlike the topology, those need no variables. */
    static List<ProxiedSite> listIn(State state) {
        List<ProxiedSite> sites = new ArrayList<>();
        for (ResourceState config : state.resources().values()) {
            Address address = config.address();
            Address proxy = Address.of(Kinds.SERVICE, "proxy").withModule(address.module());
            if (address.is(Kinds.CONFIG)
                    && address.name().equals("caddyfile")
                    && state.resource(proxy).isPresent()) {
                Values.textOf(config.spec(), "value")
                        .ifPresent(caddyfile -> sites.addAll(parse(caddyfile, ObjectNames.dockerName(proxy))));
            }
        }
        return sites;
    }

    /** Indentation says nothing, because a site's directives are inserted as the user wrote them. So this counts the braces. */
    static List<ProxiedSite> parse(String caddyfile, String proxy) {
        Map<String, String> serviceByDomain = new LinkedHashMap<>();
        List<String> domains = List.of();
        int depth = 0;
        for (String text : caddyfile.lines().toList()) {
            String line = text.replaceFirst("(^|\\s)#.*", "").strip();
            Matcher upstream = UPSTREAM.matcher(line);
            if (depth == 0) {
                domains = domainsIn(line);
                domains.forEach(domain -> serviceByDomain.putIfAbsent(domain, ""));
            } else if (upstream.matches()) {
                domains.forEach(domain -> serviceByDomain.put(domain, upstream.group(1)));
            }
            if (line.endsWith("{")) {
                depth++;
            } else if (line.equals("}")) {
                depth--;
            }
        }
        return serviceByDomain.entrySet().stream()
                .map(site -> new ProxiedSite(site.getKey(), proxy, site.getValue()))
                .toList();
    }

    private static List<String> domainsIn(String header) {
        if (!header.endsWith("{") && !header.endsWith(",")) {
            return List.of();
        }
        return Stream.of(header.split("[,\\s]+", -1))
                .map(ADDRESS::matcher)
                .filter(Matcher::matches)
                .map(address -> address.group(1))
                .filter(domain -> !domain.equals(HEALTH_CHECK))
                .toList();
    }
}
