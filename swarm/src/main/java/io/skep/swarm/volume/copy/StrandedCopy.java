package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a host that has returned still has under the name of a volume that was restored or replaced in its absence. No
 * task can use it, and it may have newer data than the snapshot had. Its steps make it an {@link OldCopy}.
 *
 * @param address the declared volume
 * @param copy the old copy that it becomes. Its name has the time at which the present copy took over, so the name is
 *     the same in a listing, in the plan and afterwards.
 * @param hasTimer whether the host still has the volume's backup timer
 */
public record StrandedCopy(Address address, OldCopy copy, boolean hasTimer) {

    /** Supplies the steps that remove a volume's backup timer from a host. Timers are the job of another module. */
    @FunctionalInterface
    public interface TimerRemoval {
        List<Step> steps(Address address, Address host, String volume);
    }

    /** Compares the complete copies that a host has with the volumes that a refresh has found. */
    public static List<StrandedCopy> in(ReadContext context, Address host, VolumeCopy.Answer inventory) {
        List<StrandedCopy> found = new ArrayList<>();
        for (String line : inventory.all("complete")) {
            String[] words = line.split(" ", -1);
            String name = words[0];
            long generation = Long.parseLong(words[1]);
            long series = Long.parseLong(words[2]);
            for (Map.Entry<Address, Entries> volume :
                    context.outputs(Kinds.VOLUME).entrySet()) {
                VolumeOutputs present = VolumeOutputs.of(volume.getValue());
                // A move carries the series with the data, so what an interrupted move has left is not stranded.
                boolean isSuperseded =
                        present.hasEnded(series) || (generation < present.generation() && series != present.series());
                if (present.name().filter(name::equals).isPresent() && generation > 0 && isSuperseded) {
                    String copyName = OldCopy.nameAt(name, Instant.ofEpochSecond(present.generation()));
                    OldCopy copy = new OldCopy(copyName, host, /* bytes= */ 0, OldCopy.Cause.STRANDED);
                    found.add(new StrandedCopy(volume.getKey(), copy, Boolean.parseBoolean(words[3])));
                }
            }
        }
        return found;
    }

    /** Returns the steps that set the copy aside. The timer goes first, because only the copy leads a plan to it. */
    public List<Step> steps(TimerRemoval timers) {
        List<Step> steps = new ArrayList<>(hasTimer ? timers.steps(address, copy.host(), copy.volume()) : List.of());
        steps.add(setAside());
        return steps;
    }

    public Step setAside() {
        return new SetAside(address, copy.host(), copy.volume(), copy.name());
    }

    /** Renames a stranded copy, and gives it a keeper of its own. */
    public record SetAside(Address address, Address target, String name, String copy) implements Step.Harmless {

        @Override
        public String title() {
            return "Keep the stranded copy of volume " + name + " on " + target.label() + " as " + copy;
        }

        @Override
        @WithoutEffect("stops only tasks that the swarm has given up, on a node that has not heard of that")
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            VolumeCopy stranded = VolumeCopy.on(context, target, name);
            VolumeOutputs present = VolumeOutputs.of(context.outputs(address));
            VolumeCopy.Answer found = stranded.read(context);
            boolean isPresentCopy =
                    found.generation() == present.generation() && !present.hasEnded(found.number("series"));
            if (found.generation() > 0 && !isPresentCopy) {
                stranded.stopTasks(context, Duration.ofSeconds(1));
                stranded.run(context, "strand", copy);
            }
            return Entries.NONE;
        }
    }
}
