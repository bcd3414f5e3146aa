package io.skep.provision.engine;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.List;

/** Finds the newest Docker Engine version that a host's package repositories offer. */
public final class LatestEngine {
    private LatestEngine() {}

    /**
     * Updates the host's package index and returns the newest version, in the form that an engine's {@code version}
     * attribute accepts.
     *
     * @param host the host's name, for messages
     * @param id the ID of the detached command, which must be unique for each call
     */
    public static String findVersion(String host, Connection connection, String id)
            throws RemoteException, InterruptedException {
        HostFacts facts = HostFacts.of(connection);
        EngineInstaller installer = EngineSources.require(host, facts, EngineSpec.NONE);
        CommandResult result = connection.runDetached(id, installer.prepare(facts, true), _ -> {});
        List<String> versions = installer.parseVersions(
                connection.query(installer.listVersions()).stdout());
        if (versions.isEmpty()) {
            throw new UserError(host + ": Docker Engine is not available from " + installer.source()
                    + (result.isSuccess() ? "" : ". Updating the package index failed: " + lastLine(result)));
        }
        return versions.getFirst();
    }

    private static String lastLine(CommandResult result) {
        return result.stdout().lines().reduce("", (_, line) -> line).strip();
    }
}
