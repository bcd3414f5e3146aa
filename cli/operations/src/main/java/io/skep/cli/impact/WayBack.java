package io.skep.cli.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.provision.timer.NewestBackups;
import io.skep.provision.timer.NewestBackups.NewestBackup;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Where the data of a declared volume can be recovered from, after a plan has removed or replaced the volume.
 *
 * @param oldCopy whether the host keeps the data as an old copy
 * @param lastBackup whether the plan backs the volume up first
 * @param hasBackups whether the volume has had a {@code backup} block
 * @param newest its newest good snapshot; empty if that was not read
 * @param repositoryOnMachine whether the repository is a directory of the machine that the plan deletes
 */
public record WayBack(
        Address volume,
        Address host,
        boolean oldCopy,
        boolean lastBackup,
        boolean hasBackups,
        Optional<NewestBackup> newest,
        boolean repositoryOnMachine) {

    /** Returns the name of the host that serves the repository, if the plan deletes that too. */
    public Optional<String> deletedRepositoryHost() {
        return newest.flatMap(NewestBackup::repositoryHost);
    }

    static List<WayBack> of(PlanIndex index) {
        SortedSet<Address> leaving = index.effects().subjects(Effect.ErasesData.class);
        leaving.addAll(index.effects().subjects(Effect.RetiresData.class));
        return leaving.stream()
                .filter(address -> address.is(Kinds.VOLUME))
                .flatMap(volume ->
                        LocalVolumeSpec.ifLocal(index.before(volume)).map(before -> of(index, volume, before)).stream())
                .toList();
    }

    private static WayBack of(PlanIndex index, Address volume, LocalVolumeSpec before) {
        Address host = before.hostAddress();
        PlanEffects effects = index.effects();
        Address backup = volume.as(Kinds.BACKUP);
        Optional<NewestBackup> newest =
                NewestBackups.fromStored(index.plan().metadata().forecasts(), volume);
        // A backup that the plan creates may exist already: skep cannot see the timer of a host that it cannot reach.
        boolean timerMayExist =
                !(index.change(backup) instanceof Change.Create) || before.status() != LocalVolumeSpec.Status.ACTIVE;
        boolean hasBackups = newest.isPresent() || (index.covers(backup) && timerMayExist);
        boolean isDirectory = Values.revealed(index.before(backup).get("repository")) instanceof Value.Text(String path)
                && path.startsWith("/");
        return new WayBack(
                volume,
                host,
                effects.has(volume, Effect.RetiresData.class),
                effects.has(volume, Effect.BacksUp.class),
                hasBackups,
                newest,
                isDirectory && effects.has(host, Effect.DeletesMachine.class));
    }
}
