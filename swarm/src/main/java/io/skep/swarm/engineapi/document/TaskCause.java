package io.skep.swarm.engineapi.document;

import io.skep.plans.text.Wording;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Why a task has ended or cannot start, where the managers' own error does not say it. */
public sealed interface TaskCause {
    /** Returns a clause about the task. */
    String describe();

    /**
     * The kernel has killed a process. It does not say whether the task or its host had run out of memory.
     *
     * @param limit the task's memory limit in bytes, or 0 if it has none
     */
    record OutOfMemory(long limit, long exitCode) implements TaskCause {
        private static final int KILLED = 137;

        @Override
        public String describe() {
            return (exitCode == KILLED ? "killed" : "exited with status " + exitCode + " after a process was killed")
                    + " for lack of memory, with "
                    + (limit > 0 ? "a memory limit of " + Wording.memory(limit) : "no memory limit");
        }
    }

    /** Swarm has stopped the task for its health check. {@code output} is the last line that the check printed. */
    record Unhealthy(long exitCode, String output) implements TaskCause {
        @Override
        public String describe() {
            return "stopped as unhealthy: its health check "
                    // The engine has its own explanation of a check that it could not run to its end.
                    + (exitCode < 0 ? "did not finish" : "exited with status " + exitCode)
                    + (output.isEmpty() ? "" : ": " + output);
        }
    }

    /** The program has succeeded, and nothing had told it to stop. */
    record Finished() implements TaskCause {
        @Override
        public String describe() {
            return "exited with status 0, by itself";
        }
    }

    /** The managers assign addresses before they pick a node, and report no error while they have none. */
    record NoAddress(String network, String subnets) implements TaskCause {
        @Override
        public String describe() {
            return "network " + network + " has no free address in its subnet " + subnets;
        }
    }

    /** Returns why a task's container has ended, or empty if the managers' error says as much. */
    static Optional<TaskCause> ofContainer(SwarmTask task, JsonNode container) {
        JsonNode state = container.path("State");
        if (state.path("OOMKilled").asBoolean(false)) {
            return Optional.of(new OutOfMemory(
                    task.template().memoryLimit(), state.path("ExitCode").asLong(0)));
        }
        // The engine calls every stopped container with a health check unhealthy, so only the failed checks tell.
        long retries = container.at("/Config/Healthcheck/Retries").asLong(0);
        if (state.at("/Health/FailingStreak").asLong(0) >= (retries > 0 ? retries : TaskTemplate.DEFAULT_RETRIES)) {
            JsonNode checks = state.at("/Health/Log");
            JsonNode last = checks.path(checks.size() - 1);
            return Optional.of(new Unhealthy(
                    last.path("ExitCode").asLong(0),
                    last.path("Output").asString("").strip().lines().reduce("", (_, line) -> line)));
        }
        return task.isComplete() ? Optional.of(new Finished()) : Optional.empty();
    }
}
