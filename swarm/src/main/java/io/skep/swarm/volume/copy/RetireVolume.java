package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Takes a declared volume out of use on a host that stays. This takes two steps. The first stops the volume's tasks and
 * records that the data is given up, so that an interrupted removal is not mistaken for a loss. The second renames the
 * volume to an {@link OldCopy}.
 *
 * @param rename false for the first step, and true for the second
 * @param cause an {@link OldCopy.Cause}, in lower case
 */
public record RetireVolume(Address address, Address host, String name, boolean rename, String cause)
        implements Step.OnResource {

    public static List<Step> steps(Address volume, Address host, String name, String cause) {
        Step release = new RetireVolume(volume, host, name, false, cause);
        Step keepAsOldCopy = new RetireVolume(volume, host, name, true, cause);
        return List.of(release, keepAsOldCopy);
    }

    @Override
    public String title() {
        return rename
                ? "Keep volume " + name + " on " + host.label() + " as an old copy"
                : "Release volume " + name + " on " + host.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.InterruptsUsers(address), new Effect.RetiresData(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (!rename) {
            return RemoveLocalVolume.release(context, name);
        }
        Optional<VolumeCopy> copy = RemoveLocalVolume.stopUsing(context, address, name, host);
        if (copy.isPresent()) {
            try {
                copy.get().giveUp(context, cause);
            } catch (RemoteException failure) {
                String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
                throw message.contains("no space left")
                        ? failure.advising(NextStep.manual(
                                "Free some space on " + host.label() + ", or add -erase-volumes to keep no old copy."))
                        : failure;
            }
        }
        return Entries.NONE;
    }
}
