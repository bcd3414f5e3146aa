package io.skep.swarm.service.release;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.release.Hold;
import io.skep.plans.release.Release;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.release.Transition;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.KeptReleases;
import io.skep.swarm.secret.SwarmContent;
import io.skep.swarm.service.database.DatabaseRollback;
import io.skep.swarm.service.release.ReleaseState.Member;
import io.skep.swarm.service.rollout.AwaitScheduledRun;
import io.skep.swarm.service.rollout.BringImage;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.supply.ImageNeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds what {@code skep rollback} takes back, and chooses its steps. */
public final class RollbackOperation {

    /** The attributes that tell how to wait for a service. The others may be sensitive, and a fresh clone may lack their values. */
    private static final List<String> FOR_WAITING =
            List.of("mode", "wait", "update", "health", "restart", "schedule", "endpoint_mode", "registry_auth");

    /** The steps end with the apply. A rollback after it would bring back the release that it has replaced. */
    static final List<NextStep> APPLY_EARLIER =
            List.of(NextStep.manual("Restore the earlier release in the topology."), NextStep.skep("apply"));

    /** Why a service is not rolled back. */
    public enum Staying {
        /** It is a job that runs once for each release. */
        MIGRATION,
        /** The kept release did not have it. */
        NEW,
        EXCLUDED,
        /** Its files do not fit the kept release. */
        DATABASE
    }

    private final ReadContext context;
    private final EngineReader manager;
    private final ReleaseState state;
    private final Release target;
    private final List<KeptRelease> copies;
    private final Map<Member, ServiceRollback> services = new LinkedHashMap<>();
    private final SortedMap<String, Staying> staying = new TreeMap<>();
    private final SortedMap<String, DatabaseRollback> databases = new TreeMap<>();
    private final SortedMap<String, SortedSet<String>> portsToFree = new TreeMap<>();
    private final SortedMap<String, String> obstacles = new TreeMap<>();

    private RollbackOperation(ReadContext context, EngineReader manager, ReleaseState state, Release target)
            throws RemoteException, InterruptedException {
        this.copies = KeptRelease.list(manager, context.ownership());
        this.context = context;
        this.manager = manager;
        this.state = state;
        this.target = target;
    }

    /**
     * Reads the kept release. Refuses if there is none, or if it cannot be restored.
     *
     * @param to the number of a release, or the start of its commit
     */
    public static RollbackOperation of(
            ReadContext context, ReleaseState state, Optional<String> to, List<String> excludes)
            throws RemoteException, InterruptedException {
        EngineReader manager = Managers.require(context)
                .orElseThrow(() -> new UserError("There is nothing to roll back, because the swarm does not exist."))
                .engine();
        RollbackOperation operation = new RollbackOperation(context, manager, state, RollbackTarget.of(state, to));
        if (!operation.runsTargetWhole() || state.record().hold().isPresent()) {
            operation.compare(excludes, /* keepsEdits= */ to.isEmpty() && operation.runsTargetWhole());
        }
        return operation;
    }

    public ReleaseState state() {
        return state;
    }

    public Release target() {
        return target;
    }

    /** Returns the services that go back, or that have gone back by themselves. */
    public Map<Member, ServiceRollback> services() {
        return Collections.unmodifiableMap(services);
    }

    /** Returns the services that stay as they are although they have another release, each with the reason. */
    public SortedMap<String, Staying> staying() {
        return Collections.unmodifiableSortedMap(staying);
    }

    /** Returns why each of those that are databases stays, by its name. */
    public SortedMap<String, DatabaseRollback> databases() {
        return Collections.unmodifiableSortedMap(databases);
    }

    /** Returns whether the target is one of the releases that get today's secrets in place of their own. */
    public boolean getsTodaysSecrets() {
        return !KeptReleases.hasOwnSecrets(state.record(), target.number());
    }

