package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.InducedBy;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.SeriesEnd;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@code backup} resource type. {@code backup.x} is the timer that backs up {@code volume.x}, and its credentials. */
public final class BackupType extends TimerType {

    /** What restic lists on a simulated host, whatever the repository and the volume. */
    public static final String SIMULATED_SNAPSHOTS = "/var/lib/skep/snapshots.json";

    private static final Value.Source OBSERVED = new Value.Source("", Entries.NONE);
    private static final Value BAD_CREDENTIALS = Values.text("credentials differ");
    private static final Pattern TIMER =
            Pattern.compile("[ /]" + BackupScript.timerOf("([\\w.-]+)") + "(?:-drill)?(?: |$)");

    @Override
    public String kind() {
        return Kinds.BACKUP;
    }

    @Override
    public Heading heading() {
        return new Heading(115, "Backups");
    }

    @Override
    public Schema schema() {
        return BackupSpec.SCHEMA;
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        copy.note("Volumes are not backed up, so the copy reaches no repository.");
        return false;
    }

    @Override
    String group(Entries spec) {
        return BackupScript.timerOf(BackupSpec.of(spec).volume());
    }

    @Override
    List<TimerScript> scripts(Entries spec) {
        return BackupScript.of(BackupSpec.of(spec));
    }

    @Override
    Entries outputsOfCurrentScripts() {
        return Entries.NONE.with(SeriesEnd.TIMER_STOPS, Values.bool(true));
    }

