package io.skep.drivers.lab;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;

/**
 * Waits until a host's own kernel runs: its disks are made at the first start, and what is missing shows only then. The
 * lines that are waited for are those of {@code host-image.sh}.
 */
record KernelBoot(DockerCli docker, Site site) {

    static final String RUNS = "skep: the host's own kernel runs";
    static final String REFUSED = "skep: the host's own kernel cannot start: ";

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** Fails with the reason where the kernel does not come up. */
    void await(LabHost started, HostTag tag) throws RemoteException, InterruptedException {
        site.say("Starting the own kernel of host " + tag.name());
        Backoff backoff = RetryPolicy.ofTimeout(LIMIT, PAUSE).start();
        String said = said(started);
        while (!said.contains(RUNS)) {
            LabHost now = LabHost.read(docker.need(LabCommands.facts(started.id())));
            if (said.contains(REFUSED) || !now.running() || !now.started().equals(started.started())) {
                throw new RemoteException(
                        "The own kernel of host " + tag.name() + " did not start: " + reason(said), false);
            }
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                        "The own kernel of host " + tag.name() + " did not run " + LIMIT.toMinutes()
                                + " minutes after its start; its last lines: " + reason(said),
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
