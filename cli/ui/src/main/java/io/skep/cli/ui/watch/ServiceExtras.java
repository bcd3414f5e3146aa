package io.skep.cli.ui.watch;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.release.ReleaseList;
import io.skep.swarm.service.release.ReleaseState;
import io.skep.swarm.usage.SwarmUsage;
import io.skep.swarm.usage.Usage;
import io.skep.swarm.usage.UsageReader;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What the page reads only for the service whose view is open, because it takes further requests. */
public record ServiceExtras(List<TaskUsage> usage, List<PastRelease> releases) {

    /** A running task. Its usage is empty if it was not measured. */
    public record TaskUsage(String task, String host, Optional<Usage> usage) {}

    /** A release of the service or of its stack, with the service's image. */
    public record PastRelease(String title, String standing, String user, Optional<Instant> time, String image) {
        static PastRelease of(ReleaseList.Entry entry, String service) {
            return new PastRelease(
                    entry.release().title(),
                    entry.standing().name().toLowerCase(Locale.ROOT),
                    entry.release().origin().map(ReleaseOrigin::user).orElse(""),
                    entry.release().origin().map(ReleaseOrigin::time),
                    entry.images().getOrDefault(service, ""));
        }
    }

    static ServiceExtras read(ReadContext context, Pace clock, State state, String service)
            throws RemoteException, InterruptedException {
        EngineReader manager = Managers.require(context)
                .orElseThrow(() -> new RemoteException("the swarm does not exist", /* retryable= */ false))
                .engine();
        SwarmUsage usage = UsageReader.read(context, clock, manager, List.of(service));
        List<ReleaseState> stacks = ReleaseState.allOf(state).stream()
                .filter(stack -> stack.services().stream()
                        .anyMatch(member -> member.name().equals(service)))
                .toList();
        return new ServiceExtras(
                usage.services().stream()
                        .flatMap(measured -> measured.tasks().stream())
                        .map(task ->
                                new TaskUsage(task.info().name(), task.info().hostName(), task.usage()))
                        .toList(),
                ReleaseList.read(context, stacks).stream()
                        .flatMap(list -> list.entries().stream())
                        .map(entry -> PastRelease.of(entry, service))
                        .toList());
    }
}
