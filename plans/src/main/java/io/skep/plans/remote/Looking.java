package io.skep.plans.remote;

/** The former name of {@link ReadOnlyConnection}, kept because the released API of the simulated fleet returns it. */
public interface Looking extends ReadOnlyConnection {
    /** The former name of {@link #query}. */
    default CommandResult look(Command command) throws RemoteException, InterruptedException {
        return query(command);
    }
}
