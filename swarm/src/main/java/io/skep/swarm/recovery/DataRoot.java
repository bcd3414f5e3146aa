package io.skep.swarm.recovery;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;

/** Finds the data root directory of a Docker Engine. */
final class DataRoot {

    private DataRoot() {}

    /** Returns the data root that the engine reports, or Docker's default if it reports none. */
    static String of(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.info().path("DockerRootDir").asString("/var/lib/docker");
    }
}
