package io.skep.swarm.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Kind {@code legacy_swarm}: the part of {@code host.X} in a legacy swarm is {@code legacy_swarm.X}, as {@code docker-machine create
 * --swarm} made it. Its containers are known by skep's labels, those that were taken up by their ids.
 */
public final class LegacyType implements ResourceType {

    /** The kind in addresses. */
    public static final String KIND = "legacy_swarm";

    private static final Set<String> OF_MANAGERS =
            Set.of(LegacySchema.STRATEGY, LegacySchema.LISTEN, LegacySchema.OPTIONS, LegacySchema.TLS);
    private static final Set<String> OF_AGENTS = Set.of(LegacySchema.JOIN_OPTIONS, LegacySchema.ENGINE_PORT);

    /**
     * What a host's block {@code legacy_swarm} asks for.
     *
     * @param host the address of kind {@code host}
     * @param body the block, fit for {@link LegacySchema#BLOCK}
     * @param needs of the host's block: its discovery may be made of other hosts' addresses
     * @param place where it is written
     */
    public static Resource resource(Address host, Entries body, SortedSet<Address> needs, String place) {
        TreeSet<Address> all = new TreeSet<>(needs);
        all.addAll(List.of(host, host.as("engine")));
        Entries spec =
                body.with(LegacySchema.RUNNING, Values.bool(true)).with(LegacySchema.UNLIKE, Values.texts(List.of()));
        return new Resource(host.as(KIND), spec, all, place);
    }

    /** Whether a host's block makes it a manager that asks other engines with its own engine's certificate. */
    public static boolean asksEngines(Entries host) {
        return host.get(KIND) instanceof Entries block
                && LegacyRole.of(block).contains(LegacyRole.MANAGER)
                && Values.boolOf(block, LegacySchema.TLS).orElse(true);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Schema schema() {
        return LegacySchema.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of(LegacyRole.MANAGER.output(), LegacyRole.AGENT.output(), "endpoint", LegacyRefresher.CLUSTER_STORE);
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        return LegacyRefresher.look(window, target);
    }

    /** What docker-machine or somebody else started on the host, where one of the containers is called what was typed. */
    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        return Optional.of(LegacyImporter.seen(this, window, target, id));
    }

    @Override
    public List<OwnedResource> ours(ReadContext window) throws RemoteException, InterruptedException {
        List<OwnedResource> ours = new ArrayList<>();
        Set<Address> told = new TreeSet<>();
        for (Address host : window.outputs("host").keySet()) {
            if (window.seen(host) instanceof Observed.Absent || window.seen(host.as("engine")) instanceof Observed.Absent) {
                continue;
            }
            for (LegacyContainer container : LegacyContainers.on(HostEngines.look(window, host))) {
                Entries outputs = Entries.NONE.with(container.part().output(), Values.text(container.id()));
                OwnerLabels.owned(container.labels(), window.ownership(), KIND, outputs)
                        .filter(owned -> told.add(owned.address()))
                        .ifPresent(ours::add);
            }
        }
        return ours;
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.Create(Address address, Entries after, boolean _) -> running(address, after, LegacyRole.of(after));
            case Change.Update(Address address, Entries before, Entries after, List<Difference> differences) -> {
                List<LegacyRole> wanted = LegacyRole.of(after);
                List<Step> steps = new ArrayList<>();
                LegacyRole.of(before).stream()
                        .filter(part -> !wanted.contains(part))
                        .forEach(part -> steps.add(new RemoveLegacyContainer(address, part.word())));
                steps.addAll(running(address, after, touched(wanted, differences)));
                yield steps;
            }
            case Change.Delete(Address address, Entries before, String _) ->
                LegacyRole.of(before).stream()
                        .<Step>map(part -> new RemoveLegacyContainer(address, part.word()))
                        .toList();
            // The engine gives its delete and its create one by one.
            case Change.Replace _, Change.Forget _, Change.NoOp _ -> List.of();
        };
    }

    private static List<Step> running(Address address, Entries spec, List<LegacyRole> parts) {
        return parts.stream()
                .<Step>map(part -> new RunLegacyContainer(address, spec, part.word()))
                .toList();
    }

    /** The parts that differences are about; all of them where none is seen, for then a change was broken off. */
    private static List<LegacyRole> touched(List<LegacyRole> wanted, List<Difference> differences) {
        Set<String> names = differences.stream()
                .map(difference -> difference.path().split("[.\\[]", 2)[0])
                .collect(Collectors.toSet());
        return wanted.stream()
                .filter(part -> names.isEmpty() || !(part == LegacyRole.MANAGER ? OF_AGENTS : OF_MANAGERS).containsAll(names))
                .toList();
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of(
                "RemoveLegacyContainer", RemoveLegacyContainer.class, "RunLegacyContainer", RunLegacyContainer.class);
    }
}
