package io.skep.provision.doctor;

import io.skep.provision.engine.step.EngineProblem;

/**
 * An error or warning from a host check.
 *
 * @param fatal true if the problem prevents a swarm from working, false for a warning
 * @param check the name of the check, such as {@code disk}, {@code clock}, {@code engine}, {@code dns} or {@code port}.
 *     The others are {@code storage}, {@code pools}, {@code swarm}, {@code mtu}, {@code kernel}, {@code reach}, {@code
 *     system}, {@code networking}, {@code certificate}, {@code node}, {@code service}, {@code latency} and {@code hostname}.
 * @param host the display name of the affected host; empty if the finding is not about a single host
 * @param message a description of the problem
 * @param remedy how to fix the problem
 */
public record Finding(boolean fatal, String check, String host, String message, String remedy) {

    /** Converts a problem with an engine's version or settings to a finding. */
    public static Finding of(EngineProblem problem) {
        return new Finding(problem.fatal(), "engine", problem.host(), problem.description(), problem.remedy());
    }

    /** Returns this finding downgraded to a warning. */
    Finding asWarning() {
        return new Finding(false, check, host, message, remedy);
    }
}
