package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EngineLogTest {

    private static final String SHUTDOWN = """
            time="x" level=error msg="failed to receive changes from store watch API"
            time="x" level=info msg="Processing signal 'terminated'"
            time="x" level=error msg="agent: session failed"
            time="x" level=info msg="Daemon shutdown complete"
            """;
    private static final String START = """
            Starting docker.service - Docker Application Container Engine...
            time="x" level=info msg="Starting up"
            """;
    private static final String EXIT = """
            docker.service: Main process exited, code=exited, status=1/FAILURE
            Failed to start docker.service - Docker Application Container Engine.
            """;
    private static final String CAUSE = "listen tcp 127.0.0.1:22: bind: address already in use";

    @Test
    void quotes_an_unknown_flag_and_not_the_usage_that_follows() {
        String usage = """
                Starting docker.service - Docker Application Container Engine...
                Status: unknown flag: --default-ulimt
                See 'dockerd --help'.
                Usage:  dockerd [OPTIONS]
                  -v, --version    Print version information and quit
                , Code: 125
                """;

        assertThat(EngineLog.failureReasons(usage + EXIT)).containsExactly("Status: unknown flag: --default-ulimt");
    }

    @Test
    void quotes_the_error_that_ended_the_start_and_nothing_of_the_shutdown() {
        String harmless = "time=\"x\" level=error msg=\"failed to mount overlay\"\n";

        assertThat(EngineLog.failureReasons(SHUTDOWN + START + harmless + CAUSE + "\n" + EXIT))
                .containsExactly(CAUSE);
    }

    @Test
    void quotes_the_last_attempt_that_has_failed() {
        String log = START + "an earlier cause\n" + EXIT + START + CAUSE + "\n" + EXIT + START;

        assertThat(EngineLog.failureReasons(log)).containsExactly(CAUSE);
    }

    @Test
    void a_start_that_logs_no_error_is_not_blamed_on_the_shutdown() {
        assertThat(EngineLog.failureReasons(SHUTDOWN + START + EXIT))
                .noneMatch(line -> line.contains("session failed"))
                .anyMatch(line -> line.contains("status=1"));
    }

    @Test
    void finds_the_cause_in_a_log_without_systemd() {
        assertThat(EngineLog.failureReasons(SHUTDOWN + "unable to configure the Docker daemon\n"))
                .containsExactly("unable to configure the Docker daemon");
    }
}
