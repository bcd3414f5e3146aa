package io.skep.swarm.logs;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a service's tasks print, through a manager. While it is followed, a connection that is lost is told of, and it goes on through
 * whichever manager answers: from a little before the last line on, without those that were told already. Used once.
 */
public final class ServiceLogs {

    private static final Duration FOREVER = Duration.ofDays(3650);
    private static final Duration BETWEEN = Duration.ofSeconds(3);
    private static final Duration OVERLAP = Duration.ofSeconds(10);
    private static final int TRIES = 20;

    private final ReadContext window;
    private final Pace pace;
    private final Asked asked;
    private final Listener listener;
    private final Map<String, Instant> told = new HashMap<>();
    private Optional<Instant> newest = Optional.empty();
    private int vain;

    /**
     * What is to be read.
     *
     * @param tail how many of the last lines of each task, or {@code all}
     * @param since the moment to begin at; empty for the beginning
     */
    public record Asked(String service, boolean follow, String tail, Optional<Instant> since) {}

    /** Who is told of it. */
    public interface Listener {

        /** A line of a task; {@code name} is {@code web.2@delta}, {@code at} when it was printed. */
        void line(String name, Instant at, boolean err, String text);

        /** Something about the logs themselves: what the engine says, or that a connection was lost. */
        void remark(String text);
    }

    public ServiceLogs(ReadContext window, Pace pace, Asked asked, Listener listener) {
        this.window = window;
        this.pace = pace;
        this.asked = asked;
        this.listener = listener;
    }

    /** Reads to the end; while it is followed there is none before the service is removed. */
    public void tell() throws RemoteException, InterruptedException {
        boolean first = true;
        while (true) {
            Map<String, Instant> before = Map.copyOf(told);
            try {
                EngineReader manager = manager();
                Optional<ObjectNode> service = manager.find(ApiPath.to("/services", asked.service()));
                if (service.isEmpty()) {
                    ended(first);
                    return;
                }
                hear(manager, service.get(), before);
                if (!asked.follow()) {
                    return;
                }
                again("the engine of " + manager.host() + " ended the stream");
            } catch (RemoteException lost) {
                if (!asked.follow() || !lost.retryable() || (first && told.isEmpty() && vain == 0)) {
                    throw told.isEmpty()
                            ? lost
                            : new RemoteException(
                                    "The connection was lost in the middle of the logs: " + ErrorText.of(lost)
                                            + ". What is above is not all",
                                    true,
                                    lost);
                }
                again(ErrorText.of(lost));
            }
            first = false;
            pace.pause(BETWEEN);
        }
    }

    private EngineReader manager() throws RemoteException, InterruptedException {
        return switch (Managers.find(window)) {
            case Managers.Found.Gone() -> throw new UserError("There is no swarm, and so no logs of services.");
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> reached.engine();
        };
    }

    private void ended(boolean first) {
        if (first) {
            throw new UserError("There is no service " + asked.service() + ". To see which there are, type: skep ps");
        }
        listener.remark("service " + asked.service() + " was removed");
    }

    private void again(String why) throws RemoteException {
        if (++vain > TRIES) {
            throw new RemoteException(
                    "The logs of " + asked.service() + " were lost, and not found again in " + TRIES + " tries: " + why,
                    true);
        }
        listener.remark("the logs broke off: " + why + ". Going on through whichever manager answers");
    }

    private void hear(EngineReader manager, ObjectNode service, Map<String, Instant> before)
            throws RemoteException, InterruptedException {
        boolean terminal = service.path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("TTY")
                .asBoolean(false);
        TaskNames names = new TaskNames(window, manager);
        LogParser reading = new LogParser(terminal, line -> tell(line, names, before));
        ApiPath route = ApiPath.to("/services", service.path("ID").asString(""), "logs")
                .with("stdout", "1")
                .with("stderr", "1")
                .with("details", "1")
                .with("timestamps", "1")
                .with("follow", asked.follow() ? "1" : "0")
                .with("tail", newest.isPresent() ? "all" : asked.tail());
        Optional<Instant> since = newest.map(last -> last.minus(OVERLAP)).or(asked::since);
        boolean whole = false;
        try {
            manager.hear(
                    since.map(start ->
                                    route.with("since", "%d.%09d".formatted(start.getEpochSecond(), start.getNano())))
                            .orElse(route),
                    terminal,
                    FOREVER,
                    reading);
            whole = true;
        } finally {
            // What is followed comes again, and whole, when it goes on.
            if (whole || !asked.follow()) {
                reading.end();
            }
        }
    }

    private void tell(LogLine line, TaskNames names, Map<String, Instant> before) {
        if (line.at().isEmpty()) {
            listener.remark(MissingLines.explained(line.text(), window));
            return;
        }
        Instant at = line.at().get();
        String place = line.task() + line.channel();
        boolean again = Optional.ofNullable(before.get(place))
                .filter(last -> !at.isAfter(last))
                .isPresent();
        if (!again) {
            vain = 0;
            told.put(place, at);
            newest = newest.filter(last -> last.isAfter(at)).or(() -> Optional.of(at));
            listener.line(names.of(line.task()), at, line.channel() == Channel.ERR, line.text());
        }
    }
}
