package io.skep.swarm.service.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Pace;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests reading service logs, including when managers become unreachable. */
class ServiceLogsTest {

    private final Fleet fleet;
    private final FakeSwarm swarm;
    private final String service;
    private final List<String> lines = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private final List<Runnable> pauseActions = new ArrayList<>();

    ServiceLogsTest() throws Exception {
        fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        swarm = fleet.swarmOf("a");
        service = swarm.makeByHand("services", spec(false));
        // The fake swarm creates the tasks on the first request it receives.
        assertThat(TaskListing.read(fleet.context)).isPresent();
    }

    @Test
    void labels_lines_with_task_and_host_and_joins_split_lines() throws Exception {
        swarm.prints(task(1), 1, "hello\n");
        swarm.prints(task(1), 1, "a long line, cut in ");
        swarm.prints(task(2), 2, "in between\n");
        swarm.prints(task(1), 2, "an error\n");
        swarm.prints(task(1), 1, "two with é\n");
        swarm.prints(task(2), 1, "no end");

        read(false, "all", Optional.empty());

        assertThat(lines)
                .containsExactly(
                        "web.1@a hello",
                        "web.2@b ! in between",
                        "web.1@a ! an error",
                        "web.1@a a long line, cut in two with é",
                        "web.2@b no end");
        assertThat(notices).isEmpty();
    }

    @Test
    void applies_tail_and_since() throws Exception {
        swarm.prints(task(1), 1, "one\n");
        swarm.prints(task(2), 1, "two\n");
        swarm.prints(task(1), 1, "three\n");

        read(false, "1", Optional.empty());
        read(false, "all", Optional.of(Instant.parse("2026-01-01T00:00:01.5Z")));

        assertThat(lines).containsExactly("web.2@b two", "web.1@a three", "web.1@a three");
    }

    @Test
    void reports_missing_lines_by_host_name() throws Exception {
        String message =
                "Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. some logs could not be"
                        + " retrieved for the following reasons: node "
                        + Membership.of(HostEngines.reader(fleet.context, Fleet.node("b")))
                                .nodeId()
                        + " is not available, node x7 is not available";

        assertThat(ServiceLogs.explainMissingLines(message, fleet.context))
                .isEqualTo(
                        "some log lines are missing: host b is not available, node x7 is not available. For details, run: skep status");
        assertThat(ServiceLogs.explainMissingLines("something else", fleet.context))
                .isEqualTo("something else");

        EngineReader manager = HostEngines.reader(fleet.context, Fleet.node("a"));
        assertThat(ServiceLogs.isAboutRemovedNodes(message, manager)).isFalse();
        assertThat(ServiceLogs.isAboutRemovedNodes(message.replaceFirst("node \\S+", "node x6"), manager))
                .isTrue();
    }

    @Test
    void reads_tty_output_line_by_line() throws Exception {
        swarm.byHand("services", service, object -> object.set("Spec", spec(true)));
        swarm.prints(task(1), 1, "on a terminal\r\n");

        read(false, "all", Optional.empty());

        assertThat(lines).containsExactly("web.1@a on a terminal");
    }

    @Test
    void reconnects_in_follow_mode_without_losing_or_repeating_lines() throws Exception {
        swarm.prints(task(1), 1, "one\n");
        swarm.prints(task(2), 1, "two\n");
        swarm.prints(task(1), 1, "three\n");
        swarm.breakLogsAfter(2);
        pauseActions.add(() -> fleet.engine("a").silence());
        pauseActions.add(() -> swarm.prints(task(2), 1, "four\n"));
        pauseActions.add(() -> swarm.removeByHand("services", service));

        read(true, "all", Optional.empty());

        assertThat(lines).containsExactly("web.1@a one", "web.2@b two", "web.1@a three", "web.2@b four");
        assertThat(notices.getFirst())
                .contains("the log stream was interrupted", "Reconnecting through any reachable manager");
        assertThat(notices.getLast()).isEqualTo("service web was removed");
    }

    @Test
    void fails_on_a_lost_connection_when_not_following() {
        swarm.prints(task(1), 1, "one\n");
        swarm.prints(task(2), 1, "two\n");
        swarm.breakLogsAfter(1);

        assertThatThrownBy(() -> read(false, "all", Optional.empty()))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("lost while reading the logs")
                .hasMessageContaining("The output above is incomplete");
        assertThat(lines).first().isEqualTo("web.1@a one");
    }

    @Test
    void gives_up_after_too_many_reconnects() {
        swarm.prints(task(1), 1, "one\n");

        assertThatThrownBy(() -> read(true, "all", Optional.empty()))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("could not be resumed after 20 attempts");
        assertThat(lines).containsExactly("web.1@a one");
    }

    @Test
    void reports_a_missing_service() {
        swarm.removeByHand("services", service);

        assertThatThrownBy(() -> new MergedLogs(
                                fleet.context, new ScriptedPace(), LogRequest.last(1), new RecordingListener())
                        .stream(List.of("web")))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Service web does not exist");
    }

    private void read(boolean follow, String tail, Optional<Instant> since)
            throws RemoteException, InterruptedException {
        OptionalInt lastLines = tail.equals("all") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(tail));
        new ServiceLogs(
                        fleet.context,
                        new ScriptedPace(),
                        "web",
                        new LogRequest(follow, lastLines, since, Optional.empty(), Set.of()),
                        new HashMap<>(),
                        new RecordingListener())
                .stream();
    }

    private String task(int slot) {
        return swarm.objects("tasks").stream()
                .filter(task -> task.path("Slot").asInt(0) == slot)
                .map(task -> task.path("ID").asString(""))
                .findFirst()
                .orElseThrow();
    }

    private static ObjectNode spec(boolean terminal) {
        return (ObjectNode)
                EngineJson.parse("{\"Name\":\"web\",\"Labels\":{},\"Mode\":{\"Replicated\":{\"Replicas\":2}},"
                        + "\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"web:1\",\"TTY\":" + terminal + "}}}");
    }

    private final class RecordingListener implements LogListener {
        @Override
        public void onLine(LogEntry line) {
            lines.add(line.source() + (line.stderr() ? " ! " : " ") + line.text());
        }

        @Override
        public void onNotice(String text) {
            notices.add(text);
        }
    }

    /** Runs the next queued action on each pause. */
    private final class ScriptedPace implements Pace {
        @Override
        public Instant now() {
            return Instant.parse("2026-01-01T00:01:00Z");
        }

        @Override
        public void pause(Duration duration) {
            if (!pauseActions.isEmpty()) {
                pauseActions.removeFirst().run();
            }
        }
    }
}
