package io.skep.drivers.lab;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;

/**
 * Waits for a lab host that has its own kernel to boot. Its disks are created on the first boot, and missing
 * prerequisites only become apparent then. {@code host-image.sh} prints the log lines that this class waits for.
 */
record KernelBoot(DockerCli docker, Site site) {

    static final String RUNS = "skep: the host's own kernel runs";
    static final String REFUSED = "skep: the host's own kernel cannot start: ";

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** Waits until the kernel is running. Fails with the reason from the host's log if it does not boot. */
    void await(LabHost started, HostTag tag) throws RemoteException, InterruptedException {
        site.say("Booting the kernel of host " + tag.name());
        Backoff backoff = RetryPolicy.ofTimeout(LIMIT, PAUSE).start();
        String said = said(started);
        while (!said.contains(RUNS)) {
            LabHost now = LabHost.read(docker.need(LabCommands.facts(started.id())));
            if (said.contains(REFUSED) || !now.running() || !now.started().equals(started.started())) {
                throw new RemoteException(
                        "The kernel of host " + tag.name() + " did not boot: " + reason(said), false);
            }
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                        "The kernel of host " + tag.name() + " did not boot within " + LIMIT.toMinutes() + " minutes. Last output: " + reason(said),
                        true);
            }
            said = said(started);
        }
    }

    private String said(LabHost host) throws RemoteException, InterruptedException {
        CommandResult output = docker.run(LabCommands.linesSince(host.started(), host.id()));
        return output.out() + output.err();
    }

    private static String reason(String said) {
        int at = said.lastIndexOf(REFUSED);
        return DockerCli.reason(
                at < 0
                        ? new CommandResult(1, said, "")
                        : new CommandResult(
                                1,
                                said.substring(at + REFUSED.length())
                                        .lines()
                                        .findFirst()
                                        .orElse(""),
                                ""));
    }
}
