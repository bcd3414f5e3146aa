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
 * Which engine a machine was upgraded to last.
 *
 * @param version empty where it never was: any is right then
 * @param source where its packages are from, as an engine block says it; empty where nothing has to be said of that
 */
public record DesiredEngine(String version, String source) {
    private static final String DOCKER = EngineSource.DOCKER.word();

    /** From the text it is kept as. */
    static DesiredEngine of(String text) {
        String[] words = text.split(" ", 2);
        return new DesiredEngine(words[0], words.length == 2 ? words[1] : "");
    }

    /** As it is kept. */
    String text() {
        return (version + " " + source).strip();
    }

    /**
     * The newest one from where the engine of a host came. Docker Machine took Docker's own packages on every system, which those of the
     * distribution cannot bring to another version.
     *
     * @param host its name, for people
     * @param id of the act, another one each time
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
            throw new UserError(host + ": there is no Docker Engine in " + packages.source());
        }
        return new DesiredEngine(versions.getFirst(), DOCKER);
    }

    private static boolean cameFrom(Optional<EngineInstaller> packages, Connection connection)
            throws RemoteException, InterruptedException {
        return packages.isPresent() && connection.look(packages.get().came()).ok();
    }
}
