package io.skep.swarm.manager;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;

/** Finds the data root directory of a Docker Engine. */
public final class DataRoot {

    private DataRoot() {}

    /** Returns the data root that the engine reports, or Docker's default if it reports none. */
    public static String of(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.info().dataRoot();
    }
}
