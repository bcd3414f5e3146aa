package io.skep.provision.doctor;

import io.skep.provision.engine.step.EngineProblem;

/**
 * Something that a person should know of a host.
 *
 * @param fatal whether a swarm cannot work so; else it is a warning
 * @param check one word: {@code disk storage clock pools engine swarm mtu dns kernel port reach system networking node service hostname}
 * @param host whose finding it is, as people call it; empty where it is nobody's alone
 * @param what what is wrong
 * @param remedy what to do
 */
public record Finding(boolean fatal, String check, String host, String what, String remedy) {

    /** A problem with an engine's version or settings. */
    public static Finding of(EngineProblem problem) {
        return new Finding(problem.fatal(), "engine", problem.host(), problem.what(), problem.remedy());
    }

    /** The same as a warning. */
    Finding lesser() {
        return new Finding(false, check, host, what, remedy);
    }
}