    /** Returns whether the rollback sets a hold. The newest release needs none, unless it undoes the edits of a hold. */
    public boolean holds() {
        return target.number() != state.record().lastNumber()
                || state.services().stream()
                        .anyMatch(member -> HeldValues.in(member.spec()).isPresent());
    }

    private boolean isWhole() {
        return state.record().unfinished().filter(Transition::hasBegun).isEmpty();
    }

    /** A release that has ended before it kept the live one, as when an image could not be had, has changed no service. */
    private boolean mustKeepLive() {
        long live = state.record().live();
        return target.number() != live
                && (isWhole() || (state.reached().isEmpty() && copyOf(live).isEmpty()));
    }

    private Optional<KeptRelease> copyOf(long number) {
        return KeptRelease.find(copies, state.subject().toString(), number);
    }

    private boolean runsTargetWhole() {
        return isWhole() && target.number() == state.record().live();
    }

    /** Compares each service with its kept spec. With {@code keepsEdits}, what has been applied during the hold stays. */
    private void compare(List<String> excludes, boolean keepsEdits) throws RemoteException, InterruptedException {
        Map<String, SwarmService> running = new HashMap<>();
        SwarmService.list(manager).forEach(service -> running.put(service.name(), service));
        SortedMap<String, SwarmService> kept = keptServices(running);
        Set<String> excluded = resolve(kept.keySet(), excludes);
        Set<Address> excludedBefore =
                state.record().hold().<Set<Address>>map(Hold::excluded).orElse(Set.of());
        List<SwarmContent> secrets = SwarmContent.list(manager, ContentKind.SECRET);
        TodaysSecrets todays = new TodaysSecrets(context, secrets);
        Map<ServiceRollback, List<String>> keptSettings = new LinkedHashMap<>();
        for (Member member : state.services()) {
            SwarmService earlier = kept.remove(member.name());
            SwarmService now = running.get(member.name());
            if (excluded.contains(member.name())) {
                staying.put(member.name(), Staying.EXCLUDED);
            } else if (earlier == null || member.isMigration()) {
                boolean runsOnce = member.isMigration() || (now != null && OneShot.hasEnded(manager, now));
                staying.put(member.name(), runsOnce ? Staying.MIGRATION : Staying.NEW);
            } else if (now == null) {
                obstacles.put(member.name(), "it no longer exists");
            } else {
                ServiceRollback rollback = new Departures(
                                RetainedValues.NONE, todays.of(earlier, now, !getsTodaysSecrets()), List.of())
                        .applyTo(now, Optional.of(earlier));
                add(member, rollback).ifPresent(settings -> keptSettings.put(rollback, settings));
            }
        }
        services.entrySet()
                .removeIf(service -> keepsEdits
                        && service.getValue().changesSpec()
                        && !excludedBefore.contains(service.getKey().address()));
        kept.keySet().stream()
                .filter(name -> !excluded.contains(name) && !keepsEdits)
                .forEach(name -> obstacles.put(name, "it has been removed"));
        keptSettings.forEach((database, settings) -> services.replaceAll(
                (_, client) -> client.retaining(client.departures().retained().plus(client, database, settings))));
        check(running, new RollbackObstacles(context, manager, secrets));
    }

    private SortedMap<String, SwarmService> keptServices(Map<String, SwarmService> running) throws RemoteException {
        Optional<KeptRelease> kept = copyOf(target.number());
        if (kept.isPresent()) {
            return RestoredSpecs.toRestore(context, kept);
        } else if (target.number() == state.record().live() && state.reached().isEmpty()) {
            // A release keeps the live one before it changes a service, so this one has changed none.
            SortedMap<String, SwarmService> unchanged = new TreeMap<>(running);
            unchanged
                    .keySet()
                    .retainAll(state.services().stream().map(Member::name).collect(Collectors.toSet()));
            if (unchanged.values().stream().noneMatch(SwarmService::hasUnfinishedUpdate)) {
                return unchanged;
            }
        }
        throw new PreflightFailure(
                "The swarm does not keep " + target.title() + " of " + state.subject() + ". `skep releases "
                        + state.subject().name() + "` lists what it keeps. Nothing was changed.",
                applyTarget());
    }

