package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.release.ReleaseJournal;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.release.Transition;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.JobLabels;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.secret.ContentKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.node.ObjectNode;

/**
 * Has the swarm keep the live release of a stack before an apply changes the first of its services. The step that comes first does
 * so, and the others wait for it. Thread-safe.
 *
 * @param releases the release that each service is part of
 */
public record ReleaseKeeper(Map<Address, Leaving> releases) {

    /** With the prefix, the number and the digest, a config's name has at most the 64 characters that Swarm allows. */
    private static final int MAX_NAME_LENGTH = 30;

    /** A stack that leaves its live release in this run. */
    static final class Leaving {
        private final ReleaseSubject subject;
        private final ReleaseRecord record;
        private final ReentrantLock lock = new ReentrantLock();
        private final AtomicBoolean isCleanedUp = new AtomicBoolean();
        private boolean isKept;

        private Leaving(ReleaseSubject subject, ReleaseRecord record) {
            this.subject = subject;
            this.record = record;
        }
    }

    /** Returns the keeper of the run that a step belongs to. */
    public static ReleaseKeeper of(ApplyContext context) {
        ReleaseJournal journal = ReleaseJournal.of(context);
        return journal.shared().computeIfAbsent(ReleaseKeeper.class, () -> {
            Map<Address, Leaving> releases = new HashMap<>();
            journal.records().forEach((subject, record) -> {
                Leaving leaving = new Leaving(ReleaseSubject.parse(subject), record);
                record.unfinished(Transition.Purpose.RELEASE)
                        .filter(_ -> record.live() > 0)
                        .ifPresent(release ->
                                release.awaited().keySet().forEach(service -> releases.put(service, leaving)));
            });
            return new ReleaseKeeper(releases);
        });
    }

    /** Returns once the live release is kept, or at once if the change of this service is no part of a release. */
    public void keepBeforeChanging(Address service, EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        keepBeforeChanging(service, manager, manager, context);
    }

    /** Does the same with the services as {@code seen} has them. */
    public void keepBeforeChanging(Address service, EngineApi manager, EngineReader seen, ApplyContext context)
            throws RemoteException, InterruptedException {
        Leaving leaving = releases.get(service);
        if (leaving == null) {
            return;
        }
        leaving.lock.lockInterruptibly();
        try {
            if (!leaving.isKept && isStillToKeep(leaving, manager, context)) {
                keep(leaving.subject, leaving.record.live(), manager, seen, context);
            }
            leaving.isKept = true;
        } finally {
            leaving.lock.unlock();
        }
    }

    /** An earlier apply that has ended before it kept the release has changed no service either. */
    private static boolean isStillToKeep(Leaving leaving, EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        Transition release = leaving.record.unfinished().orElseThrow();
        return release.leavesWhole()
                || (release.reached().isEmpty()
                        && KeptRelease.find(
                                        KeptRelease.list(manager, context.ownership()),
                                        leaving.subject.toString(),
                                        leaving.record.live())
                                .isEmpty());
    }

    /** Returns true for one service of each release, whose step then removes the releases that are too old. */
    public boolean claimsCleanup(Address service) {
        Leaving leaving = releases.get(service);
        return leaving != null && !leaving.isCleanedUp.getAndSet(true);
    }

    /** Keeps what a stack runs now as the release with this number. */
    static void keep(ReleaseSubject subject, long number, EngineApi manager, EngineReader seen, ApplyContext context)
            throws RemoteException, InterruptedException {
        Set<String> managed =
                ObjectNames.dockerNames(context.outputs(Kinds.SERVICE).keySet());
        List<SwarmService> services = new ArrayList<>();
        for (SwarmService service : running(subject, seen)) {
            if (managed.contains(service.name()) && !runsOnce(manager, service)) {
                services.add(service);
            }
        }
        String name = "skep-release-"
                + subject.name()
                        .substring(0, Math.min(MAX_NAME_LENGTH, subject.name().length()))
                + "-" + number + "-"
                + Sha256.hex(subject + " " + context.stepId() + " " + context.now())
                        .substring(0, 6);
        for (ObjectNode part :
                KeptRelease.toRequests(name, subject.toString(), number, services, context.ownership())) {
            try {
                manager.post(ContentKind.CONFIG.createPath(), part);
            } catch (EngineError error) {
                // A conflict means that an earlier attempt of this step has got through.
                if (error.status() != 409) {
                    throw error;
                }
            }
        }
    }

    private static List<SwarmService> running(ReleaseSubject subject, EngineReader manager)
            throws RemoteException, InterruptedException {
        return subject.isStack()
                ? SwarmService.ofStack(manager, subject.name())
                : SwarmService.named(manager, subject.name()).stream().toList();
    }

    private static boolean runsOnce(EngineReader manager, SwarmService service)
            throws RemoteException, InterruptedException {
        return (service.mode().isJob() && !service.labels().has(JobLabels.SCHEDULE))
                || OneShot.hasEnded(manager, service);
    }
}
