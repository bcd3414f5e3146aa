package io.skep.swarm.cluster.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.AdoptedResource;
import io.skep.swarm.engineapi.document.NonDefaultValues;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.HostEngines;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Imports legacy swarms that docker-machine or a user created. Read-only. */
public final class LegacyImporter {

    private LegacyImporter() {}

    /**
     * Reads the host's containers as a refresh would if their IDs were already in the state.
     *
     * @param importId the name or ID of one of those containers
     */
    static Observed observe(ResourceType type, ReadContext context, RefreshTarget target, String importId)
            throws InterruptedException {
        Address host = target.address().host();
        if (LegacyRefresher.hasNoEngine(context, host)) {
            return new Observed.Absent();
        }
        List<LegacyContainer> containers;
        try {
            containers = LegacyContainer.list(HostEngines.reader(context, host));
        } catch (RemoteException e) {
            return new Observed.Unreachable(FailureMessage.of(e));
        }
        if (containers.isEmpty()) {
            return new Observed.Absent();
        }
        if (containers.stream()
                .noneMatch(
                        container -> List.of(container.name(), container.id()).contains(importId))) {
            return new Observed.Foreign("the legacy swarm containers on the host are "
                    + containers.stream().map(LegacyContainer::name).toList());
        }
        Optional<String> duplicates = describeDuplicates(containers);
        return duplicates.isPresent()
                ? new Observed.Foreign(duplicates.get())
                : type.read(
                        context,
                        new RefreshTarget(target.address(), target.desired(), Optional.empty(), outputs(containers)));
    }

    private static Optional<String> describeDuplicates(List<LegacyContainer> containers) {
        for (LegacyRole role : LegacyRole.values()) {
            List<String> names = containers.stream()
                    .filter(container -> container.role() == role)
                    .map(LegacyContainer::name)
                    .toList();
            if (names.size() > 1) {
                return Optional.of(
                        "several containers run the " + role.command() + " command: " + String.join(", ", names));
            }
        }
        return Optional.empty();
    }

    private static Entries outputs(List<LegacyContainer> containers) {
        Entries outputs = Entries.NONE.with(OwnerLabels.IMPORTED, Values.bool(true));
        for (LegacyContainer container : containers) {
            outputs = outputs.with(container.role().idOutput(), Values.text(container.id()));
        }
        return outputs;
    }

    /**
     * Returns the {@code legacy_swarm} blocks that describe the unmanaged containers on the hosts, by host address.
     *
     * @param skipped receives one sentence for each host that is skipped
     */
    public static SortedMap<Address, AdoptedResource> discover(
            ReadContext context, Collection<Address> hosts, List<String> skipped) throws InterruptedException {
        TreeMap<Address, AdoptedResource> adopted = new TreeMap<>();
        for (Address host : hosts) {
            try {
                EngineReader engine = HostEngines.reader(context, host);
                List<LegacyContainer> containers = LegacyContainer.list(engine).stream()
                        .filter(container -> OwnerLabels.hasNoOwner(container.labels()))
                        .toList();
                Optional<String> duplicates = describeDuplicates(containers);
                duplicates.ifPresent(reason -> skipped.add(host + ": " + reason));
                if (!containers.isEmpty() && duplicates.isEmpty()) {
                    adopted.put(host, toBlock(context, host, containers));
                }
            } catch (RemoteException e) {
                skipped.add(host + " could not be checked for a legacy swarm: " + FailureMessage.of(e));
            }
        }
        return adopted;
    }

    private static AdoptedResource toBlock(ReadContext context, Address host, List<LegacyContainer> containers)
            throws RemoteException, InterruptedException {
        Address address = host.as(LegacyType.KIND);
        Entries defaults = NonDefaultValues.withDefaults(LegacySpec.BLOCK, Entries.NONE);
        // Set advertise_addr only if the container advertises an address other than the host's default.
        String advertised = containers.getFirst().arguments().address();
        boolean isDefaultAddress = advertised.equals(AdvertiseAddress.resolve(context, host, Optional.empty()));
        Entries spec = isDefaultAddress ? defaults : defaults.with(LegacySpec.ADVERTISE, Values.text(advertised));
        RefreshTarget target = new RefreshTarget(address, Optional.of(spec), Optional.empty(), outputs(containers));
        Entries observed =
                LegacyRefresher.refresh(context, target) instanceof Observed.Present present ? present.values() : spec;
        List<String> notes = LegacySpec.of(observed).unlike().stream()
                .map(difference -> difference + "; the next plan will show the difference")
                .toList();
        return new AdoptedResource(
                address,
                LegacySpec.BLOCK,
                new NonDefaultValues(Map.of()).filter(LegacySpec.BLOCK, observed),
                containers.getFirst().name(),
                notes);
    }
}
