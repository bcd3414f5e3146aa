package io.skep.plans.core.apply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Happening;
import io.skep.plans.core.state.RunFinding.Thing;
import io.skep.plans.core.state.RunFinding.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a {@link ReadBack} on other threads and with a time limit. Its findings are only a report, so a failure or a
 * hanging host must neither fail the apply nor keep it from ending.
 */
final class BoundedReadBack implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration LIMIT_AFTER_SECOND_STOP = Duration.ofSeconds(2);

    private final ReadBack readBack;
    private final StopSignal stopSignal;
    private final FutureTask<ReadBack.Baseline> baseline;

    /** Starts to read the baseline. */
    BoundedReadBack(ReadBack readBack, Plan plan, ReadContext context, StopSignal stopSignal) {
        this.readBack = readBack;
        this.stopSignal = stopSignal;
        this.baseline = start(() -> readBack.readBaseline(plan, context));
    }

    /** Waits until the baseline is read, or has been given up. */
    void awaitBaseline() {
        try {
            await(baseline);
        } catch (NotRead _) {
            // The task keeps its failure, which findings() reports.
        }
    }

    /** Returns the findings, the most pressing first. */
    List<RunFinding> findings(ReadBack.Reach reach, Redactor redactor) {
        List<RunFinding> findings = new ArrayList<>();
        try {
            ReadBack.Baseline before = await(baseline);
            findings.addAll(await(start(() -> before.compare(reach))));
        } catch (NotRead e) {
            findings.addAll(readBack.presume(reach));
            findings.add(new RunFinding(
                    Verdict.UNREAD,
                    Thing.RESOURCE,
                    "",
                    Happening.UNKNOWN,
                    List.of(),
                    "hosts and swarm: " + e.getMessage()));
        }
        return findings.stream()
                .sorted(Comparator.comparing(RunFinding::verdict).thenComparing(RunFinding::kind))
                .map(finding -> finding.withMessage(redactor.redactOwn(finding.message())))
                .toList();
    }

    private static <T> FutureTask<T> start(Callable<T> read) {
        FutureTask<T> task = new FutureTask<>(read);
        Thread.startVirtualThread(task);
        return task;
    }

    /** Waits for a read. Gives it up at the time limit, or if the user asks skep to stop meanwhile. */
    private <T> T await(FutureTask<T> task) throws NotRead {
        stopSignal.onRequest(() -> task.cancel(true));
        Duration limit = stopSignal.requestCount() > 1 ? LIMIT_AFTER_SECOND_STOP : LIMIT;
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new NotRead(FailureMessage.of(Objects.requireNonNullElse(e.getCause(), e)), e);
        } catch (TimeoutException | CancellationException e) {
            throw new NotRead("skep did not wait for their answers", e);
        } catch (InterruptedException e) {
            // An interrupt counts as two stop requests, as in PlanExecutor. The thread's flag stays cleared,
            // because it would close the journal's file channel.
            stopSignal.request();
            stopSignal.request();
            throw new NotRead("skep did not wait for their answers", e);
        } finally {
            task.cancel(true);
        }
    }

    @Override
    public void close() {
        baseline.cancel(true);
    }

    private static final class NotRead extends Exception {
        private static final long serialVersionUID = 1L;

        NotRead(String reason, Exception cause) {
            super(reason, cause);
        }
    }
}
