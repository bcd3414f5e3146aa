package io.skep.cli.simulation;

import io.skep.cli.connection.HostConnections;
import io.skep.drivers.simulated.SimulatedMachines;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Looking;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The host connections of one run. Connections to simulated hosts go to the fleet stored in the data directory, and all
 * others go to a delegate. The fleet and the delegate are created on first use.
 */
public final class RoutingConnections implements HostConnections {

    private final Path ownFolder;
    private final Pace pace;
    private final Supplier<HostConnections> others;
    private final Supplier<SimulatedMachines> machines = this::machines;
    private @Nullable SimulationFile file;
    private @Nullable SimulatedFleet world;
    private @Nullable HostConnections other;

    /**
     * Creates the router.
     *
     * @param others creates the connections to hosts that are not simulated
     */
    public RoutingConnections(Path ownFolder, Pace pace, Supplier<HostConnections> others) {
        this.ownFolder = ownFolder;
        this.pace = pace;
        this.others = others;
        SimulatedMachines.open(ownFolder, machines);
    }

    private SimulatedMachines machines() {
        return world().machines();
    }

    private synchronized SimulatedFleet world() {
        SimulatedFleet known = world;
        if (known == null) {
            SimulationFile opened = new SimulationFile(ownFolder.resolve("simulated").resolve("world"));
            file = opened;
            known = SimulatedFleet.kept(ownFolder, opened, pace);
            world = known;
        }
        return known;
    }

    private synchronized HostConnections other() {
        HostConnections known = other;
        if (known == null) {
            known = others.get();
            other = known;
        }
        return known;
    }

    @Override
    public Looking look(Address host, Entries outputs) throws RemoteException, InterruptedException {
        return SimulatedEndpoint.is(outputs) ? world().look(host, outputs) : other().look(host, outputs);
    }

    @Override
    public Connection connect(Address host, Entries outputs) throws RemoteException, InterruptedException {
        return SimulatedEndpoint.is(outputs) ? world().connect(host, outputs) : other().connect(host, outputs);
    }

    @Override
    public Connection connect(Address host, Entries outputs, Consumer<String> waiting)
            throws RemoteException, InterruptedException {
        return SimulatedEndpoint.is(outputs) ? world().connect(host, outputs) : other().connect(host, outputs, waiting);
    }

    @Override
    public synchronized void close() {
        SimulatedMachines.close(ownFolder, machines);
        SimulationFile opened = file;
        if (opened != null) {
            opened.close();
        }
        HostConnections known = other;
        if (known != null) {
            known.close();
        }
    }
}
