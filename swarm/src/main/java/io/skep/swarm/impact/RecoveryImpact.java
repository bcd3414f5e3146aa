package io.skep.swarm.impact;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.LeaderlessSwarm;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What recovering from a lost quorum may do to tasks. Forcing a new cluster stops every task on the surviving manager,
 * and the other managers lose their nodes. A swarm without a leader lists nothing, so this is worked out from the state
 * and from the containers on the managers that respond.
 *
 * @param services the names of the services that may have a task on a manager
 * @param warnings a warning for each service in the state that may be parted from its data
 */
public record RecoveryImpact(SortedSet<String> services, List<Diagnostic> warnings) {
    private static final String SERVICE_NAME_LABEL = "com.docker.swarm.service.name";

    /** Reads the containers of the responding managers. */
    public static RecoveryImpact of(ReadContext context, State state, LeaderlessSwarm swarm)
            throws RemoteException, InterruptedException {
        SortedSet<String> names = new TreeSet<>();
        for (Address host : swarm.responding()) {
            HostEngines.reader(context, host).containers(/* all= */ false).stream()
                    .map(container ->
                            container.labels().path(SERVICE_NAME_LABEL).asString(""))
                    .filter(name -> !name.isEmpty())
                    .forEach(name -> names.add(name));
        }
        List<Diagnostic> warnings = new ArrayList<>();
        for (ServiceImpact service : SwarmImpact.of(new ManagersRejoin(state)).services()) {
            String name = ObjectNames.dockerName(service.service());
            if (!service.effects().isEmpty()) {
                names.add(name);
            }
            if (!service.leftBehind().isEmpty()) {
                warnings.add(VolumeWarnings.DATA_LEFT_BEHIND
                        .about(
                                service.service(),
                                "The service " + name + " uses " + new LocalVolumes(service.leftBehind())
                                        + ". If it ran on a manager, it may start on another node, without that data.")
                        .withHint("After the recovery, run `skep ps " + name + "` to check its node."));
            }
        }
        return new RecoveryImpact(names, warnings);
    }

    /** Returns the lines of the preview. */
    public String describe(String survivor) {
        return "Every task on " + survivor + " stops and starts again, possibly on another node.\n"
                + "The tasks of the other managers start again on the remaining nodes, if their constraints allow it.\n"
                + "A worker keeps its tasks, unless it is down or does not reconnect in time."
                + (services.isEmpty()
                        ? ""
                        : "\nServices that may have tasks on a manager: " + String.join(", ", services) + ".");
    }

    /** The state, seen as a plan in which every manager leaves the swarm and joins it again. */
    private record ManagersRejoin(State state) implements PlanContext {
        @Override
        public SortedSet<Address> desiredAddresses(String kind) {
            return state.resources().keySet().stream()
                    .filter(address -> address.kind().equals(kind))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        @Override
        public Optional<Entries> spec(Address address) {
            return state.resource(address).map(ResourceState::spec);
        }

        @Override
        public Observed observed(Address address) {
            return state.resource(address)
                    .<Observed>map(stored -> new Observed.Present(stored.spec(), stored.outputs()))
                    .orElseGet(Observed.Absent::new);
        }

        @Override
        public Change change(Address address) {
            return spec(address)
                    .filter(spec -> address.is(Kinds.NODE) && NodeSpec.of(spec).isManager())
                    .<Change>map(spec -> new Change.Replace(address, spec, spec, List.of()))
                    .orElseGet(() -> new Change.NoOp(address));
        }

        @Override
        public PlanEffects effects() {
            return new PlanEffects(desiredAddresses(Kinds.NODE).stream()
                    .filter(node -> change(node) instanceof Change.Replace)
                    .<Effect>map(Effect.EndsMembership::new)
                    .toList());
        }
    }
}
