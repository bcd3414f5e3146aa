package io.skep.provision.setting;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.RestartForSettings;
import io.skep.provision.resource.OnHostType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The resource type of one kind of setting on one host. */
public final class SettingType extends OnHostType implements Diffing {

    private record Outputs(List<String> claims) {
        static final SpecReader<Outputs> READER = SpecReader.of(Outputs.class);
    }

    private final SettingKind kind;
    private final Schema schema;

    public SettingType(SettingKind kind) {
        this.kind = kind;
        this.schema = kind.schema();
    }

    /** Returns the configured host, because the stored one has no address any more once it is moved. */
    static Address host(RefreshTarget target) {
        return hostOf(target.address(), target.desired().orElseGet(target::spec));
    }

    static List<String> claimsIn(Entries outputs) {
        return Outputs.READER.read(outputs).claims();
    }

    /** Only the kinds with several items can drop one in an update. */
    static Entries outputs(SettingKind kind, Collection<String> claims) {
        return kind == SettingKind.PACKAGE || kind == SettingKind.SYSCTL
                ? Entries.NONE.with(
                        "claims", Values.texts(claims.stream().sorted().toList()))
                : Entries.NONE;
    }

    /** Returns whether a change may alter the running host, and not only the state or the order of the next boot. */
    static boolean changesHost(Change change) {
        return switch (change) {
            case Change.Update update ->
                update.differences().isEmpty()
                        || !update.differences().stream()
                                .map(Difference::path)
                                .allMatch(path -> SettingSpec.CONTROLS.contains(path)
                                        || path.equals(ObservedSetting.CONTAINERD_WAITS));
            case Change.Create _, Change.Replace _, Change.Delete _ -> true;
            case Change.NoOp _, Change.Forget _ -> false;
        };
    }

    @Override
    public String kind() {
        return kind.keyword();
    }

    @Override
    public Heading heading() {
        String plural = switch (kind) {
            case DIRECTORY -> "directories";
            case PACKAGE, RESTIC, SYSCTL, SWAP -> kind() + " settings";
            case USER, MOUNT, FILE, UNIT, COMMAND -> kind() + "s";
        };
        return new Heading(45, "Host settings", plural);
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    @Override
    protected Address hostToRead(ReadContext context, RefreshTarget target) {
        return host(target);
    }

    @Override
    protected Observed read(ReadContext context, RefreshTarget target, Address host)
            throws RemoteException, InterruptedException {
        Optional<Address> successor =
                target.desired().isPresent() ? Optional.empty() : successor(context, target, host);
        return successor.isPresent()
                ? new Observed.Foreign(successor.get().block() + " manages it now")
                : ObservedSetting.of(
                        kind,
                        target,
                        KeptFields.of(context, target),
                        SettingReadings.of(context).read(context, target, host));
    }

    /** Finds the block that has taken over all that a removed one managed, so that the plan announces no removal. */
    private Optional<Address> successor(ReadContext context, RefreshTarget target, Address host) {
        List<String> claims = new ArrayList<>(SettingSpec.of(target.spec()).claims(kind));
        claims.addAll(claimsIn(target.outputs()));
        return context.cache().get(RefreshTarget.Lookup.class).stream()
                .flatMap(lookup -> lookup.dependentsOf(host, address -> address.is(kind())))
                .filter(other -> !claims.isEmpty() && host(other).equals(host))
                .filter(other -> other.desired()
                        .filter(spec -> SettingSpec.of(spec).claims(kind).containsAll(claims))
                        .isPresent())
                .map(RefreshTarget::address)
                .findFirst();
    }

    @Override
    public boolean updatesExisting() {
        return true;
    }

    @Override
    public List<String> keptBySteps() {
        return List.of(SettingKind.CONTENT, SettingKind.CONTENT_BASE64);
    }

    @Override
    public List<Difference> reviseDifferences(List<Difference> differences, Entries observed) {
        List<Difference> all = new ArrayList<>(differences);
        if (observed.get(ObservedSetting.CHANGES) instanceof Entries changes) {
            changes.entries().forEach((name, pair) -> {
                List<Value> values = ((Value.Items) pair).items();
                all.add(new Difference(name, values.getFirst(), values.getLast(), false));
            });
        }
        return all;
    }

    /** What a command depends on may well be what its check examines. */
    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependency) {
        return kind == SettingKind.COMMAND
                        && SettingKind.of(dependency.address()).isPresent()
                        && changesHost(dependency)
                ? List.of(new Difference(
                        SettingKind.IN_EFFECT,
                        Values.bool(true),
                        Values.text(
                                "checked again after " + dependency.address().block()),
                        false))
                : List.of();
    }

    @Override
    protected ChangeSetting configure(Address address, Entries spec) {
        return new ChangeSetting(address, spec, false, List.of(), List.of(), false);
    }

    @Override
    protected ChangeSetting remove(Address address, Entries spec) {
        // The host's record has all that is needed, and the source of a secret may be gone.
        Entries identity = spec.with(SettingKind.CONTENT, Value.NOTHING)
                .with(SettingKind.CONTENT_BASE64, Value.NOTHING)
                .with(ObservedSetting.CHANGES, Value.NOTHING);
        return new ChangeSetting(address, identity, true, List.of(), List.of(), false);
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return complete(configure(create.address(), create.after()), context);
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        if (changesHost(update) || context.isPending(update.address())) {
            return complete(configure(update.address(), update.after()), context);
        }
        Entries quiet = update.after()
                .with("restart", Value.NOTHING)
                .with("reboot", Value.NOTHING)
                .with(ObservedSetting.CONTAINERD_WAITS, Values.bool(true));
        return update.differences().stream().map(Difference::path).anyMatch(ObservedSetting.CONTAINERD_WAITS::equals)
                ? complete(configure(update.address(), quiet), context)
                : List.of();
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return kind == SettingKind.COMMAND || super.deleteSteps(delete, context).isEmpty()
                ? List.of()
                : complete(remove(delete.address(), delete.before()), context);
    }

