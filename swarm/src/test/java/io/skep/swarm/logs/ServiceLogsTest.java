package io.skep.swarm.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Pace;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.task.TaskListing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Logs of a service, read through managers that come and go. */
class ServiceLogsTest {

    private final Fleet fleet;
    private final FakeSwarm swarm;
    private final String service;
    private final List<String> lines = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final List<Runnable> pauses = new ArrayList<>();

    ServiceLogsTest() throws Exception {
        fleet = new Fleet("a", "b", "c").formed("a=manager", "b=manager", "c=manager");
        swarm = fleet.swarmOf("a");
        service = swarm.makeByHand("services", spec(false));
        // The swarm makes the tasks when it is asked for anything.
        assertThat(TaskListing.of(fleet.world)).isPresent();
    }

    @Test
    void lines_stand_behind_their_task_and_host_and_long_ones_are_put_together() throws Exception {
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
        assertThat(remarks).isEmpty();
    }

    @Test
    void only_the_last_of_each_task_or_those_since_a_moment_are_told() throws Exception {
        swarm.prints(task(1), 1, "one\n");
        swarm.prints(task(2), 1, "two\n");
        swarm.prints(task(1), 1, "three\n");

        read(false, "1", Optional.empty());
        read(false, "all", Optional.of(Instant.parse("2026-01-01T00:00:01.5Z")));

        assertThat(lines).containsExactly("web.2@b two", "web.1@a three", "web.1@a three");
    }

    @Test
    void lines_that_a_manager_cannot_get_are_told_of_by_their_host() throws Exception {
        String said =
                "Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. some logs could not be"
                        + " retrieved for the following reasons: node "
                        + Membership.of(HostEngines.look(fleet.world, Fleet.node("b")))
                                .nodeId()
                        + " is not available, node x7 is not available";

        assertThat(MissingLines.explained(said, fleet.world))
                .isEqualTo(
                        "lines are missing: host b is not available, node x7 is not available. To see more, type: skep status");
        assertThat(MissingLines.explained("something else", fleet.world)).isEqualTo("something else");
    }

    @Test
    void a_terminal_is_read_line_by_line() throws Exception {
        swarm.byHand("services", service, object -> object.set("Spec", spec(true)));
        swarm.prints(task(1), 1, "on a terminal\r\n");

        read(false, "all", Optional.empty());

        assertThat(lines).containsExactly("web.1@a on a terminal");
    }

    @Test
    void a_connection_lost_while_following_is_told_of_and_no_line_is_lost_or_told_twice() throws Exception {
        swarm.prints(task(1), 1, "one\n");
        swarm.prints(task(2), 1, "two\n");
        swarm.prints(task(1), 1, "three\n");
        swarm.breakLogsAfter(2);
        pauses.add(() -> fleet.engine("a").silence());
        pauses.add(() -> swarm.prints(task(2), 1, "four\n"));
        pauses.add(() -> swarm.removeByHand("services", service));

        read(true, "all", Optional.empty());

        assertThat(lines).containsExactly("web.1@a one", "web.2@b two", "web.1@a three", "web.2@b four");
        assertThat(remarks.getFirst()).contains("the logs broke off", "Going on through whichever manager answers");
        assertThat(remarks.getLast()).isEqualTo("service web was removed");
    }

    @Test
    void a_connection_lost_without_following_is_an_error_that_says_so() {
        swarm.prints(task(1), 1, "one\n");
        swarm.prints(task(2), 1, "two\n");
        swarm.breakLogsAfter(1);

        assertThatThrownBy(() -> read(false, "all", Optional.empty()))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("lost in the middle of the logs")
                .hasMessageContaining("What is above is not all");
        assertThat(lines).first().isEqualTo("web.1@a one");
    }

    @Test
    void logs_that_are_not_found_again_are_given_up() {
        swarm.prints(task(1), 1, "one\n");

        assertThatThrownBy(() -> read(true, "all", Optional.empty()))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("not found again in 20 tries");
        assertThat(lines).containsExactly("web.1@a one");
    }

    @Test
    void a_service_that_is_not_there_is_said_to_be_so() {
        swarm.removeByHand("services", service);

        assertThatThrownBy(() -> read(true, "all", Optional.empty()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("no service web");
    }

    private void read(boolean follow, String tail, Optional<Instant> since)
            throws RemoteException, InterruptedException {
        new ServiceLogs(fleet.world, new Pausing(), new ServiceLogs.Asked("web", follow, tail, since), new Kept())
                .tell();
    }

    private String task(int slot) {
        return swarm.objects("tasks").stream()
                .filter(task -> task.path("Slot").asInt(0) == slot)
                .map(task -> task.path("ID").asString(""))
                .findFirst()
                .orElseThrow();
    }

    private static ObjectNode spec(boolean terminal) {
        return (ObjectNode) EngineJson.parse("{\"Name\":\"web\",\"Labels\":{},\"Mode\":{\"Replicated\":{\"Replicas\":2}},"
                + "\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"web:1\",\"TTY\":" + terminal + "}}}");
    }

    private final class Kept implements ServiceLogs.Listener {
        @Override
        public void line(String name, Instant at, boolean err, String text) {
            lines.add(name + (err ? " ! " : " ") + text);
        }

        @Override
        public void remark(String text) {
            remarks.add(text);
        }
    }

    /** Something happens at each pause, in turn. */
    private final class Pausing implements Pace {
        @Override
        public Instant now() {
            return Instant.parse("2026-01-01T00:01:00Z");
        }

        @Override
        public void pause(Duration duration) {
            if (!pauses.isEmpty()) {
                pauses.removeFirst().run();
            }
        }
    }
}
