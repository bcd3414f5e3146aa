package io.skep.plans.remote;

/** The exit status and output of a finished command. */
public record CommandResult(int exit, String out, String err) {

    /** Returns whether the command exited with status 0. */
    public boolean ok() {
        return exit == 0;
    }
}
