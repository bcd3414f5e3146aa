package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ServiceMode;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.PullFailure;
import io.skep.swarm.manager.NodeOutputs;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A task that its node rejected because it could not pull the image, and that no running task has replaced. */
public record FailedPull(SwarmTask task) {
    /** Before Engine 29.7, this is the task's error whatever the registry has answered. */
    private static final String NO_IMAGE = "No such image";

    private static final Pattern TASK_ERROR = Pattern.compile(
            NO_IMAGE
                    + "|failed to resolve reference|pull access denied|unauthorized|denied: |no basic auth|toomanyrequests|/v2/|no matching manifest");

    private static final Pattern LOGGED_ERROR = Pattern.compile("\\berror(?:=|\":)\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** Prints the failed pulls at the end of the engine's log, which is a file where there is no systemd. */
    public static final Command READ_LOG = Command.readOnly(
            "sh",
            "-c",
            "{ journalctl -u docker -n 5000 --no-pager -o cat || tail -n 5000 /var/log/docker.log; }"
                    + " | grep -F 'pulling image failed'");

    /**
     * Returns whether a service's image has a digest, or names a registry or an account. Credentials make no difference
     * to other images, so the tasks of their services need not be read.
     */
    public static boolean isPossible(SwarmService service) {
        ImageName image = new ImageName(service.image());
        return !image.isBuilt() && (image.hasDigest() || image.repository().contains("/"));
    }

    public static Optional<FailedPull> read(EngineReader manager, SwarmService service)
            throws RemoteException, InterruptedException {
        return isPossible(service) ? find(service, SwarmTask.ofService(manager, service.id())) : Optional.empty();
    }

    /** Finds a failed pull of the service's current image among tasks that include its history. */
    public static Optional<FailedPull> find(SwarmService service, List<SwarmTask> history) {
        List<SwarmTask> tasks = history.stream()
                .filter(task -> task.serviceId().equals(service.id()))
                .filter(task -> task.jobIteration().orElse(0L) == service.jobIteration())
                .filter(task -> task.template().image().equals(service.image()))
                .sorted(Comparator.comparing(task -> task.createdAt().orElse(Instant.EPOCH)))
                .toList();
        long running = tasks.stream().filter(SwarmTask::runsAsDesired).count();
        if (!isPossible(service) || running >= service.replicas().orElse(Long.MAX_VALUE)) {
            return Optional.empty();
        }
        boolean isReplicatedJob = service.mode() == ServiceMode.REPLICATED_JOB;
        Map<String, List<SwarmTask>> slots = tasks.stream()
                .collect(Collectors.groupingBy(task -> task.slot(isReplicatedJob), TreeMap::new, Collectors.toList()));
        return slots.values().stream()
                .filter(slot -> !isAbandoned(slot))
                .flatMap(slot -> lastOutcome(slot).stream())
                .flatMap(task -> of(task).stream())
                .findFirst();
    }

    /** Returns the failed pull for which a task was rejected, if it was. No registry has an image that skep builds. */
    static Optional<FailedPull> of(SwarmTask task) {
        boolean failed = task.state().equals("rejected")
                && TASK_ERROR.matcher(task.error()).find()
                && !new ImageName(task.template().image()).isBuilt();
        return failed ? Optional.of(new FailedPull(task)) : Optional.empty();
    }

    /** A global service keeps its history on a node where it no longer runs. */
    private static boolean isAbandoned(List<SwarmTask> slot) {
        return slot.stream().allMatch(task -> task.isGlobal() && task.isUnwanted());
    }

    /** Passes over an attempt that is under way, because the swarm starts one every few seconds. */
    private static Optional<SwarmTask> lastOutcome(List<SwarmTask> slot) {
        return slot.reversed().stream()
                .filter(task -> task.hasEnded() || task.isRunning())
                .findFirst();
    }

    /** Which node cannot pull the image, as a clause, and why. */
    public record Explanation(String text, PullFailure failure) {}

    /**
     * Finds the registry's answer. skep cannot ask the registry again, because the swarm does not reveal the credentials
     * that it has used.
     */
    public Explanation explain(ReadContext context) throws InterruptedException {
        Optional<Address> node = NodeOutputs.nodeWithId(context, task.nodeId());
        String subject = node.map(Address::label).orElse("node " + task.nodeId()) + " cannot pull the image";
        if (node.isEmpty() || !task.error().contains(NO_IMAGE)) {
            return explanation(subject + ": " + task.error(), task.error());
        }
        try {
            String log =
                    context.connectReadOnly(node.get().host()).query(READ_LOG).stdout();
            return answerIn(log)
                    .map(answer -> explanation(subject + ": " + answer, answer))
                    .orElseGet(() -> explanation(subject + ", and its engine's log does not say why", NO_IMAGE));
        } catch (RemoteException e) {
            return explanation(subject + ", and its engine's log cannot be read: " + FailureMessage.of(e), NO_IMAGE);
        }
    }

    private Explanation explanation(String text, String answer) {
        return new Explanation(
                text, PullFailure.of(new ImageName(task.template().image()), answer));
    }

    private Optional<String> answerIn(String log) {
        return log.lines().toList().reversed().stream()
                .filter(line -> line.contains(task.serviceId()))
                .flatMap(line -> LOGGED_ERROR.matcher(line).results())
                .map(match -> match.group(1).replace("\\\"", "\"").replace("\\n", " "))
                .findFirst();
    }
}
