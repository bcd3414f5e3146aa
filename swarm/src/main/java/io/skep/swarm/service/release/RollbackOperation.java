package io.skep.swarm.service.release;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Wording;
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
import io.skep.swarm.service.database.DatabaseRollback;
import io.skep.swarm.service.release.ReleaseState.Member;
import io.skep.swarm.service.rollout.AwaitScheduledRun;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds what {@code skep rollback} takes back, and chooses its steps.
 *
 * @param services the services that go back, or that Swarm has rolled back already
 * @param staying the services that stay as they are although they have the later release, each with the reason
 * @param databases why each of those that are databases stays, by its name
 */
public record RollbackOperation(
        ReleaseState state,
        String keptId,
        Map<Member, ServiceRollback> services,
        SortedMap<String, Staying> staying,
        SortedMap<String, DatabaseRollback> databases) {

    /** The attributes that tell how to wait for a service. The others may be sensitive, and a fresh clone may lack their values. */
    private static final List<String> FOR_WAITING =
            List.of("mode", "wait", "update", "health", "restart", "schedule", "endpoint_mode");

    /** The steps end with the apply. A rollback after it would bring back the release that it has replaced. */
    private static final List<NextStep> APPLY_EARLIER =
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

    /** Returns the stack or the service that the user names, by its name in the swarm or its address. */
    public static ReleaseState find(State state, String name) {
        List<ReleaseState> all = ReleaseState.allOf(state);
        for (ReleaseState release : all) {
            ReleaseSubject subject = release.subject();
            if (name.equals(subject.name())
                    || name.equals((subject.isStack() ? "stack." : "service.") + subject.name())) {
                return release;
            }
        }
        for (ReleaseState release : all) {
            if (release.services().stream()
                    .anyMatch(service -> isNamed(release, service.name(), name)
                            || service.address().toString().equals(name))) {
                if (!release.subject().isStack()) {
                    return release;
                }
                throw new UserError(
                        name + " is part of " + release.subject()
                                + ", which is rolled back as a whole. -exclude leaves a service as it is.",
                        release.subject().rollback());
            }
        }
        List<String> names =
                all.stream().map(release -> release.subject().name()).toList();
        throw new UserError("The state has no stack or service named " + name + "."
                + (names.isEmpty() ? "" : " It has " + Wording.list(names, 10) + "."));
    }

    /** A service is known by its name in the swarm, by its address, and by its name in the Compose file. */
    private static boolean isNamed(ReleaseState release, String service, String name) {
        return List.of(
                        name,
                        name.replaceFirst("^service\\.", ""),
                        release.subject().name() + "_" + name)
                .contains(service);
    }

    /** Reads the kept release. Refuses if there is none, or if it cannot be restored. */
    public static RollbackOperation of(ReadContext context, ReleaseState state, List<String> excludes)
            throws RemoteException, InterruptedException {
        EngineReader manager = Managers.require(context)
                .orElseThrow(() -> new UserError("There is nothing to roll back, because the swarm does not exist."))
                .engine();
        KeptRelease release = KeptRelease.list(manager, context.ownership()).stream()
                .filter(found -> found.subject().equals(state.subject().toString()))
                .reduce((_, newer) -> newer)
                .orElseThrow(() -> new PreflightFailure(
                        "The swarm keeps no earlier release of " + state.subject() + ". Nothing was changed.",
                        APPLY_EARLIER));
        Map<String, SwarmService> kept = new TreeMap<>();
        release.services().forEach(service -> kept.put(service.name(), service));
        Set<String> excluded = resolve(state, kept.keySet(), excludes);

        Map<Member, ServiceRollback> services = new LinkedHashMap<>();
        SortedMap<String, Staying> staying = new TreeMap<>();
        SortedMap<String, String> obstacles = new TreeMap<>();
        SortedMap<String, DatabaseRollback> databases = new TreeMap<>();
        Map<ServiceRollback, List<String>> keptSettings = new LinkedHashMap<>();
        RollbackObstacles check = new RollbackObstacles(context, manager);
        for (Member member : state.services()) {
            SwarmService earlier = kept.remove(member.name());
            Optional<SwarmService> running = SwarmService.named(manager, member.name());
            if (excluded.contains(member.name())) {
                staying.put(member.name(), Staying.EXCLUDED);
            } else if (earlier == null) {
                boolean runsOnce = member.isMigration()
                        || running.filter(OneShot::hasCompleted).isPresent();
                staying.put(member.name(), runsOnce ? Staying.MIGRATION : Staying.NEW);
            } else if (running.isEmpty()) {
                obstacles.put(member.name(), "it no longer exists");
            } else {
                ServiceRollback rollback = new ServiceRollback(running.get(), earlier);
                Optional<DatabaseRollback> database = DatabaseRollback.find(
                        context, manager, running.get(), earlier, rollback.variablesWithTheirSecrets());
                if (database.isPresent()) {
                    staying.put(member.name(), Staying.DATABASE);
                    databases.put(member.name(), database.get());
                    keptSettings.put(rollback, database.get().variables());
                } else if (rollback.isNeeded()
                        || member.isPending()
                        || member.mark().rolledBack()) {
                    services.put(member, rollback);
                    check.find(rollback).ifPresent(reason -> obstacles.put(member.name(), reason));
                }
            }
        }
        kept.keySet().stream()
                .filter(name -> !excluded.contains(name))
                .forEach(name -> obstacles.put(name, "it has been removed"));
        if (!obstacles.isEmpty()) {
            throw refusal(state, obstacles);
        }
        keptSettings.forEach((database, settings) -> services.replaceAll((_, client) -> new ServiceRollback(
                client.running(), client.kept(), client.retained().plus(client, database, settings))));
        return new RollbackOperation(state, release.id(), services, staying, databases);
    }

    private static Set<String> resolve(ReleaseState state, Set<String> keptNames, List<String> excludes) {
        SortedSet<String> names = new TreeSet<>(keptNames);
        state.services().forEach(service -> names.add(service.name()));
        return excludes.stream()
                .map(exclude -> names.stream()
                        .filter(name -> isNamed(state, name, exclude))
                        .findFirst()
                        .orElseThrow(() -> new UserError("-exclude names " + exclude + ", but " + state.subject()
                                + " has only " + String.join(", ", names) + ".")))
                .collect(Collectors.toSet());
    }

    private static PreflightFailure refusal(ReleaseState state, SortedMap<String, String> obstacles) {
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
                        message + "Nothing was changed. With " + flags + ", the other services go back.", APPLY_EARLIER)
                : new PreflightFailure(message + "Nothing was changed.", APPLY_EARLIER);
    }

    /** Returns one sequence for each service, so that they all go back at once. There is none if that has happened already. */
    public ChosenSteps steps() {
        List<String> restoring = services.entrySet().stream()
                .filter(service -> needsUpdate(service.getValue()))
                .map(service -> service.getKey().address().toString())
                .toList();
        ReleaseMark mark = state.rollbackMark().withRestoring(restoring);
        List<List<Step>> sequences = new ArrayList<>();
        services.forEach((member, rollback) -> {
            List<Step> steps = new ArrayList<>();
            if (needsUpdate(rollback) || !member.mark().endsRollback(mark.number(), member.address())) {
                steps.add(new MarkRollback(member.address(), mark.toOutputs()));
            }
            if (needsUpdate(rollback)) {
                steps.addAll(update(member, rollback));
            }
            sequences.add(steps);
        });
        return ChosenSteps.ofEach(sequences);
    }

    /** A service that Swarm has rolled back needs no new task, but still has the status of a failed update. */
    private static boolean needsUpdate(ServiceRollback rollback) {
        return rollback.isNeeded() || rollback.running().hasFailedUpdate();
    }

    private List<Step> update(Member member, ServiceRollback rollback) {
        // The service keeps its present number of replicas.
        Value replicas =
                rollback.running().replicas().<Value>map(Values::number).orElse(Value.NOTHING);
        Entries spec = forWaiting(member.spec()).with("replicas", replicas);
        Step restore = new RollBackService(
                member.address(),
                keptId,
                spec,
                rollback.changesImage(),
                rollback.retained().toEntries());
        return ServiceSpec.of(spec).schedule().isPresent()
                ? List.of(new AwaitScheduledRun(member.address(), spec), restore)
                : List.of(restore);
    }

    /** Returns the steps after which the next apply releases the topology's version again. */
    public static ChosenSteps liftHold(ReleaseState state) {
        return ChosenSteps.inOrder(state.services().stream()
                .filter(member -> state.isHeld() && member.mark().isHold())
                .map(member -> new MarkRollback(
                        member.address(), member.mark().withLifted().toOutputs()))
                .toList());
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
