package io.skep.cli.health;

import io.skep.plans.failure.NextStep;
import io.skep.plans.text.Wording;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.SchedulerText;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.health.TaskFailures;
import io.skep.swarm.image.PullFailure;
import io.skep.swarm.service.rollout.ScheduledJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The condition that is reported for a service. If several apply, {@link #of(ServiceStatus)} picks one. */
public enum ServiceCondition {
    STOPPED("stopped", "is stopped for an update"),
    UPDATE_PAUSED("update paused", "has a paused update"),
    DOWN("down", "is down"),
    NO_NODE("no node", "can run on no node"),
    FAILING("failing", "keeps failing"),
    RECENTLY_FAILED("failing", "had a task fail recently"),
    PENDING("pending", "has a task that cannot start"),
    ROLLING_BACK("rolling back", "is rolling back"),
    DEGRADED("degraded", "is degraded"),
    INCOMPLETE("incomplete", "is incomplete"),
    RUN_MISSED("missed a run", "missed a scheduled run"),
    RUN_FAILED("last run failed", "failed its last scheduled run"),
    RUNNING("running", ""),
    SCHEDULED("scheduled", ""),
    UPDATING("updating", ""),
    NO_TASKS("no tasks", ""),
    COMPLETE("complete", ""),
    HEALTHY("healthy", "");

    private static final int MAX_NODES = 5;

    private final String label;
    /** Completes the message "Service NAME ...". Empty if the condition is not a problem. */
    private final String predicate;

    ServiceCondition(String label, String predicate) {
        this.label = label;
        this.predicate = predicate;
    }

    public static ServiceCondition of(ServiceStatus service) {
        boolean job = service.isJob();
        if (service.ranOnce()) {
            return COMPLETE;
        } else if (service.stopped()) {
            return STOPPED;
        } else if (service.updateState().endsWith("paused")) {
            return UPDATE_PAUSED;
        } else if (!job && service.running() == 0 && service.desired() > 0) {
            return DOWN;
        } else if (service.withoutNode()) {
            return NO_NODE;
        } else if (!service.stalledNodes().isEmpty()) {
            return PENDING;
        } else if (service.failures().count() > 0) {
            return service.failures().repeated() ? FAILING : RECENTLY_FAILED;
        } else if (!service.startError().isEmpty()) {
            return PENDING;
        } else if (service.schedule().isPresent()) {
            return of(service.schedule().get());
        } else if (service.updateState().equals("updating")) {
            return UPDATING;
        } else if (service.updateState().equals("rollback_started")) {
            return ROLLING_BACK;
        } else if (!service.hasAllTasks()) {
            return job ? INCOMPLETE : DEGRADED;
        }
        return service.desired() == 0 ? NO_TASKS : job ? COMPLETE : HEALTHY;
    }

    private static ServiceCondition of(ServiceStatus.Schedule schedule) {
        ScheduledJob job = schedule.job();
        if (schedule.missed().isPresent()) {
            return RUN_MISSED;
        } else if (job.last().filter(result -> !result.succeeded()).isPresent()) {
            return RUN_FAILED;
        }
        return job.running().isPresent() ? RUNNING : job.suspended() ? NO_TASKS : SCHEDULED;
    }

    public String label() {
        return label;
    }

    /** Returns the label for people. To a Docker user, "healthy" means that a health check passes, and there may be none. */
    public String word() {
        return this == HEALTHY ? RUNNING.label : label;
    }

    public boolean isProblem() {
        return !predicate.isEmpty();
    }

    private static List<NextStep> stepsAfterFailedPull(ServiceStatus service, PullFailure failure) {
        return List.of(
                failure.nextStep(),
                service.managed()
                        ? NextStep.skep("apply")
                        : NextStep.manual("Run `docker service update --with-registry-auth " + service.name() + "`."));
    }

    private static List<NextStep> stepsForStalledTasks(ServiceStatus service) {
        return List.of(
                NextStep.manual("An engine that could not record a task, as on a full disk, does not try again."
                        + " Make sure that the disk has room."),
                service.managed() && !service.isJob()
                        ? NextStep.skep("restart", "-service=" + service.name())
                        : NextStep.manual("Run `docker service update --force " + service.name() + "` on a manager."));
    }

    /** Returns the warning for a service, with its details and next steps, or empty if its condition is no problem. */
    static Optional<Problem> problemOf(ServiceStatus service, SwarmStatus swarm) {
        ServiceCondition condition = of(service);
        TaskFailures failures = service.failures();
        List<NextStep> steps = new ArrayList<>(List.of(NextStep.skep("ps", service.name(), "-all")));
        String detail = service.running() + "/" + service.desired() + " tasks";
        String predicate = condition.predicate;
        List<String> awaited =
                swarm.nodesAwaitedBy(service).stream().map(NodeStatus::name).toList();
        if (condition == DOWN && !awaited.isEmpty()) {
            predicate += " until " + Wording.list(awaited, MAX_NODES, " or ") + " is back";
            detail += ", and no other node can run it";
        } else if (!service.startError().isEmpty() && !service.startError().equals(failures.lastError())) {
            // Beside a new task that cannot start, a full count would read as the number of those that cannot.
            String reason = SchedulerText.explain(service.startError());
            detail = service.running() < service.desired() ? detail + ", " + reason : reason;
        }
        if (failures.count() > 0) {
            detail += ", " + failures.count() + " failed (" + failures.lastError() + ")";
            steps.add(NextStep.skep("logs", service.name(), "-tail=50"));
        }
        if (failures.count() > 1 && failures.finished()) {
            steps.add(NextStep.manual("Swarm repeats it. If it should run once, give it the mode replicated-job."));
        }
        String timer = "job-" + service.name();
        if (condition == STOPPED) {
            detail = "skep has stopped it so that its data never has two writers, and has not started it again";
            steps = List.of(NextStep.skep("apply"));
        } else if (condition == NO_NODE) {
            detail = "no node that is ready and active meets its constraints and platforms";
            steps = List.of(
                    service.managed()
                            ? NextStep.skep("plan")
                            : NextStep.manual("Compare its constraints with the nodes' hostnames, roles and labels."));
        } else if (!service.stalledNodes().isEmpty() && condition != UPDATE_PAUSED) {
            List<String> nodes = swarm.nodes().stream()
                    .filter(node -> service.stalledNodes().contains(node.id()))
                    .map(NodeStatus::name)
                    .toList();
            detail = service.running() + "/" + service.desired() + " tasks, and a task was never begun on "
                    + Wording.list(nodes, MAX_NODES);
            steps = stepsForStalledTasks(service);
        } else if (condition == RUN_MISSED) {
            detail = "no manager started it at "
                    + service.schedule().flatMap(ServiceStatus.Schedule::missed).orElseThrow();
            steps = List.of(NextStep.manual("Run `journalctl -t skep-" + timer + "` on a manager to see why."));
        } else if (service.pullError().isPresent()) {
            detail = service.running() + "/" + service.desired() + " tasks, "
                    + service.pullError().get().text();
            steps = stepsAfterFailedPull(service, service.pullError().get().failure());
        } else if (condition == RUN_FAILED) {
            ScheduledJob.Result last = service.schedule()
                    .flatMap(schedule -> schedule.job().last())
                    .orElseThrow();
            detail = last.error() + ", at " + last.time();
            steps = List.of(
                    service.mode().startsWith("global")
                            ? NextStep.manual("Run `journalctl -t skep-" + timer + "` on a manager to see its output.")
                            : NextStep.skep("logs", service.name(), "-tail=50"),
                    NextStep.manual("Fix the cause. To run the job before its next time, run `sh /etc/skep/timers/"
                            + timer + " now` as root on a manager."));
        }
        return Optional.of(Problem.warning(
                        "service",
                        Problem.Subject.of(Problem.SubjectKind.SERVICE, service.name()),
                        "Service " + service.name() + " " + predicate,
                        detail,
                        steps))
                .filter(_ -> condition.isProblem());
    }
}