    /** Returns the variables that stay, if the service is a database that cannot go back. */
    private Optional<List<String>> add(Member member, ServiceRollback rollback)
            throws RemoteException, InterruptedException {
        Optional<DatabaseRollback> database = DatabaseRollback.find(
                context, manager, rollback.running(), rollback.kept(), rollback.variablesWithTheirSecrets());
        if (database.isPresent()) {
            staying.put(member.name(), Staying.DATABASE);
            databases.put(member.name(), database.get());
        } else if (rollback.isNeeded() || member.isPending() || member.isMarked() || isNotRestored(member)) {
            services.put(member, rollback);
        }
        return database.map(DatabaseRollback::variables);
    }

    private boolean isNotRestored(Member member) {
        return state.record().notRestored().contains(member.address());
    }

    /** Refuses unless all services can go back. */
    private void check(Map<String, SwarmService> running, RollbackObstacles check)
            throws RemoteException, InterruptedException {
        Map<String, ServiceRollback> byName = new HashMap<>();
        services.forEach((member, rollback) -> byName.put(member.name(), rollback));
        Set<String> added = staying.keySet().stream()
                .filter(name -> staying.get(name) == Staying.NEW)
                .collect(Collectors.toSet());
        RollbackPorts ports = RollbackPorts.of(byName, added, running.values());
        obstacles.putAll(ports.obstacles());
        portsToFree.putAll(ports.toFree());
        for (Member member : state.services()) {
            if (added.contains(member.name()) && portsToFree.containsKey(member.name())) {
                SwarmService holder = Objects.requireNonNull(running.get(member.name()));
                services.put(
                        member,
                        new Departures(RetainedValues.NONE, Entries.NONE, portsOf(member))
                                .applyTo(holder, Optional.empty()));
            }
        }
        for (Map.Entry<Member, ServiceRollback> service : services.entrySet()) {
            if (service.getValue().isNeeded()) {
                check.find(service.getKey(), service.getValue())
                        .ifPresent(reason -> obstacles.put(service.getKey().name(), reason));
            }
        }
        if (!obstacles.isEmpty()) {
            throw refusal();
        }
    }

    private List<String> portsOf(Member member) {
        return List.copyOf(portsToFree.getOrDefault(member.name(), Collections.emptySortedSet()));
    }

    private Set<String> resolve(Set<String> keptNames, List<String> excludes) {
        SortedSet<String> names = new TreeSet<>(keptNames);
        state.services().forEach(service -> names.add(service.name()));
        return excludes.stream()
                .map(exclude -> names.stream()
                        .filter(name -> state.isNamed(name, exclude))
                        .findFirst()
                        .orElseThrow(() -> new UserError("-exclude names " + exclude + ", but " + state.subject()
                                + " has only " + String.join(", ", names) + ".")))
                .collect(Collectors.toSet());
    }

    private PreflightFailure refusal() {
        StringBuilder message = new StringBuilder();
        obstacles.forEach((name, reason) -> message.append("Service ")
                .append(name)
                .append(" cannot be rolled back: ")
                .append(reason)
                .append(". "));
        String flags =
                obstacles.keySet().stream().map(name -> "-exclude=" + name).collect(Collectors.joining(" "));
        return state.subject().isStack()
                ? new PreflightFailure(
                        message + "Nothing was changed. With " + flags + ", the other services go back.", applyTarget())
                : new PreflightFailure(message + "Nothing was changed.", applyTarget());
    }

    private List<NextStep> applyTarget() {
        return target.commit()
                .map(commit -> List.of(
                        NextStep.manual("Restore the topology and the sources of commit " + commit.brief()
                                + ", from which release " + target.number() + " was made."),
                        NextStep.skep("apply")))
                .orElse(APPLY_EARLIER);
    }

