package io.skep.swarm.service.rollout;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.schedule.Cron;
import io.skep.plans.schedule.JobLabels;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.spec.JobRun;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A job with a schedule, at one moment.
 *
 * @param running the scheduled time of the run that is under way
 * @param last the latest run that has ended
 * @param due the first time after the job's latest change; empty if the job is suspended or the swarm does not say when that was
 */
public record ScheduledJob(
        Cron schedule, boolean suspended, Optional<Instant> running, Optional<Result> last, Optional<Instant> due) {

    private static final Pattern RESULT = Pattern.compile("(?s)(\\d{1,12}) (complete|failed) ?(.*)");

    /**
     * How a run ended.
     *
     * @param time its scheduled time
     */
    public record Result(Instant time, boolean succeeded, String error) {

        public String keyword() {
            return succeeded ? "complete" : "failed";
        }

        /** The timers cannot handle escapes in a label. */
        String toLabel() {
            return (time.getEpochSecond() + " " + keyword() + " " + error.replaceAll("[^\\w ():,./-]", "")).strip();
        }
    }

    /** Reads a service's schedule. Empty if it has no valid one. */
    public static Optional<ScheduledJob> read(EngineReader manager, SwarmService service)
            throws RemoteException, InterruptedException {
        return service.labels().has(JobLabels.SCHEDULE)
                ? of(service, JobRun.read(manager, service).tasks())
                : Optional.empty();
    }

    /** Like {@link #read}, given the tasks of the job's present iteration. */
    public static Optional<ScheduledJob> of(SwarmService service, List<SwarmTask> tasks) {
        JsonNode labels = service.labels();
        String text = labels.path(JobLabels.SCHEDULE).asString("");
        String zone = labels.path(JobLabels.TIME_ZONE).asString("");
        if (text.isEmpty()
                || !service.mode().isJob()
                || Cron.problem(text, zone).isPresent()) {
            return Optional.empty();
        }
        Cron cron = Cron.parse(text, zone);
        boolean suspended = labels.path(JobLabels.REPLICAS).asLong(0) == 0;
        Optional<Instant> started = isIdle(service) ? Optional.empty() : Optional.of(startOf(labels));
        // The timers record a result some seconds after the end, or at the next time if they were interrupted.
        Optional<Result> unrecorded = started.flatMap(time -> resultOf(service, tasks, time));
        return Optional.of(new ScheduledJob(
                cron,
                suspended,
                started.filter(_ -> unrecorded.isEmpty()),
                unrecorded.or(() -> recorded(labels)),
                service.updatedAt().filter(_ -> !suspended).map(cron::next)));
    }

    private static Instant startOf(JsonNode labels) {
        return Instant.ofEpochSecond(labels.path(JobLabels.STARTED).asLong(0));
    }

    private static boolean isIdle(SwarmService service) {
        return service.mode().isGlobal()
                ? service.template().constraints().contains(JobLabels.IDLE)
                : service.totalCompletions() == 0;
    }

    private static Optional<Result> recorded(JsonNode labels) {
        return Optional.of(RESULT.matcher(labels.path(JobLabels.RESULT).asString("")))
                .filter(Matcher::matches)
                .map(parts -> new Result(
                        Instant.ofEpochSecond(Long.parseLong(parts.group(1))),
                        parts.group(2).equals("complete"),
                        parts.group(3)));
    }

    private static Optional<Result> resultOf(SwarmService service, List<SwarmTask> tasks, Instant time) {
        boolean global = service.mode().isGlobal();
        if (new JobRun(tasks, global).hasFailed()) {
            String error = tasks.stream()
                    .map(SwarmTask::error)
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("it was stopped");
            return Optional.of(new Result(time, false, error));
        }
        boolean complete = tasks.stream().allMatch(task -> task.isComplete() || task.isUnwanted())
                && tasks.stream().filter(SwarmTask::isComplete).count() >= (global ? 1 : service.totalCompletions());
        return Optional.of(new Result(time, true, "")).filter(_ -> complete);
    }

    /** Returns the time at which a run should have started, if none did. */
    public Optional<Instant> missed(Instant now) {
        return due.filter(
                time -> running.isEmpty() && now.isAfter(time.plus(Cron.GRACE).plusSeconds(60)));
    }

    public Optional<Instant> next(Instant now) {
        return suspended ? Optional.empty() : Optional.of(schedule.next(now));
    }

    /** Records in a spec that is about to be sent how the present run ends, which may have started after this job was read. */
    public void recordEnd(SwarmService current, ObjectNode spec) {
        if (!isIdle(current)) {
            Instant time = startOf(current.labels());
            Result result = last.filter(ended -> ended.time().equals(time))
                    .orElse(new Result(time, false, "an update of the service stopped it"));
            spec.withObjectProperty("Labels").put(JobLabels.RESULT, result.toLabel());
        }
    }
}
