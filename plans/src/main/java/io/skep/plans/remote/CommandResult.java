package io.skep.plans.remote;

/** The exit status and output of a finished command. */
public record CommandResult(int exitCode, String stdout, String stderr) {

    /** Returns whether the command exited with status 0. */
    public boolean isSuccess() {
        return exitCode == 0;
    }
}
