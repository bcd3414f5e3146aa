package io.skep.swarm.stack;

import static io.skep.swarm.stack.SpecNotes.notesOf;
import static io.skep.swarm.stack.SpecNotes.withNote;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.compose.StackNames;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Keeps scaling from or to one task from replacing the others. {@code adapt} chooses a hostname and a restart policy by whether a
 * service has one replica. A service that is scaled keeps those that it has, until a plan replaces its tasks anyway.
 */
public final class ScaledServices implements PlannedImplication {
    /** A note in a stack's desired spec: the fields that its Compose files leave to {@code adapt}. No plan has it. */
    private static final String UNSET = "left_to_adapt";

    /** A note in the spec of a service that has kept such a field. */
    private static final String KEPT = "scaled";

    private static final String HOSTNAME = "hostname";
    private static final String RESTART = "restart";
    private static final String CONDITION = "condition";
    private static final String DELAY = "delay";
    private static final Value ANY = Values.text("any");

    /** Returns the resources of an adapted stack, of which each service has the note. */
    static List<Resource> markAll(List<Resource> resources, ComposeProject project, StackNames names) {
        Map<Address, List<String>> unset = new HashMap<>();
        project.services().forEach((key, service) -> unset.put(names.address(Kinds.SERVICE, key), unsetIn(service)));
        return resources.stream()
                .map(resource -> Optional.ofNullable(unset.get(resource.address()))
                        .map(fields -> resource.withSpec(withNote(resource.spec(), UNSET, Values.texts(fields))))
                        .orElse(resource))
                .toList();
    }

    private static List<String> unsetIn(Mapping service) {
        Mapping policy = service.mapping("deploy").mapping("restart_policy");
        List<String> fields = new ArrayList<>();
        if (!service.has(HOSTNAME)) {
            fields.add(HOSTNAME);
        }
        if (!service.has(RESTART) && !policy.has(CONDITION)) {
            fields.addAll(policy.has(DELAY) ? List.of(CONDITION) : List.of(CONDITION, DELAY));
        }
        return fields;
    }

    @Override
    public Topology assume(Topology topology, SortedMap<Address, ResourceState> state) {
        return keep(topology, state, _ -> true);
    }

    @Override
    public Topology addTo(Topology topology, SortedMap<Address, ResourceState> state, Draft draft) {
        return keep(topology, state, service -> !PendingNetworkModes.getsNewTasks(service, draft));
    }

    private static Topology keep(Topology topology, SortedMap<Address, ResourceState> state, Predicate<Address> stays) {
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        Address.ofKind(topology.resources(), Kinds.SERVICE).forEach((address, service) -> {
            List<String> unset = Values.textsOf(notesOf(service.spec()), UNSET);
            Entries desired = withNote(service.spec(), UNSET, Value.NOTHING);
            ResourceState stored = state.get(address);
            Entries kept = stored != null && !unset.isEmpty() && isScaled(stored.spec(), desired)
                    ? withStoredFields(desired, stored.spec(), unset)
                    : desired;
            boolean keeps = !kept.equals(desired) && stays.test(address);
            resources.put(address, service.withSpec(keeps ? withNote(kept, KEPT, Values.bool(true)) : desired));
        });
        return topology.with(resources);
    }

    /** A service without replicas has no task to spare. */
    private static boolean isScaled(Entries stored, Entries desired) {
        ServiceSpec before = ServiceSpec.of(stored);
        ServiceSpec after = ServiceSpec.of(desired);
        return before.hasLastingTasks()
                && after.hasLastingTasks()
                && (before.replicas().is(1L) != after.replicas().is(1L)
                        || notesOf(stored).entries().containsKey(KEPT));
    }

    private static Entries withStoredFields(Entries desired, Entries stored, List<String> unset) {
        Entries spec = unset.contains(HOSTNAME) ? desired.with(HOSTNAME, stored.get(HOSTNAME)) : desired;
        Value label = Values.entriesOf(stored, "labels").get(OneShot.CANDIDATE_LABEL);
        Entries before = Values.entriesOf(stored, RESTART);
        Entries after = Values.entriesOf(desired, RESTART);
        // Any other condition was the file's, and has been removed from it.
        boolean wasChosen = label.equals(Values.text(OneShot.LIKELY))
                || List.of(ANY, Value.NOTHING).contains(before.get(CONDITION));
        if (unset.contains(CONDITION)
                && wasChosen
                && Parts.withoutKeys(before, unset::contains).equals(Parts.withoutKeys(after, unset::contains))
                && desired.get("labels") instanceof Entries labels) {
            return spec.with(RESTART, stored.get(RESTART)).with("labels", labels.with(OneShot.CANDIDATE_LABEL, label));
        }
        return spec;
    }
}
