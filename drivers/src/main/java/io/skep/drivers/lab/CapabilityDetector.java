package io.skep.drivers.lab;

import io.skep.plans.local.LinuxCapabilities;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines the Linux capabilities for a lab host: all those that the engine can grant. Requesting every capability,
 * as {@code --privileged} does, fails entirely if one is unavailable.
 */
final class CapabilityDetector {

    private final DockerCli docker;
    private final Map<DockerEndpoint, List<String>> cache = new HashMap<>();

    CapabilityDetector(DockerCli docker) {
        this.docker = docker;
    }

    /**
     * Returns the capabilities that the engine can grant. For a local engine they are those of this process. A remote
     * engine is probed once.
     */
    synchronized List<String> grantedBy(DockerEndpoint engine, String image)
            throws RemoteException, InterruptedException {
        List<String> granted = cache.get(engine);
        if (granted == null) {
            granted = engine.isLocal() ? ofThisMachine() : probe(LinuxCapabilities.NAMES, image);
            cache.put(engine, granted);
        }
        return granted;
    }

    /** Returns the grantable subset of the capabilities, by bisecting each set that the engine rejects. */
    private List<String> probe(List<String> names, String image) throws RemoteException, InterruptedException {
        if (docker.run(LabCommands.probeCapabilities(image, names)).isSuccess()) {
            return names;
        }
        if (names.size() == 1) {
            return List.of();
        }
        int half = names.size() / 2;
        List<String> granted = new ArrayList<>(probe(names.subList(0, half), image));
        granted.addAll(probe(names.subList(half, names.size()), image));
        return granted;
    }

    private static List<String> ofThisMachine() throws RemoteException {
        try {
            return LinuxCapabilities.boundingSet();
        } catch (IOException e) {
            throw new RemoteException("cannot read the Linux capabilities of this machine", false, e);
        }
    }
}
