package io.skep.swarm.network.rules;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.network.SuccessorNames;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Refuses to replace a network that others use. skep would move its own services to the new network, which cuts the others off from
 * them, and the swarm would then refuse to remove the old one. A plain removal fails too, but cuts nobody off, so it is a hazard.
 */
public final class UnmanagedNetworkUsers implements PlanCheck {
    /** Reads the users of the networks that the plan replaces or removes. */
    public static final Survey<?> SURVEY =
            Survey.ofChanges(UsersByNetwork.class, (context, _, changes) -> findUsers(context, changes));

    private static final int MAX_LISTED = 5;

    /** @param services the names of the services without skep's labels */
    private record Users(List<String> services, List<AttachedContainer> containers) {
        boolean isEmpty() {
            return services.isEmpty() && containers.isEmpty();
        }

        String describe() {
            Stream<String> named = services.stream().map(name -> "service " + name);
            return Wording.list(
                    Stream.concat(named, containers.stream().map(AttachedContainer::toString))
                            .toList(),
                    MAX_LISTED);
        }
    }

    /** @param unread a warning, if the users could not be read */
    private record UsersByNetwork(SortedMap<Address, Users> users, Optional<Diagnostic> unread) {}

    private static Optional<UsersByNetwork> findUsers(ReadContext context, List<Change> changes)
            throws InterruptedException {
        List<Address> networks = changes.stream()
                .filter(Change::destroys)
                .map(Change::address)
                .filter(address -> address.is(Kinds.NETWORK))
                .toList();
        // A swarm that ends has checks of its own.
        boolean swarmEnds = changes.stream()
                .anyMatch(change ->
                        change instanceof Change.Delete && change.address().is(Kinds.SWARM));
        if (networks.isEmpty()
                || swarmEnds
                || !(Managers.find(context) instanceof Managers.SearchResult.Reached manager)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(context, manager.engine(), networks))
                    .filter(found -> !found.users().isEmpty());
        } catch (RemoteException e) {
            Diagnostic warning = ClusterWarnings.SWARM_NOT_CHECKED.about(
                    networks,
                    "This plan replaces or removes " + Wording.list(networks, MAX_LISTED)
                            + ", whose users outside the topology could not be read: " + FailureMessage.of(e) + ".");
            return Optional.of(new UsersByNetwork(new TreeMap<>(), Optional.of(warning)));
        }
    }

    private static UsersByNetwork read(ReadContext context, EngineReader manager, List<Address> networks)
            throws RemoteException, InterruptedException {
        List<SwarmService> services = SwarmService.list(manager);
        // A standalone container on an overlay network has a task of this kind, which a plain listing leaves out.
        List<SwarmTask> attachments = SwarmTask.matching(manager, Map.of("runtime", List.of("attachment")));
        SortedMap<Address, Users> users = new TreeMap<>();
        for (Address address : networks) {
            ObjectOutputs network = ObjectOutputs.of(context.outputs(address));
            String id = network.id().orElse("");
            List<String> serviceNames = services.stream()
                    .filter(service -> !service.isLabeledBy(context.ownership()))
                    .filter(service -> service.template().networkIds().contains(id))
                    .map(SwarmService::name)
                    .sorted()
                    .toList();
            List<AttachedContainer> containers = new ArrayList<>();
            for (SwarmTask task : attachments) {
                if (task.runsAsDesired() && !task.addressesOn(id).isEmpty()) {
                    containers.add(AttachedContainer.read(context, manager, task, network));
                }
            }
            containers.sort(Comparator.comparing(AttachedContainer::toString));
            users.put(address, new Users(serviceNames, containers));
        }
        users.values().removeIf(Users::isEmpty);
        return new UsersByNetwork(users, Optional.empty());
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> diagnostics = new ArrayList<>();
        context.survey(UsersByNetwork.class).ifPresent(found -> {
            found.unread().ifPresent(diagnostics::add);
            found.users().forEach((network, users) -> {
                Users others = others(users, context);
                if (!others.isEmpty()) {
                    diagnostics.add(
                            context.change(network) instanceof Change.Replace
                                    ? refusal(context, network, others)
                                    : hazard(context, network, others));
                }
            });
        });
        return diagnostics;
    }

    private static Diagnostic refusal(PlanContext context, Address network, Users others) {
        String successor = SuccessorNames.afterReplacement(context, network);
        String detail =
                "This plan replaces " + context.describe(network) + ", which is also used by " + others.describe()
                        + ". They would be cut off from the topology's services, and the old network could not be removed."
                        + " The new network will be named " + successor + ".";
        return Diagnostic.error("Network is in use outside the topology", detail)
                .withHint(advice(presentName(context, network), others, Optional.of(successor)));
    }

    private static Diagnostic hazard(PlanContext context, Address network, Users others) {
        String detail = "This plan removes " + network + ", which is also used by " + others.describe()
                + ". The apply fails at the removal.";
        Diagnostic warning = ClusterWarnings.OBJECT_IN_USE
                .about(network, detail)
                .withSummary("Network is in use outside the topology")
                .withHint(advice(presentName(context, network), others, Optional.empty()));
        return context.isLeftOver(network) ? warning.withoutRefusal() : warning;
    }

    private static String presentName(PlanContext context, Address network) {
        return ObjectOutputs.of(context.storedOutputs(network)).name().orElse(ObjectNames.dockerName(network));
    }

    /** Says how each kind of user leaves the network, and how it gets to the successor after the apply. */
    private static String advice(String network, Users users, Optional<String> successor) {
        List<String> sentences = new ArrayList<>();
        users.services().stream().findFirst().ifPresent(service -> {
            sentences.add("Run `docker service update --network-rm " + network + " " + service + "`.");
            successor.ifPresent(next -> sentences.add("After the apply, run it with `--network-add " + next
                    + "`. Or import the service, so that skep moves it too."));
        });
        users.containers().stream()
                .filter(AttachedContainer::connectedLater)
                .findFirst()
                .ifPresent(container -> {
                    sentences.add("On " + container.host() + ", run `docker network disconnect " + network + " "
                            + container.name() + "`.");
                    successor.ifPresent(next -> sentences.add(
                            "After the apply, run `docker network connect " + next + " " + container.name() + "`."));
                });
        users.containers().stream()
                .filter(container -> !container.connectedLater())
                .findFirst()
                .ifPresent(container -> {
                    sentences.add("On " + container.host() + ", run `docker stop " + container.name()
                            + "`. A container that was run with `--network` cannot start without that network.");
                    sentences.add("After the apply, create it again"
                            + successor
                                    .map(next -> " with `--network " + next + "`.")
                                    .orElse(" on another one."));
                });
        if (users.services().size() + users.containers().size() > 1) {
            sentences.add("Treat any other user in the same way.");
        }
        return String.join(" ", sentences);
    }

    /**
     * Returns the users that this plan does not take off the network. An imported service has no labels, so it is
     * recognized by its name. If the plan changes resources of Terraform's Docker provider, any user may be one of
     * those, so none is reported.
     */
    private static Users others(Users users, PlanContext context) {
        if (context.providerResources().stream()
                .anyMatch(resource ->
                        resource.kind().startsWith("docker_") && !(context.change(resource) instanceof Change.NoOp))) {
            return new Users(List.of(), List.of());
        }
        Set<String> managed = ObjectNames.dockerNames(context.addresses(Kinds.SERVICE));
        return new Users(
                users.services().stream()
                        .filter(name -> !managed.contains(name))
                        .toList(),
                users.containers());
    }
}
