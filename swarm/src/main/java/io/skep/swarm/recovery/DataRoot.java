package io.skep.swarm.recovery;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;

/** Where an engine keeps its data. */
final class DataRoot {

    private DataRoot() {}

    /** The folder as the engine tells it. */
    static String of(EngineReader engine) throws RemoteException, InterruptedException {
        return engine.info().path("DockerRootDir").asString("/var/lib/docker");
    }
}
