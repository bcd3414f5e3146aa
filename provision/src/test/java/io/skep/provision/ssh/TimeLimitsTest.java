package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.fake.FakeHostContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("tools")
class TimeLimitsTest {

    @TempDir
    private Path directory;

    @Test
    void a_command_that_times_out_names_the_setting_and_not_its_script() throws Exception {
        try (EmbeddedSshServer server = EmbeddedSshServer.start(directory, "alpha");
                SshConnections connections = TestConnections.open(Optional.empty())) {
            Connection host = connections.connect("alpha", server.endpoint(), Duration.ZERO, _ -> {});
            for (String script : List.of("sleep 20", "set -e\nsleep 20")) {
                Command command = Command.mutating("sh", "-c", script).withTimeout(Duration.ofMillis(100));

                assertThatThrownBy(() -> host.run(command))
                        .hasMessageContainingAll("alpha", "SKEP_TIMEOUT_FACTOR")
                        .hasMessageNotContaining("sleep")
                        .satisfies(failure ->
                                assertThat(NextStep.of(failure)).asString().contains("SKEP_TIMEOUT_FACTOR=3"));
            }
        }
    }

    @Test
    void an_error_shows_a_short_command_and_cuts_a_long_one() {
        assertThat(Command.describe("systemctl stop docker")).isEqualTo("systemctl stop docker");
        assertThat(Command.describe("rm" + " file".repeat(100)))
                .startsWith("rm file")
                .hasSizeLessThan(110);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-2", "1.5", "101", "99999999999", "10m"})
    void refuses_an_invalid_factor(String text) {
        assertThatThrownBy(() -> TimeLimits.factorIn(Map.of(TimeLimits.VARIABLE, text)))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("SKEP_TIMEOUT_FACTOR", "1 to 100");
    }

    @Test
    void the_factor_reaches_commands_programs_polls_and_the_scripts_that_start_an_engine() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SlowRun.class.getName(),
                        directory.toString())
                .redirectErrorStream(true);
        builder.environment().put(TimeLimits.VARIABLE, "100");

        String output = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output)
                .contains("remote command: exit 0", "local program: exit 0", "exempt program: exit 124")
                .contains(
                        "no join within 9000 s (SKEP_TIMEOUT_FACTOR raises this limit): it is pending after 150 minutes")
                .contains("timeout 18000 systemctl restart", "$(seq 1 6000)");
    }

    /** Does what takes longer than its own limit. The factor is the same for a whole process, so this is one. */
    static final class SlowRun {
        private SlowRun() {}

        public static void main(String[] args) throws Exception {
            Path directory = Path.of(args[0]);
            Duration limit = Duration.ofMillis(400);
            try (EmbeddedSshServer server = EmbeddedSshServer.start(directory, "alpha");
                    SshConnections connections = TestConnections.open(Optional.empty())) {
                Connection host = connections.connect("alpha", server.endpoint(), Duration.ZERO, _ -> {});
                System.out.println("remote command: exit "
                        + host.run(Command.mutating("sleep", "0.8").withTimeout(limit))
                                .exitCode());
            }
            System.out.println("local program: exit "
                    + LocalProcess.quiet(List.of("sleep", "0.8"), limit).run().exitCode());
            System.out.println("exempt program: exit "
                    + LocalProcess.quiet(List.of("sleep", "20"), TimeLimits.exactly(limit))
                            .run()
                            .exitCode());

            FakeHostContext context = new FakeHostContext(directory);
            Instant start = context.now();
            try {
                context.poll(Duration.ofSeconds(90), "no join", () -> "pending", _ -> false, state -> "it is " + state);
            } catch (RemoteException e) {
                System.out.println(e.getMessage() + " after "
                        + Duration.between(start, context.now()).toMinutes() + " minutes");
            }
            System.out.println(EngineService.RESTART.line());
        }
    }
}