    /**
     * Updates the backups when their volume is replaced, because the old volume's last good backup does not cover the
     * new volume.
     */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependency) {
        String volume = BackupSpec.of(desired).volume();
        return dependency instanceof Change.Replace replace
                        && replace.address().is(Kinds.VOLUME)
                        && replace.after().get("name").equals(Values.text(volume))
                ? List.of(new InducedBy(volume, InducedBy.Event.REPLACED).at(Kinds.VOLUME))
                : List.of();
    }

    /**
     * Returns the host in the state if it can still be read, and otherwise the host in the topology. When a volume
     * moves because its old host is lost or has another address, the failure to read the old host must not block the
     * backups on the new host.
     */
    @Override
    protected Address hostToRead(ReadContext context, RefreshTarget target) {
        Address stored = super.hostToRead(context, target);
        return context.observed(stored) instanceof Observed.Present
                        && !(context.observed(stored.engine()) instanceof Observed.Unreachable)
                ? stored
                : hostOf(target.address(), target.desired().orElseGet(target::spec));
    }

    /**
     * Reads the timer, and also the credentials from the host's environment file. The state has
     * only digests of sensitive values, so the host's actual values are needed for a comparison.
     */
    @Override
    protected Observed read(ReadContext context, RefreshTarget target, Address host)
            throws RemoteException, InterruptedException {
        Observed timer = super.read(context, target, host);
        if (!(timer instanceof Observed.Present(Entries values, Entries outputs))) {
            return timer;
        }
        String file = EngineFiles.readText(
                context.connectReadOnly(host),
                BackupScript.environmentOf(BackupSpec.of(values).volume()));
        List<Entries> specs = Stream.concat(target.desired().stream(), target.stored().stream())
                .toList();
        Entries observed = values.overlaidWith((Entries) hide(BackupSpec.parseExports(file), specs))
                .with(
                        Kinds.HOST,
                        specs.stream()
                                .filter(spec -> hostOf(target.address(), spec).equals(host))
                                .findFirst()
                                .orElseThrow()
                                .get(Kinds.HOST));
        boolean intact =
                BackupSpec.of(observed).exports(context.ownership().topology()).equals(file);
        return new Observed.Present(intact ? observed : observed.with(STATUS, BAD_CREDENTIALS), outputs);
    }

    /** Marks every string as sensitive, unless a spec has it in clear. */
    private static Value hide(Value value, List<Entries> specs) {
        if (value instanceof Value.Text(String text)) {
            return specs.stream().flatMap(OpaqueValues::texts).anyMatch(text::equals)
                    ? value
                    : new Value.Secret(value, OBSERVED);
        }
        return OpaqueValues.mapElements(value, element -> hide(element, specs));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        Address address = create.address();
        boolean isNew = context.change(address) instanceof Change.Create
                && (!context.isStored(address) || context.isPending(address));
        return setUp(address, create.after(), isNew, context.change(address), context);
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        // A repository that is down must not fail the first apply after an upgrade of skep.
        return onlyUpdatesScripts(update)
                ? List.of(configure(update.address(), update.after()))
                : setUp(update.address(), update.after(), /* isNew= */ false, update, context);
    }

    /** Returns whether a change only replaces outdated scripts. */
    public static boolean onlyUpdatesScripts(Change change) {
        return change.address().is(Kinds.BACKUP)
                && change instanceof Change.Update update
                && update.differences().size() == 1
                && update.before().get(STATUS).equals(OUTDATED);
    }

    /** A restore looks only in the present repository, so another one gets a snapshot at once. A directory on another host is another one. */
    private List<Step> setUp(Address address, Entries spec, boolean isNew, Change change, PlanContext context) {
        List<Step> steps = new ArrayList<>(List.of(new OpenRepository(address, spec, isNew), configure(address, spec)));
        boolean isRepair = change.differences().stream().map(Difference::before).anyMatch(BAD_CREDENTIALS::equals);
        boolean changesHost = change instanceof Change.Replace
                && context.change(address.as(Kinds.VOLUME)) instanceof Change.Update
                && BackupRepository.isOnHost(spec, context);
        if (changesHost
                || (!isRepair
                        && change.differences().stream().map(Difference::path).anyMatch("repository"::equals))) {
            steps.add(new RunBackup(
                    address, hostOf(address, spec), BackupSpec.withoutCredentials(spec), RunBackup.WHEN_RUN));
        }
        return steps;
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return Stream.concat(LastBackup.ifNeeded(delete, context).stream(), super.deleteSteps(delete, context).stream())
                .toList();
    }

    @Override
    protected Step configure(Address address, Entries spec) {
        return new InstallBackupTimer(address, hostOf(address, spec), spec);
    }

    @Override
    protected Step remove(Address address, Entries spec) {
        return new RemoveBackupTimer(
                address, hostOf(address, spec), BackupSpec.of(spec).volume());
    }

    /** Returns the steps that remove a volume's timers and credentials from a host that no longer has the volume. */
    public static List<Step> timerRemoval(Address address, Address host, String volume) {
        return List.of(new RemoveBackupTimer(address, host, volume));
    }

    @Override
    public Optional<CommandResult> simulate(Command command, SortedMap<String, String> files) {
        if (BackupRepository.matches(command)) {
            return Optional.of(new CommandResult(0, files.getOrDefault(SIMULATED_SNAPSHOTS, "[]"), ""));
        }
        Matcher timer = TIMER.matcher(command.line());
        return timer.find()
                ? BackupRecord.simulate(command, timer.group(1), files)
                        .or(() -> new TimerCommands(BackupScript.timerOf(timer.group(1))).simulate(command, files))
                : Optional.empty();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of(
                "open-repository",
                OpenRepository.class,
                "install-backup-timer",
                InstallBackupTimer.class,
                "remove-backup-timer",
                RemoveBackupTimer.class,
                "last-backup",
                LastBackup.class,
                "run-backup",
                RunBackup.class,
                "run-drill",
                RunDrill.class);
    }

    record InstallBackupTimer(Address address, Address target, Entries spec) implements Step {

        /**
         * Reports that snapshots expire if the new {@code keep} retains fewer of them. A replaced volume is the
         * exception: {@code keep} applies to each volume separately, so it removes none of the old volume's snapshots.
         */
        @Override
        public List<Effect> effects(PlanContext context) {
            boolean shortens = !(context.change(address.as(Kinds.VOLUME)) instanceof Change.Replace)
                    && context.valuesBefore(address)
                            .map(before -> BackupSpec.of(BackupSpec.withoutCredentials(before))
                                    .retention())
                            .filter(BackupSpec.of(BackupSpec.withoutCredentials(spec))
                                    .retention()::keepsLessThan)
                            .isPresent();
            return shortens ? List.of(new Effect.ExpiresSnapshots(address)) : List.of();
        }

        @Override
        public String title() {
            return "Install the backup timer of volume " + BackupSpec.of(spec).volume() + " on " + target.label();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            BackupSpec backup = BackupSpec.of(context.resolve(spec));
            context.connect(target)
                    .upload(
                            backup.exports(context.ownership().topology()).getBytes(StandardCharsets.UTF_8),
                            BackupScript.environmentOf(backup.volume()),
                            "0600");
            BackupType type = new BackupType();
            type.install(context, address, spec);
            return type.outputsOfCurrentScripts();
        }
    }

    record RemoveBackupTimer(Address address, Address target, String volume) implements Step.Harmless {
        @Override
        public String title() {
            return "Remove the backup timer of volume " + volume + " from " + target.label();
        }

        @Override
        public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
            new TimerCommands(BackupScript.timerOf(volume)).install(context.connect(target), target, List.of());
            return Entries.NONE;
        }
    }
}
