package io.skep.swarm.service.rules;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.network.SwarmNetwork;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.SwarmContent;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a network, secret or config that a plan gives to a service, and that neither the topology nor the swarm has. */
public final class UndeclaredObjects implements PlanCheck {
    /** Asks a manager for the undeclared objects that the plan gives to services. Most plans have none, and send no request. */
    public static final Survey<?> SURVEY = Survey.ofChanges(Missing.class, UndeclaredObjects::findMissing);

    /** The repair of a service that the state has must not hold up the rest of the plan. */
    private static final Trigger NEW_USE = (change, stored) -> stored.isEmpty() || !(change instanceof Change.Create);

    private record Missing(Set<Address> objects) {}

    private static Optional<Missing> findMissing(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        Map<String, Set<Address>> declared = new HashMap<>();
        Map<String, List<Address>> undeclared = changes.stream()
                .filter(change -> change.address().is(Kinds.SERVICE))
                .flatMap(UndeclaredObjects::addedBy)
                .filter(object -> !declared.computeIfAbsent(
                                object.kind(),
                                kind -> scope.desired().apply(kind).keySet())
                        .contains(object))
                .collect(Collectors.groupingBy(Address::kind));
        if (undeclared.isEmpty()
                || !(Managers.findForRefresh(context) instanceof Managers.SearchResult.Reached manager)) {
            return Optional.empty();
        }
        Set<Address> missing = new TreeSet<>();
        try {
            for (String kind : new TreeSet<>(undeclared.keySet())) {
                Set<String> existing = namesInSwarm(manager.engine(), kind);
                // A name such as "config.json" reads like the address of a config named "json".
                undeclared.getOrDefault(kind, List.of()).stream()
                        .filter(object -> !existing.contains(ObjectNames.dockerName(object))
                                && !existing.contains(object.toString()))
                        .forEach(missing::add);
            }
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the undeclared networks, secrets and configs were not checked: " + e.getMessage());
            return Optional.empty();
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(new Missing(missing));
    }

    private static Set<String> namesInSwarm(EngineReader manager, String kind)
            throws RemoteException, InterruptedException {
        Set<String> names = new HashSet<>();
        if (kind.equals(Kinds.NETWORK)) {
            for (SwarmNetwork network : SwarmNetwork.list(manager)) {
                names.add(network.name());
                names.add(network.id());
            }
        } else {
            SwarmContent.list(manager, kind.equals(Kinds.SECRET) ? ContentKind.SECRET : ContentKind.CONFIG)
                    .forEach(content -> names.add(content.name()));
        }
        return names;
    }

    /** Returns the objects that a service uses after its change, and not before. */
    private static Stream<Address> addedBy(Change change) {
        if (!change.builds()) {
            return Stream.empty();
        }
        List<Address> before = change.valuesBefore().stream()
                .flatMap(UndeclaredObjects::objectsOf)
                .toList();
        return change.valuesAfter().stream()
                .flatMap(UndeclaredObjects::objectsOf)
                .filter(object -> !before.contains(object));
    }

    private static Stream<Address> objectsOf(Entries service) {
        ServiceSpec spec = ServiceSpec.of(service);
        return Stream.concat(
                spec.networks().stream().filter(network -> !NetworkType.isPredefined(network)),
                spec.contents().stream());
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        boolean isSwarmNew = Cluster.isNew(context);
        Set<Address> missing =
                context.survey(Missing.class).map(Missing::objects).orElse(Set.of());
        if (!isSwarmNew && missing.isEmpty()) {
            return List.of();
        }
        // A stack knows an external network only by its name in Docker.
        Set<String> networkNames = new TreeSet<>(namesOf(context, Kinds.NETWORK));
        List<Diagnostic> hazards = new ArrayList<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            addedBy(context.change(service))
                    .filter(object -> isSwarmNew || missing.contains(object))
                    .filter(object -> object.is(Kinds.NETWORK)
                            ? !networkNames.contains(ObjectNames.dockerName(object))
                            : !context.desiredAddresses(object.kind()).contains(object))
                    .forEach(object -> hazards.add(hazard(context, service, object)));
        }
        return hazards;
    }

    private static List<String> namesOf(PlanContext context, String kind) {
        return context.desiredAddresses(kind).stream()
                .map(ObjectNames::dockerName)
                .toList();
    }

    private static Diagnostic hazard(PlanContext context, Address service, Address object) {
        String name = ObjectNames.dockerName(object);
        String block = object.kind() + " " + HclLiterals.string(name);
        String declare = object.is(Kinds.NETWORK)
                ? "Declare it with `" + block + " {}`, or create it in the swarm first."
                : "Declare it with `" + block
                        + " { value = ... }`. In a Compose file, `file:` can take the place of `external: true`.";
        return ClusterWarnings.EXTERNAL_OBJECT_MISSING
                .about(
                        service,
                        context.describe(service) + " uses the " + object.kind() + " \"" + name
                                + "\", which the topology does not declare and "
                                + (Cluster.isNew(context) ? "a new" : "the") + " swarm does not have.")
                .withHint(NameSuggester.hint(name, namesOf(context, object.kind()))
                        .orElse(declare))
                .with(NEW_USE);
    }
}
