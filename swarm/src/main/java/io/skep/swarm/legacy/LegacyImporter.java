package io.skep.swarm.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.AdoptedResource;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.NonDefaultValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Legacy swarms that skep did not make: docker-machine's, or somebody's own. Changes nothing. */
public final class LegacyImporter {

    private LegacyImporter() {}

    /** What a type's own look finds once the ids are recorded. */
    static Observed seen(ResourceType type, ReadContext window, RefreshTarget target, String typed) throws InterruptedException {
        Address host = target.address().as("host");
        if (window.seen(host) instanceof Observed.Absent || window.seen(host.as("engine")) instanceof Observed.Absent) {
            return new Observed.Absent();
        }
        List<LegacyContainer> found;
        try {
            found = LegacyContainers.on(HostEngines.look(window, host));
        } catch (RemoteException silent) {
            return new Observed.Unreachable(ErrorText.of(silent));
        }
        if (found.isEmpty()) {
            return new Observed.Absent();
        }
        if (found.stream().noneMatch(each -> called(each, typed))) {
            return new Observed.Foreign("the containers of the legacy swarm there are "
                    + found.stream().map(LegacyContainer::name).toList());
        }
        Optional<String> twice = twice(found);
        return twice.isPresent()
                ? new Observed.Foreign(twice.get())
                : type.look(window, new RefreshTarget(target.address(), target.wanted(), Optional.empty(), outputs(found)));
    }

    private static boolean called(LegacyContainer container, String typed) {
        return container.name().equals(typed) || container.id().equals(typed);
    }

    private static Optional<String> twice(List<LegacyContainer> found) {
        for (LegacyRole part : LegacyRole.values()) {
            List<String> names = found.stream()
                    .filter(each -> each.part() == part)
                    .map(LegacyContainer::name)
                    .toList();
            if (names.size() > 1) {
                return Optional.of(
                        "several containers are told to " + part.command() + ": " + String.join(", ", names));
            }
        }
        return Optional.empty();
    }

    private static Entries outputs(List<LegacyContainer> found) {
        Entries outputs = Entries.NONE.with(OwnerLabels.TAKEN_UP, Values.bool(true));
        for (LegacyContainer each : found) {
            outputs = outputs.with(each.part().output(), Values.text(each.id()));
        }
        return outputs;
    }

    /**
     * The blocks {@code legacy_swarm} that would ask for what is on hosts and nobody's, by the host's address.
     *
     * @param left is told what stays outside, one sentence each
     */
    public static SortedMap<Address, AdoptedResource> on(ReadContext window, Collection<Address> hosts, List<String> left)
            throws InterruptedException {
        TreeMap<Address, AdoptedResource> adopted = new TreeMap<>();
        for (Address host : hosts) {
            try {
                EngineReader engine = HostEngines.look(window, host);
                List<LegacyContainer> found = LegacyContainers.on(engine).stream()
                        .filter(each -> OwnerLabels.unmarked(each.labels()))
                        .toList();
                Optional<String> twice = twice(found);
                twice.ifPresent(why -> left.add(host + ": " + why));
                if (!found.isEmpty() && twice.isEmpty()) {
                    adopted.put(host, block(window, host, found));
                }
            } catch (RemoteException silent) {
                left.add(host + " does not tell whether it is in a legacy swarm: " + ErrorText.of(silent));
            }
        }
        return adopted;
    }

    private static AdoptedResource block(ReadContext window, Address host, List<LegacyContainer> found)
            throws RemoteException, InterruptedException {
        Address address = host.as(LegacyType.KIND);
        Entries nothing = NonDefaultValues.filled(LegacySchema.BLOCK, Entries.NONE);
        // Asked for as its address is told: what is not the host's own is to be written.
        String told = found.getFirst().told().address();
        boolean own = told.equals(AdvertiseAddress.of(window, host, Entries.NONE));
        Entries like = own ? nothing : nothing.with(LegacySchema.ADVERTISE, Values.text(told));
        RefreshTarget target = new RefreshTarget(address, Optional.of(like), Optional.empty(), outputs(found));
        Entries seen = LegacyRefresher.look(window, target) instanceof Observed.Present present ? present.values() : like;
        List<String> unsaid = new ArrayList<>();
        Values.textsOf(seen, LegacySchema.UNLIKE)
                .forEach(what -> unsaid.add(what + "; the next plan tells the difference"));
        return new AdoptedResource(
                address,
                LegacySchema.BLOCK,
                new NonDefaultValues(Map.of()).of(LegacySchema.BLOCK, seen),
                found.getFirst().name(),
                unsaid);
    }
}