    /** Adds what a step needs to know about the rest of the plan. */
    private List<Step> complete(ChangeSetting step, PlanContext context) {
        Address address = step.address();
        Address host = step.target();
        SettingSpec spec = SettingSpec.of(step.spec());
        SortedSet<String> dropped = new TreeSet<>(
                context.observed(address) instanceof Observed.Present present
                        ? claimsIn(present.outputs())
                        : List.of());
        if (step.remove()) {
            dropped.addAll(spec.claims(kind));
        } else {
            dropped.removeAll(spec.claims(kind));
        }
        if (!dropped.isEmpty()) {
            // Another block on the host may take over, as when one is renamed.
            context.desiredAddresses(kind()).stream()
                    .filter(other -> !other.equals(address))
                    .flatMap(other -> context.spec(other).stream())
                    .filter(other -> other.get(Kinds.HOST).equals(step.spec().get(Kinds.HOST)))
                    .forEach(other -> dropped.removeAll(SettingSpec.of(other).claims(kind)));
        }
        if (step.remove() && dropped.isEmpty()) {
            return List.of();
        }
        boolean hasEngine = context.desiredAddresses(Kinds.ENGINE).contains(host.engine());
        boolean reboots = spec.reboot() && context.desiredAddresses(Kinds.HOST).contains(host);
        List<String> markers = reboots
                ? List.of(RestartForSettings.REBOOT)
                : spec.restartsEngine() && hasEngine ? List.of(RestartForSettings.RESTART) : List.of();
        Entries values =
                step.remove() ? forRemoval(address, step.spec(), context) : withKept(address, step.spec(), context);
        Step change = new ChangeSetting(
                address, values, step.remove(), List.copyOf(dropped), markers, isInUse(context, host));
        if (step.remove() && !markers.isEmpty() && context.change(host.engine()) instanceof Change.Create) {
            // The steps of a new engine know only the blocks that remain.
            return List.of(change, new RestartForSettings(address, host, Entries.NONE, true));
        }
        return reboots && !hasEngine
                ? List.of(change, new RestartForSettings(address, host, Entries.NONE, false))
                : List.of(change);
    }

    /**
     * Adds the ignored fields, with a parameter as {@code values.KEY}. A create sets all but the content of a file that it finds,
     * such as one on the data disk of a replaced host.
     */
    private Entries withKept(Address address, Entries spec, PlanContext context) {
        List<String> ignored = IgnoreChanges.fields(context.lifecycle(address));
        List<String> kept = KeptFields.expand(kind, ignored).stream()
                .filter(field -> field.equals(SettingKind.CONTENT) || context.change(address) instanceof Change.Update)
                .toList();
        return KeptFields.record(
                kept.isEmpty() ? spec : spec.with(SettingKind.KEPT, Values.texts(kept)), ignored, Entries.NONE);
    }

    /** Adds the ignored fields, and whether the removal loses content. Without a reading, it may. */
    private Entries forRemoval(Address address, Entries spec, PlanContext context) {
        List<String> ignored = Stream.concat(
                        IgnoreChanges.fields(context.lifecycle(address.withoutDeposedSuffix())).stream(),
                        context.observed(address) instanceof Observed.Present present
                                ? KeptFields.in(present.outputs()).stream()
                                : Stream.empty())
                .distinct()
                .toList();
        boolean loses = context.survey(SettingReadings.class)
                .map(readings -> readings.losesContent().get(address.withoutDeposedSuffix()))
                .orElse((kind == SettingKind.FILE || kind == SettingKind.UNIT) && !KeptFields.hasContent(ignored));
        Entries values = loses ? spec.with(ChangeSetting.LOSES_CONTENT, Values.bool(true)) : spec;
        return ignored.isEmpty()
                ? values
                : values.with(SettingKind.KEPT, Values.texts(KeptFields.expand(kind, ignored)));
    }

    /** Returns false for a host that this plan sets up, where a mistake interrupts nothing. */
    private static boolean isInUse(PlanContext context, Address host) {
        boolean isNew =
                context.change(host) instanceof Change.Create || context.change(host.engine()) instanceof Change.Create;
        return !(context.change(host) instanceof Change.Replace)
                && (!isNew || context.observed(host.engine()) instanceof Observed.Present);
    }

    /** A lab host shares this machine's kernel and network. */
    @Override
    public boolean isCopied(CopyContext copy) {
        return copy.simulated()
                || switch (kind) {
                    case SYSCTL, SWAP, MOUNT, COMMAND -> copy.leaveOut();
                    case PACKAGE, RESTIC, USER, DIRECTORY, FILE, UNIT -> true;
                };
    }

    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        if (copy.simulated() || kind != SettingKind.UNIT) {
            return spec;
        }
        copy.note("Units are installed but not started, because they may reach real systems.");
        return spec.with("enabled", Values.bool(false)).with("running", Values.bool(false));
    }

    @Override
    public Optional<CommandResult> simulate(Command command, SortedMap<String, String> files) {
        return new SimulatedSettings(files).respond(command);
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        // All kinds share the step, and a name is registered once.
        return kind == SettingKind.FILE ? Map.of("ChangeSetting", ChangeSetting.class) : Map.of();
    }
}
