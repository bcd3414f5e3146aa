package io.skep.provision.engine;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.facts.HostFacts;
import java.util.List;

/** Which engine a host's packages offer now: for those who want the newest one whatever it is. */
public final class LatestEngine {
    private LatestEngine() {}

    /**
     * Its version, as an engine's {@code version} takes it, from lists of packages that are fetched anew.
     *
     * @param host its name, for people
     * @param id of the act, another one each time
     */
    public static String of(String host, Connection connection, String id)
            throws RemoteException, InterruptedException {
        HostFacts facts = HostFacts.of(connection);
        EngineInstaller installer = EngineSources.fitting(host, facts, Entries.NONE);
        CommandResult fetched = connection.runDetached(id, installer.prepare(facts, true), _ -> {});
        List<String> versions =
                installer.versions(connection.look(installer.offer()).out());
        if (versions.isEmpty()) {
            throw new UserError(host + ": there is no Docker Engine in " + installer.source()
                    + (fetched.ok() ? "" : "; fetching the lists of packages failed: " + lastLine(fetched)));
        }
        return versions.getFirst();
    }

    private static String lastLine(CommandResult fetched) {
        return fetched.out().lines().reduce("", (_, line) -> line).strip();
    }
}
