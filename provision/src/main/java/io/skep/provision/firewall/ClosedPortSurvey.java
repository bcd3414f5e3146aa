package io.skep.provision.firewall;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.PortListener;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the {@link ClosedPorts} of a plan. On each host whose firewall the plan installs or changes, it lists the
 * listening ports, and keeps those that the old rules admit and the new rules do not.
 */
public final class ClosedPortSurvey implements Forecast.Surveyed {

    /** Every firewall admits the replies of a DHCP server. */
    private static final List<FirewallPort> DHCP = FirewallPort.listOf(List.of("68/udp", "546/udp"));

    @Override
    public Entries forecast(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects)
            throws InterruptedException {
        List<Address> hosts = new ArrayList<>(effects.subjects(Effect.ClosesPorts.class));
        if (hosts.isEmpty()) {
            return Entries.NONE;
        }
        // A host that is replaced will be another machine, which cannot be read yet.
        changes.stream().filter(Change.Replace.class::isInstance).forEach(change -> hosts.remove(change.address()));
        hosts.removeIf(host -> !(context.observed(host) instanceof Observed.Present));
        Map<Address, Entries> firewalls = scope.desired().apply(FirewallType.KIND);
        List<Optional<ClosedPorts>> found = FanOut.map(
                hosts,
                scope.parallelism(),
                host -> read(
                        context,
                        host,
                        FirewallSpec.of(firewalls.getOrDefault(host.as(FirewallType.KIND), Entries.NONE))));
        return ClosedPorts.toStored(found.stream().flatMap(Optional::stream).toList());
    }

    private static Optional<ClosedPorts> read(ReadContext context, Address host, FirewallSpec after)
            throws InterruptedException {
        if (context.reachability(host).isStopped()) {
            return Optional.of(new ClosedPorts(host, true, List.of()));
        }
        try {
            ReadOnlyConnection connection = context.connectReadOnly(host);
            CommandResult result = connection.query(PortListener.COMMAND);
            FirewallScripts.requireSuccess(result, host, "cannot list the ports in use");
            Set<Long> sshPorts =
                    FirewallStatus.read(connection, host, context.outputs(host)).sshPorts();
            Optional<FirewallSpec> before = rulesInForce(context.observed(host.as(FirewallType.KIND)));

            SortedMap<FirewallPort, String> users = usersByPort(PortListener.parse(result.stdout()));
            users.keySet().removeIf(port -> DHCP.contains(port) || after.opens(port));
            users.keySet().removeIf(port -> port.protocol().equals("tcp") && sshPorts.contains((long) port.first()));
            before.ifPresent(rules -> users.keySet().removeIf(port -> !rules.opens(port)));
            return Optional.of(ClosedPorts.of(host, users));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the ports in use on " + host.label() + " were not listed: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns what listens for other machines. A range is split, because a part of it may stay open. */
    private static SortedMap<FirewallPort, String> usersByPort(List<PortListener> listeners) {
        SortedMap<FirewallPort, String> users =
                new TreeMap<>(Comparator.comparingInt(FirewallPort::first).thenComparing(FirewallPort::protocol));
        // Containers are listed last, so a container's name overwrites that of the docker-proxy on the same port.
        for (PortListener listener : listeners) {
            FirewallPort.parse(listener.ports())
                    .filter(_ -> !listener.isLoopback())
                    .ifPresent(range -> {
                        for (int number = range.first(); number <= range.last(); number++) {
                            users.put(new FirewallPort(range.protocol(), number, number), listener.user());
                        }
                    });
        }
        return users;
    }

    /**
     * Returns the firewall's rules, or empty if its nftables table is missing or was edited, and so may let anything
     * through.
     */
    private static Optional<FirewallSpec> rulesInForce(Observed firewall) {
        if (firewall instanceof Observed.Present present
                && present.values().get(FirewallBlock.STATUS) instanceof Value.Text(String status)) {
            boolean isIntact = !status.equals(FirewallType.NOT_LOADED) && !status.equals(FirewallType.RULES_DIFFER);
            return isIntact ? Optional.of(FirewallSpec.of(present.values())) : Optional.empty();
        }
        return Optional.empty();
    }
}
