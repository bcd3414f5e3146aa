package io.skep.swarm.volume.implied;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Leaves an implied volume whose data is gone as it is, with its services, until the user asks for an empty one. It has no backup that a
 * plan could offer, and a refusal would hold up every other change.
 */
public final class LostVolumes implements PlanCheck {

    @Override
    public Set<Address> holds(PlanContext context) {
        Set<Address> held = new TreeSet<>();
        lost(context).forEach((volume, name) -> {
            if (context.change(volume) instanceof Change.Update) {
                held.add(volume);
                held.addAll(usersOf(context, name));
            }
        });
        return held;
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return lost(context).keySet().stream()
                .filter(context::isHeld)
                .map(volume -> VolumeWarnings.VOLUME_LOST
                        .about(
                                volume,
                                "No host has the data of " + volume
                                        + " any more. This plan leaves its services as they are.")
                        .withHint(
                                "To start them with an empty volume, add " + Command.quote("-replace=" + volume) + "."))
                .toList();
    }

    /** Returns the name of each such volume. */
    private static SortedMap<Address, String> lost(PlanContext context) {
        SortedMap<Address, String> names = new TreeMap<>();
        for (Address address : context.addresses(Kinds.VOLUME)) {
            LocalVolumeSpec.before(context, address)
                    .filter(volume -> volume.implied() && volume.status() == LocalVolumeSpec.Status.LOST)
                    .filter(_ -> context.spec(address.as(Kinds.BACKUP)).isEmpty())
                    .ifPresent(volume -> names.put(address, volume.name()));
        }
        return names;
    }

    private static List<Address> usersOf(PlanContext context, String volume) {
        return context.desiredAddresses(Kinds.SERVICE).stream()
                .filter(service -> LocalVolumeSpec.mountedBy(
                                ServiceSpec.of(context.spec(service).orElse(Entries.NONE)))
                        .contains(volume))
                .toList();
    }
}
