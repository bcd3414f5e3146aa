package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.ExitCode;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class ExceptionHandlerTest {
    private final StringWriter err = new StringWriter();

    @Test
    void a_user_error_prints_only_its_message() {
        assertThat(run(new UserError("no such file: a.hcl"))).isEqualTo(ExitCode.FAILED.number());
        assertThat(err.toString().strip()).isEqualTo("Error: no such file: a.hcl");
    }

    @Test
    void every_kind_of_failure_has_its_own_exit_code() {
        assertThat(run(new StalePlanException("old"))).isEqualTo(ExitCode.STALE_PLAN.number());
        assertThat(run(new PreflightFailure("full"))).isEqualTo(ExitCode.REFUSED.number());
        assertThat(run(new StateLockedException("by ann"))).isEqualTo(ExitCode.LOCKED.number());
        assertThat(run(new RemoteException("bravo: refused", false))).isEqualTo(ExitCode.FAILED.number());
    }

    @Test
    void an_unexpected_exception_is_reported_as_a_bug_with_its_stack_trace() {
        assertThat(run(new IllegalStateException("odd"))).isEqualTo(ExitCode.BUG.number());
        assertThat(err.toString()).contains("bug in skep", "IllegalStateException: odd", "at io.skep.cli");
    }

    private int run(Exception failure) {
        return new CommandLine(new ThrowingCommand(failure))
                .setErr(new PrintWriter(err))
                .setExecutionExceptionHandler(new ExceptionHandler())
                .execute();
    }

    @Command
    private record ThrowingCommand(Exception failure) implements Callable<Integer> {
        @Override
        public Integer call() throws Exception {
            throw failure;
        }
    }
}
