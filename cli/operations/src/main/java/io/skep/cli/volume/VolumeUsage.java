package io.skep.cli.volume;

import io.skep.cli.health.VolumeHealth;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.volume.copy.VolumeCopy;
import java.util.Optional;

/**
 * The disk space that a declared volume takes on its host.
 *
 * @param bytes empty if that host does not respond, or does not have the data
 */
public record VolumeUsage(VolumeHealth volume, Optional<Long> bytes) {

    public static VolumeUsage measure(ReadContext context, VolumeHealth volume) throws InterruptedException {
        if (context.outputs(volume.host().engine()).entries().isEmpty()) {
            return new VolumeUsage(volume, Optional.empty());
        }
        try {
            VolumeCopy.Answer answer =
                    VolumeCopy.on(context, volume.host(), volume.name()).measure(context);
            return new VolumeUsage(volume, Optional.of(answer.size()).filter(_ -> answer.generation() > 0));
        } catch (RemoteException _) {
            // The list names that host among those whose copies could not be read.
            return new VolumeUsage(volume, Optional.empty());
        }
    }
}
