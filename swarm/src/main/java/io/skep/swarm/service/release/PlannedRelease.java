package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The part that the update of a service has in a release. Each update of a stack first makes sure that the swarm keeps the
 * release that is running, so none has to wait for another.
 *
 * @param subject the {@link ReleaseSubject}, as text
 * @param services the names of the services to keep; none if the running release is not whole, and an earlier one stays kept
 * @param carried those of them that a rolled-back release had changed. They are kept as the release before that had them, even
 *     if the rollback was cut short.
 * @param keptAs the name of the config that keeps them
 * @param outputs the service's new {@link ReleaseMark}
 */
public record PlannedRelease(
        String subject, List<String> services, List<String> carried, String keptAs, Entries outputs) {
    private static final SpecReader<PlannedRelease> READER = SpecReader.of(PlannedRelease.class);

    /** With the prefix, the number and the digest, a config's name has at most the 64 characters that Swarm allows. */
    private static final int MAX_NAME_LENGTH = 30;

    private record Changed(Map<ReleaseSubject, List<Address>> bySubject) {}

    /** Returns what a step stores of its release, which is nothing for an update that is none, such as scaling. */
    public static Entries plan(Change.Update update, PlanContext context) {
        ReleaseSubject subject = ReleaseSubject.of(update.address(), update.after());
        List<Address> changed = changedServices(context).getOrDefault(subject, List.of());
        if (!changed.contains(update.address())) {
            return Entries.NONE;
        }
        ReleaseState state = ReleaseState.of(context, subject);
        ReleaseMark mark = state.nextAttempt(changed);
        List<String> services = state.services().stream()
                .filter(service -> mark.beginsRelease() && !service.isMigration())
                .filter(service -> !(context.change(service.address()) instanceof Change.Replace))
                .map(ReleaseState.Member::name)
                .toList();
        return Entries.NONE
                .with("subject", Values.text(subject.toString()))
                .with("services", Values.texts(services))
                .with(
                        "carried",
                        Values.texts(state.changedByRolledBackRelease().stream()
                                .map(ReleaseState.Member::name)
                                .toList()))
                .with("kept_as", Values.text(configName(state, mark)))
                .with("outputs", mark.toOutputs());
    }

    /** Returns the services whose tasks a plan changes, by what they are released with. */
    private static Map<ReleaseSubject, List<Address>> changedServices(PlanContext context) {
        return context.once(Changed.class, () -> {
                    Map<ReleaseSubject, List<Address>> bySubject = new HashMap<>();
                    for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
                        ReleaseSubject subject =
                                ReleaseSubject.of(service, context.spec(service).orElse(Entries.NONE));
                        boolean isReleased = switch (context.change(service)) {
                            case Change.Update update ->
                                changesTasks(update.differences())
                                        || !ReleaseState.of(context, subject).isWhole();
                            case Change.Create _ -> !context.isStored(service);
                            case Change.NoOp _, Change.Replace _, Change.Delete _, Change.Forget _ -> false;
                        };
                        if (isReleased && !staysRolledBack(context, subject)) {
                            bySubject
                                    .computeIfAbsent(subject, _ -> new ArrayList<>())
                                    .add(service);
                        }
                    }
                    return new Changed(bySubject);
                })
                .bySubject();
    }

    /** While a hold lasts, the change of another service of the stack is no release. Its mark would end the hold. */
    private static boolean staysRolledBack(PlanContext context, ReleaseSubject subject) {
        ReleaseState state = ReleaseState.of(context, subject);
        return state.isHeld() && state.services().stream().anyMatch(service -> context.isHeld(service.address()));
    }

    /**
     * A rollback leaves a service's placement and restart policy as they are, so their changes are no release. {@code adapt} chooses
     * that policy by the number of replicas.
     */
    static boolean changesTasks(List<Difference> differences) {
        return differences.stream()
                .map(difference -> difference.path().split("[.\\[]", 2)[0])
                .anyMatch(attribute -> !ServiceSchema.leavesTasksAlone(attribute)
                        && !ServiceSchema.isPlacement(attribute)
                        && !attribute.equals("restart"));
    }

    /** The numbers start again if the services that had them are removed. The digest keeps the name from repeating then. */
    private static String configName(ReleaseState state, ReleaseMark mark) {
        String name = state.subject().name();
        String marks = state.services().stream()
                .map(service -> service.name() + " " + service.mark().number())
                .collect(Collectors.joining(" "));
        return "skep-release-" + name.substring(0, Math.min(MAX_NAME_LENGTH, name.length())) + "-" + mark.number() + "-"
                + Sha256.hex(state.subject() + " " + marks).substring(0, 6);
    }

    public static PlannedRelease of(Entries stored) {
        return READER.read(stored);
    }

    /** Returns whether the step keeps the running release, and gives up the one that was kept before. */
    public boolean keepsRunningRelease() {
        return !services.isEmpty();
    }

    /** Keeps the running release, unless the update of another service has. Must precede the update. */
    public void keepRunningRelease(EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        if (!keepsRunningRelease()) {
            return;
        }
        Map<String, SwarmService> earlier = carriedServices(manager, context);
        List<SwarmService> running = new ArrayList<>();
        for (String name : services) {
            SwarmService.named(manager, name)
                    .filter(service -> !OneShot.hasCompleted(service))
                    .map(service -> earlier.getOrDefault(name, service))
                    .ifPresent(running::add);
        }
        try {
            manager.post(
                    ContentKind.CONFIG.createPath(),
                    KeptRelease.toRequest(keptAs, subject, running, context.ownership()));
        } catch (EngineError error) {
            if (error.status() == 400) {
                // The specs of a very large stack do not fit into a config. That must not stop its release.
                context.warnNow(
                        ProgressWarnings.CHECK_SKIPPED,
                        "the running release of " + subject + " is not kept for a rollback: " + error.engineMessage());
            } else if (error.status() != 409) {
                // A conflict means that another step has come first. What this one has read may be partly new already.
                throw error;
            }
        }
    }

    private Map<String, SwarmService> carriedServices(EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        Map<String, SwarmService> earlier = new HashMap<>();
        for (KeptRelease kept :
                carried.isEmpty() ? List.<KeptRelease>of() : KeptRelease.list(manager, context.ownership())) {
            if (kept.subject().equals(subject)) {
                kept.services().forEach(service -> earlier.put(service.name(), service));
            }
        }
        earlier.keySet().retainAll(carried);
        return earlier;
    }
}