    /** Returns steps by which all services go back at once. There are none if that has happened already. */
    public ChosenSteps steps() {
        // A service that has gone back by itself needs no new task, but still has the status of a failed update.
        Predicate<Map.Entry<Member, ServiceRollback>> needsUpdate =
                service -> service.getValue().isNeeded()
                        || service.getValue().running().hasFailedUpdate()
                        || isNotRestored(service.getKey());
        boolean lacksHold = state.record().hold().filter(Hold::lifted).isPresent();
        return runsTargetWhole() && !lacksHold && services.entrySet().stream().noneMatch(needsUpdate)
                ? ChosenSteps.ofEach(List.of())
                : steps(needsUpdate, /* lifted= */ false);
    }

    /** Returns the steps that take back what a failed release has left, without a new hold. There are none if it has left nothing. */
    public ChosenSteps stepsAfterFailure() {
        return !state.reached().isEmpty() || services.values().stream().anyMatch(ServiceRollback::isNeeded)
                ? steps(service -> service.getValue().isNeeded(), /* lifted= */ true)
                : ChosenSteps.ofEach(List.of());
    }

    private ChosenSteps steps(Predicate<Map.Entry<Member, ServiceRollback>> needsUpdate, boolean lifted) {
        SortedSet<Address> excluded = state.services().stream()
                .filter(member -> staying.get(member.name()) == Staying.EXCLUDED)
                .map(Member::address)
                .collect(Collectors.toCollection(TreeSet::new));
        ReleaseRecord record = new RollbackRecord(state, target, services, excluded, context::outputs)
                .begun(services.entrySet().stream().filter(needsUpdate).map(Map.Entry::getKey), lifted);
        List<List<Step>> sequences = new ArrayList<>();
        sequences.add(List.of(new BeginRollback(
                state.services().getFirst().address(),
                state.subject().toString(),
                mustKeepLive() ? state.record().live() : 0,
                holds() ? record : record.withHold(Optional.empty()))));
        for (Map.Entry<Member, ServiceRollback> service : services.entrySet()) {
            List<Step> steps =
                    new ArrayList<>(List.of(new MarkRollback(service.getKey().address())));
            if (needsUpdate.test(service)) {
                steps.addAll(update(service.getKey(), service.getValue()));
            }
            if (service.getValue().isNeeded()) {
                ImageNeed need = service.getValue().imageNeed(service.getKey().spec());
                sequences.add(List.of(BringImage.of(service.getKey().address(), need)));
            }
            sequences.add(steps);
        }
        return ChosenSteps.ofEach(sequences);
    }

    private List<Step> update(Member member, ServiceRollback rollback) {
        // The service keeps its present number of replicas.
        Value replicas =
                rollback.running().replicas().<Value>map(Values::number).orElse(Value.NOTHING);
        Entries spec = forWaiting(member.spec()).with("replicas", replicas);
        List<Step> steps = new ArrayList<>();
        if (ServiceSpec.of(spec).schedule().isPresent()) {
            steps.add(new AwaitScheduledRun(member.address(), spec));
        }
        if (portsToFree.containsKey(member.name())) {
            steps.add(new FreePorts(member.address(), String.join(FreePorts.SEPARATOR, portsOf(member))));
        }
        steps.add(new RollBackService(
                member.address(),
                state.subject().toString(),
                target.number(),
                spec,
                rollback.changesImage(),
                rollback.departures().toEntries()));
        return steps;
    }

    private static Entries forWaiting(Entries stored) {
        Entries spec = Entries.NONE;
        for (String attribute : FOR_WAITING) {
            Value value = stored.get(attribute) instanceof Entries block
                    ? Parts.withoutKeys(block, key -> OpaqueValues.containsSecret(block.get(key)))
                    : stored.get(attribute);
            spec = OpaqueValues.containsSecret(value) ? spec : spec.with(attribute, value);
        }
        return spec;
    }
}
