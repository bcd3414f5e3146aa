package io.skep.drivers.host;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what a change between the drivers {@code generic} and {@code provider} means. Neither creates a machine, so if both lead
 * to the same one, the host is updated and keeps its engine and its node. Otherwise it is replaced.
 */
public record ChangedDriver(MachineIdentity identity) {

    /** The observed value that is true if the desired driver leads to the same machine. */
    private static final String SAME_MACHINE = "same_machine";

    private static final Set<String> DRIVERS = Set.of("generic", VmReference.DRIVER);

    /** Returns whether these are the observed values of a host that keeps its machine under a new driver. */
    public static boolean keepsMachine(Entries observed) {
        return Values.boolOf(observed, SAME_MACHINE).orElse(false);
    }

    /**
     * Reads a host through its new driver block. Returns empty if the driver has not changed, or if the block leads to
     * another machine. If the new login fails, the host counts as unreachable, because a mistake in the login must not
     * replace the host.
     */
    Optional<Observed> follow(ReadContext context, RefreshTarget target, HostTag tag)
            throws RemoteException, InterruptedException {
        if (!changesDriver(target)) {
            return Optional.empty();
        }
        Address host = target.address();
        RefreshTarget asNew = new RefreshTarget(host, target.desired(), Optional.empty(), Entries.NONE);
        HostSpec desired = HostSpec.of(host, asNew.spec());
        Site site = Site.of(context, HostRefresher.settings(context, asNew));
        Optional<Found> found = Drivers.named(desired.driver()).find(site, tag);
        if (found.flatMap(Found::endpoint).isEmpty()) {
            return Optional.empty();
        }
        Observed.Present present = HostRefresher.observePresent(site, desired, found.get(), true, target);
        Entries outputs = Entries.NONE.updatedWith(present.outputs());
        boolean sameAddress = Stream.of("address", "port", "via")
                .allMatch(name -> outputs.get(name).equals(target.outputs().get(name)));
        try {
            // A swarm node can be recognized by its node ID. Any other host can only be recognized by its address.
            boolean isNode = !context.outputs(host.node()).entries().isEmpty();
            boolean same =
                    isNode ? identity.matches(context, host, context.connectReadOnly(host, outputs)) : sameAddress;
            Entries values = present.values()
                    .overlaidWith(HostSpec.of(host, target.spec()).toEntries(true))
                    .with(SAME_MACHINE, Values.bool(true));
            return same ? Optional.of(new Observed.Present(values, present.outputs())) : Optional.empty();
        } catch (RemoteException failure) {
            return Optional.of(new Observed.Unreachable(
                    "cannot tell whether its new driver block leads to the same machine: " + failure.getMessage(),
                    NextStep.manual(
                            "Give the driver block of " + host + " the user and the keys that the machine has now.")));
        }
    }

    /**
     * Returns whether the host switches between the two drivers, or an earlier apply left that switch unfinished. In
     * the second case, the state already has the new driver's name. The switch then shows in the stored settings, which
     * have both generic's {@code address} and provider's {@code resource}.
     */
    private static boolean changesDriver(RefreshTarget target) {
        if (target.stored().isEmpty() || target.desired().isEmpty()) {
            return false;
        }
        HostSpec.Stored stored = HostSpec.Stored.of(target.stored().get());
        HostSpec.Stored desired = HostSpec.Stored.of(target.desired().get());
        boolean interrupted = Stream.of("address", VmReference.RESOURCE)
                .noneMatch(name -> stored.settings().get(name) instanceof Value.Nothing);
        return DRIVERS.contains(stored.driver())
                && DRIVERS.contains(desired.driver())
                && stored.name().equals(desired.name())
                && (interrupted || !stored.driver().equals(desired.driver()));
    }

    /**
     * Returns the differences to plan. If the host keeps its machine, they become updates in place that do not restart
     * it.
     */
    static List<Difference> revise(List<Difference> differences, Entries observed) {
        return keepsMachine(observed)
                ? differences.stream()
                        .filter(difference -> !difference.path().equals(BackingVm.RESOURCE_PATH))
                        .map(Difference::inPlace)
                        .toList()
                : differences;
    }
}
