package io.skep.cli.volume;

import io.skep.cli.health.VolumeHealth;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.swarm.data.EraseOldCopy;
import io.skep.swarm.data.OldCopy;
import io.skep.swarm.data.RestoreOldCopy;
import io.skep.swarm.manager.HostLookup;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The old copies on all hosts. An old copy is the data that a host keeps, under a name such as {@code
 * db.old-20270105-031500}, after a volume was removed, moved or restored.
 *
 * <p>This class changes nothing. It returns the step that restores or erases a copy, or throws a {@link UserError}.
 *
 * @param copies by volume, oldest first
 * @param unread the hosts that could not be asked, which may have further copies
 */
public record OldCopies(List<OldCopy> copies, List<Address> unread) {

    public static final OldCopies NONE = new OldCopies(List.of(), List.of());

    /** A step, and the sentences that say what it does. */
    public record Proposal(Step step, String preview) {}

    /** Asks every host that has an engine. */
    public static OldCopies read(ReadContext context) throws InterruptedException {
        List<Address> hosts = context.outputs(Kinds.ENGINE).keySet().stream()
                .map(Address::host)
                .toList();
        List<OldCopies> parts = FanOut.map(hosts, host -> {
            try {
                return new OldCopies(OldCopy.listOn(context, host), List.of());
            } catch (RemoteException _) {
                return new OldCopies(List.of(), List.of(host));
            }
        });
        return new OldCopies(
                parts.stream()
                        .flatMap(part -> part.copies.stream())
                        .sorted(Comparator.comparing(OldCopy::volume).thenComparing(OldCopy.BY_TIME))
                        .toList(),
                parts.stream().flatMap(part -> part.unread.stream()).toList());
    }

    /** Returns the copy of a name. Two hosts can each have one, and {@code hostName} then chooses. */
    public OldCopy find(ReadContext context, String name, Optional<String> hostName) {
        Optional<Address> host = hostName.map(
                given -> HostLookup.resolve(context, List.of(given)).getFirst());
        List<OldCopy> found = copies.stream()
                .filter(copy -> copy.name().equals(name))
                .filter(copy -> host.map(copy.host()::equals).orElse(true))
                .toList();
        if (found.size() > 1) {
            List<String> hosts = found.stream().map(copy -> copy.host().label()).toList();
            throw new UserError(
                    "Several hosts have an old copy named " + name + ": " + Wording.list(hosts, 5) + ".",
                    NextStep.manual("Choose one with -host."));
        } else if (found.isEmpty()) {
            throw new UserError(describeMissing(name), NextStep.skep("volume", "list"));
        }
        return found.getFirst();
    }

    private String describeMissing(String name) {
        List<String> ofVolume = copies.stream()
                .filter(copy -> copy.volume().equals(name))
                .map(OldCopy::name)
                .toList();
        String message = "There is no old copy named " + name + ".";
        if (!ofVolume.isEmpty()) {
            message += " Volume " + name + " has " + Wording.list(ofVolume, 5) + ".";
        }
        if (!unread.isEmpty()) {
            List<String> hosts = unread.stream().map(Address::label).toList();
            message += " The copies on " + Wording.list(hosts, 5) + " could not be read.";
        }
        return message;
    }

    /** Plans to give a copy's data to the volume that the user named, which may have been removed. */
    public static Proposal restore(ReadContext context, State state, Topology topology, String name, OldCopy copy)
            throws InterruptedException {
        Optional<VolumeHealth> declared = VolumeLookup.find(context, state, topology, name);
        if (declared.isPresent() && state.resource(declared.get().address()).isPresent()) {
            return restoreInPlace(context, state, topology, declared.get(), copy);
        } else if (declared.isEmpty() && !name.equals(copy.volume())) {
            throw new UserError(
                    "There is no declared volume named " + name + ", and " + copy.name() + " is a copy of "
                            + copy.volume() + ".",
                    NextStep.skep("volume", "restore", copy.volume(), "-copy=" + copy.name()));
        }
        String dockerName = declared.map(VolumeHealth::name).orElse(name);
        Address host = copy.host();
        return new Proposal(
                new RestoreOldCopy(host, host, dockerName, host, copy.name(), false),
                describe(context, copy) + " will become the volume " + dockerName + " there.\n"
                        + "That volume is not in the state. Afterwards, declare it with host = " + host
                        + " and apply.");
    }

    private static Proposal restoreInPlace(
            ReadContext context, State state, Topology topology, VolumeHealth volume, OldCopy copy)
            throws InterruptedException {
        InPlaceRestore restore = InPlaceRestore.of(context, state, topology, volume);
        String pause = restore.host().equals(copy.host())
                ? " will pause."
                : " will pause twice, because the data then moves to "
                        + restore.host().label() + ".";
        return new Proposal(
                new RestoreOldCopy(volume.address(), restore.host(), volume.name(), copy.host(), copy.name(), true),
                describe(context, copy) + " will replace the data of volume " + volume.name() + ".\n"
                        + restore.describe(pause, "The present data is kept as an old copy in turn."));
    }

    /** Plans to erase a copy. */
    public static Proposal erase(ReadContext context, OldCopy copy) {
        return new Proposal(
                new EraseOldCopy(copy.host(), copy.name()), describe(context, copy) + " will be erased for good.");
    }

    private static String describe(ReadContext context, OldCopy copy) {
        String age = copy.time()
                .filter(time -> !time.isAfter(context.now()))
                .map(time -> ", in use until " + Wording.age(Duration.between(time, context.now())) + " ago")
                .orElse("");
        return "The old copy " + copy.name() + " on " + copy.host().label() + " (" + Wording.bytes(copy.bytes()) + age
                + ")";
    }
}
