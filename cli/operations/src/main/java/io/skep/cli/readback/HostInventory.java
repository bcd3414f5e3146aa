package io.skep.cli.readback;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.impact.HostContents;
import io.skep.swarm.manager.EngineStart;
import java.util.Optional;

/**
 * A host's engine at one moment.
 *
 * @param outputs where the host was, because one that skep lets go of has no outputs afterwards
 * @param engineStart tells one run of the engine from the next; empty if it does not run, or if that cannot be told
 */
record HostInventory(Entries outputs, Optional<String> engineStart, HostContents contents) {

    static HostInventory read(ReadContext context, Address host) throws RemoteException, InterruptedException {
        ReadOnlyConnection connection = context.connectReadOnly(host);
        return new HostInventory(
                context.outputs(host), EngineStart.read(connection), contents(context, host, connection));
    }

    /** Reads the same machine again. An engine that has stopped holds nothing, and one that held nothing is not asked. */
    HostInventory readAgain(ReadContext context, Address host) throws RemoteException, InterruptedException {
        Entries current = context.outputs(host);
        boolean isSame = !current.entries().isEmpty()
                && HostOutputs.of(current).id().equals(HostOutputs.of(outputs).id());
        ReadOnlyConnection connection = context.connectReadOnly(host, isSame ? current : outputs);
        Optional<String> start = EngineStart.read(connection);
        boolean hasStopped = engineStart.isPresent() && start.isEmpty();
        boolean heldNothing =
                contents.containers().isEmpty() && contents.allVolumes().isEmpty();
        return new HostInventory(
                outputs, start, hasStopped || heldNothing ? HostContents.NONE : contents(context, host, connection));
    }

    private static HostContents contents(ReadContext context, Address host, ReadOnlyConnection connection)
            throws RemoteException, InterruptedException {
        return HostContents.read(context, host, new EngineReader(host.label(), connection), true);
    }
}
