package io.skep.cli.machine.host;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.LatestEngine;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * The engine version that a machine was last upgraded to.
 *
 * @param version the version, or empty if the machine was never upgraded and any version is acceptable
 * @param source the package source as written in an {@code engine} block, or empty for the default
 */
public record DesiredEngine(String version, String source) {
    private static final String DOCKER = EngineSource.DOCKER.word();

    /** Parses the stored form. */
    static DesiredEngine of(String text) {
        String[] words = text.split(" ", 2);
        return new DesiredEngine(words[0], words.length == 2 ? words[1] : "");
    }

    /** Returns the stored form. */
    String text() {
        return (version + " " + source).strip();
    }

    /**
     * Returns the latest version from the package source that the host's engine was installed from. Docker Machine
     * installed Docker's own packages on every system, and the distribution's packages cannot upgrade those.
     *
     * @param host the host's name, for messages
     * @param id the ID of the remote operation, which must be unique for each call
     */
    static DesiredEngine newest(String host, Connection connection, String id)
            throws RemoteException, InterruptedException {
        HostFacts facts = HostFacts.of(connection);
        Optional<EngineInstaller> own = EngineSources.find(facts, Entries.NONE);
        Entries theirs = Entries.NONE.with("source", Values.text(DOCKER));
        Optional<EngineInstaller> dockers = EngineSources.find(facts, theirs);
        if (dockers.isEmpty() || cameFrom(own, connection) || !cameFrom(dockers, connection)) {
            return new DesiredEngine(LatestEngine.of(host, connection, id), "");
        }
        EngineInstaller packages = dockers.get();
        connection.runDetached(id, packages.prepare(facts, true), _ -> {});
        List<String> versions =
                packages.versions(connection.look(packages.offer()).out());
        if (versions.isEmpty()) {
            throw new UserError(host + ": no Docker Engine package is available from " + packages.source());
        }
        return new DesiredEngine(versions.getFirst(), DOCKER);
    }

    private static boolean cameFrom(Optional<EngineInstaller> packages, Connection connection)
            throws RemoteException, InterruptedException {
        return packages.isPresent() && connection.look(packages.get().came()).ok();
    }
}
