package io.skep.drivers.lab;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import java.time.Duration;

/**
 * Waits for a lab host that has its own kernel to boot. The host creates its disks on the first boot, so a missing
 * prerequisite shows up only then, in its log. {@code host-image.sh} prints the log lines that this class waits for.
 */
record KernelBoot(DockerCli docker, Site site) {

    static final String BOOTED_LINE = "skep: the host's own kernel runs";
    static final String FAILED_PREFIX = "skep: the host's own kernel cannot start: ";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Waits until the kernel is running. Fails with the reason from the host's log if it does not boot. */
    void await(LabHost host, HostTag tag) throws RemoteException, InterruptedException {
        site.progress("Booting the kernel of host " + tag.name());
        Backoff backoff =
                RetryPolicy.ofTimeout(TimeLimits.scale(TIMEOUT), POLL_INTERVAL).start();
        String log = readLog(host);
        while (!log.contains(BOOTED_LINE)) {
            LabHost current = LabHost.parse(docker.runChecked(LabCommands.inspect(host.id())));
            if (log.contains(FAILED_PREFIX)
                    || !current.isRunning()
                    || !current.startedAt().equals(host.startedAt())) {
                throw new RemoteException(
                        "The kernel of host " + tag.name() + " did not boot: " + failureReason(log), false);
            }
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                        "The kernel of host " + tag.name() + " did not boot " + TimeLimits.within(TIMEOUT)
                                + ". Last output: " + failureReason(log),
                        true);
            }
            log = readLog(host);
        }
    }

    private String readLog(LabHost host) throws RemoteException, InterruptedException {
        CommandResult output = docker.run(LabCommands.logsSince(host.startedAt(), host.id()));
        return output.stdout() + output.stderr();
    }

    private static String failureReason(String log) {
        int index = log.lastIndexOf(FAILED_PREFIX);
        return DockerCli.failureReason(
                index < 0
                        ? new CommandResult(1, log, "")
                        : new CommandResult(
                                1,
                                log.substring(index + FAILED_PREFIX.length())
                                        .lines()
                                        .findFirst()
                                        .orElse(""),
                                ""));
    }
}
