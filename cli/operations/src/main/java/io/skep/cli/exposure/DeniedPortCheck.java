package io.skep.cli.exposure;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.firewall.owner.OwnersFirewall;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.impact.PlannedNode;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Refuses a plan that would publish a port on a host whose owner's firewall denies it. A host with a {@code firewall} block
 * is exempt, because that block closes or opens the port. So is a port that a host has published already.
 */
public final class DeniedPortCheck implements PlanCheck {

    /** Reads the nodes' firewalls, if the plan may publish a port on another host than before. */
    public static final Survey<?> SURVEY = Survey.ofChanges(Denials.class, DeniedPortCheck::read);

    /** What would be denied if every port were published on every node, and why the rules of some were not read. */
    private record Denials(List<DeniedPort> ports, Map<Address, String> unread) {}

    private static Optional<Denials> read(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        SortedMap<Address, Entries> services = new TreeMap<>(scope.desired().apply(Kinds.SERVICE));
        services.values().removeIf(spec -> DeniedPort.publishedBy(spec).isEmpty());
        if (services.isEmpty() || changes.stream().noneMatch(change -> mayPublish(change, services.keySet()))) {
            return Optional.empty();
        }
        List<Address> hosts = scope.desired().apply(Kinds.NODE).keySet().stream()
                .map(Address::host)
                .toList();
        Map<Address, String> unread = new ConcurrentHashMap<>();
        List<DeniedPort> denied = find(context, hosts, services, unread::put);
        // Until a host's rules are known, they may deny anything.
        List<DeniedPort> all = new ArrayList<>(denied);
        hosts.stream()
                .filter(unread::containsKey)
                .forEach(host -> services.forEach((service, spec) -> DeniedPort.publishedBy(spec)
                        .forEach(port -> all.add(new DeniedPort(service, port, host, "")))));
        return all.isEmpty() ? Optional.empty() : Optional.of(new Denials(all, unread));
    }

    private static boolean mayPublish(Change change, Set<Address> services) {
        if (!services.contains(change.address())) {
            return change.address().is(Kinds.NODE) && change.builds();
        }
        Entries before = change.valuesBefore().orElse(Entries.NONE);
        return change.builds()
                && change.valuesAfter()
                        .filter(after -> !DeniedPort.publishedBy(after).equals(DeniedPort.publishedBy(before))
                                || !Placement.of(after).equals(Placement.of(before)))
                        .isPresent();
    }

    /** Returns which ports of the services the firewalls of those hosts that answer deny. */
    static List<DeniedPort> find(
            ReadContext context,
            List<Address> hosts,
            Map<Address, Entries> services,
            BiConsumer<Address, String> onFailure)
            throws InterruptedException {
        return FanOut.map(hosts, host -> findOn(context, host, services, onFailure)).stream()
                .flatMap(List::stream)
                .toList();
    }

    private static List<DeniedPort> findOn(
            ReadContext context, Address host, Map<Address, Entries> services, BiConsumer<Address, String> onFailure)
            throws InterruptedException {
        if (services.isEmpty() || !context.reachability(host).isReadable()) {
            return List.of();
        }
        try {
            OwnersFirewall firewall = OwnersFirewall.read(context.connectReadOnly(host), host);
            List<DeniedPort> denied = new ArrayList<>();
            services.forEach((service, spec) -> DeniedPort.publishedBy(spec)
                    .forEach(
                            port -> DeniedPort.of(service, port, host, firewall).ifPresent(denied::add)));
            return denied;
        } catch (RemoteException e) {
            onFailure.accept(host, "the firewall of " + host.label() + " was not read: " + e.getMessage());
            return List.of();
        }
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Optional<Denials> found = context.survey(Denials.class);
        if (found.isEmpty()) {
            return List.of();
        }
        PlannedSwarm swarm = new PlannedSwarm(context);
        Map<Address, PlannedNode> nodes = new HashMap<>();
        swarm.nodes().forEach(node -> nodes.put(node.address().host(), node));
        boolean runsCommands = context.desiredAddresses("command").stream()
                .anyMatch(command -> context.change(command).builds());
        List<DeniedPort> opened = found.get().ports().stream()
                .filter(denied -> !hasFirewallBlock(context, denied.host()))
                .filter(denied -> nodes.containsKey(denied.host())
                        && isPublishedAfter(context, swarm, nodes.get(denied.host()), denied)
                        && !isPublishedBefore(context, nodes.get(denied.host()), denied.port()))
                // A command may allow the port first, so the apply looks again.
                .filter(denied -> !runsCommands
                        || !LateDeniedPorts.reachesEveryNode(
                                denied.port(), context.spec(denied.service()).orElse(Entries.NONE)))
                .toList();
        List<Diagnostic> errors = opened.stream()
                .flatMap(denied -> Stream.ofNullable(found.get().unread().get(denied.host())))
                .distinct()
                .map(reason -> Diagnostic.error(
                                "Cannot check a new port", "The plan publishes a port, but " + reason + ".")
                        .with(List.of(NextStep.skep("plan"))))
                .toList();
        return errors.isEmpty() ? DeniedPort.warnings(opened) : errors;
    }

    /** A block whose creation the plan leaves out closes nothing. */
    private static boolean hasFirewallBlock(PlanContext context, Address host) {
        Address firewall = host.as(Kinds.FIREWALL);
        Change change = context.change(firewall);
        return change.builds() || (change instanceof Change.NoOp && context.isStored(firewall));
    }

    private static boolean isPublishedAfter(
            PlanContext context, PlannedSwarm swarm, PlannedNode node, DeniedPort denied) {
        Placement placement =
                swarm.placementOf(ServiceSpec.of(context.spec(denied.service()).orElse(Entries.NONE)));
        return !node.hostDestroyed()
                && node.after()
                        .filter(after -> !denied.port().isHostMode() || placement.satisfiesConstraints(after))
                        .isPresent();
    }

    /** The state counts too, so that a service or a node that was lost comes back without consent. */
    private static boolean isPublishedBefore(PlanContext context, PlannedNode node, ServiceSpec.Port port) {
        Optional<NodeView> before = node.before().or(() -> node.after().filter(_ -> context.isStored(node.address())));
        return before.isPresent()
                && context.addresses(Kinds.SERVICE).stream()
                        .flatMap(service -> Stream.concat(
                                context.valuesBefore(service).stream(), Stream.of(context.storedSpec(service))))
                        .anyMatch(values -> DeniedPort.publishedBy(values).stream()
                                .anyMatch(former -> DeniedPort.isSame(former, port)
                                        && (!former.isHostMode()
                                                || Placement.of(values).satisfiesConstraints(before.get()))));
    }
}
