package io.skep.cli.volume;

import io.skep.cli.health.VolumeHealth;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.provision.timer.BackupType;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.volume.StrandedCopies.OnHost;
import io.skep.swarm.volume.copy.EraseOldCopy;
import io.skep.swarm.volume.copy.OldCopy;
import io.skep.swarm.volume.copy.RestoreOldCopy;
import io.skep.swarm.volume.copy.StrandedCopy;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The old copies on all hosts. An old copy is the data that a host keeps, under a name such as {@code
 * db.old-20270105-031500}, after a volume was removed, moved or restored.
 *
 * <p>This class changes nothing. It returns the steps that restore or erase a copy, or throws a {@link UserError}.
 *
 * @param copies by volume, oldest first
 * @param stranded those of the copies that still have their volume's name, because no apply has reached their host
 * @param unread the hosts that could not be asked, which may have further copies
 */
public record OldCopies(List<OldCopy> copies, List<StrandedCopy> stranded, List<Address> unread) {

    public static final OldCopies NONE = new OldCopies(List.of(), List.of(), List.of());

    /** Some steps, and the sentences that say which copy they work on. Their impact says the rest. */
    public record Proposal(List<Step> steps, String description) {

        Proposal(Step step, String description) {
            this(List.of(step), description);
        }
    }

    /** Asks every host that has an engine. */
    public static OldCopies read(ReadContext context) throws InterruptedException {
        List<Address> hosts = context.outputs(Kinds.ENGINE).keySet().stream()
                .map(Address::host)
                .toList();
        List<OnHost> parts = FanOut.map(hosts, host -> OnHost.read(context, host, /* measure= */ true));
        return new OldCopies(
                parts.stream()
                        .flatMap(OnHost::copies)
                        .sorted(Comparator.comparing(OldCopy::volume).thenComparing(OldCopy.BY_TIME))
                        .toList(),
                parts.stream().flatMap(part -> part.stranded().stream()).toList(),
                parts.stream()
                        .filter(part -> part.failure().isPresent())
                        .map(OnHost::host)
                        .toList());
    }

    /** Puts the steps that give a stranded copy its name in front, unless an apply has done that. */
    private Proposal afterSettingAside(OldCopy copy, Proposal proposal) {
        Stream<Step> first = stranded.stream()
                .filter(each -> each.copy().equals(copy))
                .flatMap(each -> each.steps(BackupType::timerRemoval).stream());
        return new Proposal(Stream.concat(first, proposal.steps().stream()).toList(), proposal.description());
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
    public Proposal restore(ReadContext context, State state, Topology topology, String name, OldCopy copy)
            throws InterruptedException {
        Optional<VolumeHealth> declared = VolumeLookup.find(context, state, topology, name);
        if (declared.isPresent() && state.resource(declared.get().address()).isPresent()) {
            return afterSettingAside(copy, restoreInPlace(context, topology, declared.get(), copy));
        } else if (declared.isEmpty() && !name.equals(copy.volume())) {
            throw new UserError(
                    "There is no declared volume named " + name + ", and " + copy.name() + " is a copy of "
                            + copy.volume() + ".",
                    NextStep.skep("volume", "restore", copy.volume(), "-copy=" + copy.name()));
        }
        String dockerName = declared.map(VolumeHealth::name).orElse(name);
        Address host = copy.host();
        Proposal renaming = new Proposal(
                new RestoreOldCopy(host, host, dockerName, host, copy.name(), false),
                describe(context, copy) + " will become the volume " + dockerName + " there.\n"
                        + "That volume is not in the state. Afterwards, declare it with host = " + host
                        + " and apply.");
        return afterSettingAside(copy, renaming);
    }

    private static Proposal restoreInPlace(ReadContext context, Topology topology, VolumeHealth volume, OldCopy copy) {
        Address host = RestoreHost.of(context, topology, volume);
        if (copy.isStranded() && !NodeStanding.of(context, copy.host().node()).serves()) {
            throw new UserError(
                    copy.name() + " cannot be brought back yet, because "
                            + copy.host().label() + " is not in the swarm.",
                    NextStep.skep("apply"));
        }
        String move = host.equals(copy.host())
                ? ""
                : "\nIts services pause twice, because the data then moves to " + host.label() + ".";
        return new Proposal(
                new RestoreOldCopy(volume.address(), host, volume.name(), copy.host(), copy.name(), true),
                describe(context, copy) + " will replace the data of volume " + volume.name() + "." + move);
    }

    /** Plans to erase a copy. */
    public Proposal erase(ReadContext context, OldCopy copy) {
        String description = describe(context, copy) + " will be erased for good.";
        return afterSettingAside(copy, new Proposal(new EraseOldCopy(copy.host(), copy.name()), description));
    }

    private static String describe(ReadContext context, OldCopy copy) {
        String age = copy.time()
                .filter(time -> !time.isAfter(context.now()))
                .map(time -> ", in use until " + Wording.age(Duration.between(time, context.now())) + " ago")
                .orElse("");
        return (copy.isStranded() ? "The stranded copy " : "The old copy ") + copy.name() + " on "
                + copy.host().label() + " (" + Wording.bytes(copy.bytes()) + age + ")";
    }
}
