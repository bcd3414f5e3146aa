package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.placement.NodeAttributes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tells when the proxies of {@code skep/caddy} may order more certificates for a domain than Let's Encrypt issues at
 * once. skep does not know when the present ones were issued, so it assumes that they all count.
 */
public final class CertificateLimits implements PlanCheck {
    private static final int AT_ONCE = 5;

    /** The module gives a proxy on several hosts this label. */
    private static final String ISSUER_LABEL = "skep.caddy.issuer";

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.addresses(Kinds.SERVICE).stream()
                .filter(service -> usesLetsEncrypt(context.spec(service).orElseGet(() -> context.storedSpec(service))))
                .flatMap(proxy -> describeOrders(context, proxy).map(orders -> notice(proxy, orders)).stream())
                .toList();
    }

    private static boolean usesLetsEncrypt(Entries service) {
        // The value is sensitive if the Caddyfile is.
        return service.get("labels") instanceof Entries labels
                && labels.entries().containsKey(ISSUER_LABEL)
                && !labels.get(ISSUER_LABEL).equals(Values.text("other"));
    }

    private static Optional<String> describeOrders(PlanContext context, Address proxy) {
        List<Address> before = hostsOf(context, proxy, context::storedSpec);
        List<Address> emptied = before.stream()
                .filter(host -> losesCertificates(context, proxy, host))
                .toList();
        if (context.change(proxy) instanceof Change.Delete) {
            return Optional.of("The certificates on " + names(emptied) + " are deleted, so a rebuild orders "
                            + emptied.size() + " more for each domain.")
                    .filter(_ -> !emptied.isEmpty() && before.size() > 1);
        }
        List<Address> after = hostsOf(context, proxy, address -> specAfter(context, address));
        List<Address> ordering = after.stream()
                .filter(host -> !before.contains(host) || emptied.contains(host))
                .toList();
        // An earlier replacement in the same week leaves no trace, so each one is told.
        boolean replaces = before.size() > 1 && (!emptied.isEmpty() || !after.containsAll(before));
        if (ordering.isEmpty() || (!replaces && before.size() + ordering.size() <= AT_ONCE)) {
            return Optional.empty();
        }
        return Optional.of("Caddy will order " + Wording.count(ordering.size(), "certificate") + " for each domain, on "
                + names(ordering) + "."
                + (before.isEmpty() ? "" : " It may have got " + before.size() + " or more this week."));
    }

    /** What the plan leaves out stays as it is. */
    private static Entries specAfter(PlanContext context, Address address) {
        return context.change(address) instanceof Change.NoOp
                ? context.storedSpec(address)
                : context.spec(address).orElse(Entries.NONE);
    }

    private static List<Address> hostsOf(PlanContext context, Address proxy, Function<Address, Entries> specs) {
        if (specs.apply(proxy).entries().isEmpty()) {
            return List.of();
        }
        Placement placement = Placement.of(specs.apply(proxy));
        return context.addresses(Kinds.NODE).stream()
                .filter(node -> !specs.apply(node).entries().isEmpty())
                .filter(node -> placement.satisfiesConstraints(NodeAttributes.declared(
                        specs.apply(node.host()), specs.apply(node.engine()), specs.apply(node))))
                .map(Address::host)
                .toList();
    }

    private static boolean losesCertificates(PlanContext context, Address proxy, Address host) {
        return context.effects().has(host, Effect.DeletesMachine.class)
                || context.change(host) instanceof Change.Replace
                || context.change(host.engine()) instanceof Change.Create
                || (context.change(proxy) instanceof Change.Update update
                        && !storage(update.before()).equals(storage(update.after())));
    }

    private static List<String> storage(Entries proxy) {
        return ServiceSpec.of(proxy).mounts().stream()
                .filter(mount -> mount.target().is("/data"))
                .flatMap(mount -> mount.source().known().stream())
                .toList();
    }

    private static String names(List<Address> hosts) {
        return Wording.list(hosts.stream().map(Address::label).toList(), 10);
    }

    private static Diagnostic notice(Address proxy, String orders) {
        return ServiceWarnings.CERTIFICATE_LIMIT
                .about(
                        proxy,
                        orders + " Let's Encrypt issues " + AT_ONCE
                                + " at once for one domain, and then one every 34 hours.")
                .withHint(
                        "This matters only if you rebuild several times within days. Then wait between rebuilds, or keep a new host out of DNS until it has its certificates."
                                + " For trials, set the module's acme.directory to the staging server. With acme.email and no acme.directory, Caddy falls back on ZeroSSL.");
    }
}
