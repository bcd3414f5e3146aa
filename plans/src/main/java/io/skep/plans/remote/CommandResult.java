package io.skep.plans.remote;

/** The exit status and output of a finished command. */
public record CommandResult(int exitCode, String stdout, String stderr) {

    /** Returns whether the command exited with status 0. */
    public boolean isSuccess() {
        return exitCode == 0;
    }

    /**
     * Returns the standard output of a command that succeeded.
     *
     * @throws RemoteException which is not retryable, with {@code failure} and the command's error output
     */
    public String requireSuccess(String failure) throws RemoteException {
        if (!isSuccess()) {
            throw new RemoteException(failure + ": " + stderr.strip(), /* retryable= */ false);
        }
        return stdout;
    }
}
