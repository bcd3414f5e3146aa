package io.skep.swarm.cluster.recovery;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.swarm.Fleet;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarm;
import java.util.List;

/** Simulates the loss of all hosts of a fleet, and adds new hosts to replace them. */
final class LostFleet {

    private final Fleet fleet;
    private final FakeSwarm swarm;

    LostFleet(Fleet fleet) {
        this.fleet = fleet;
        this.swarm = fleet.swarmOf("a");
        for (String name : List.copyOf(fleet.engines.keySet())) {
            fleet.engine(name).silence();
            fleet.context.deleteHost(name);
        }
    }

    FakeSwarm swarm() {
        return swarm;
    }

    Address addHost(String name, String address) {
        FakeEngine engine = new FakeEngine(name, address);
        fleet.engines.put(name, engine);
        fleet.context.withHost(name, address, engine);
        return Address.of("host", name);
    }

    /** Stubs the restore commands so that the engine starts as the given node once the backup is extracted. */
    void stubRestore(String name, String timestamp, String nodeId) {
        FakeEngine engine = fleet.engine(name);
        engine.answers(RaftCommands.unpack("/var/lib/docker", "sum", timestamp), () -> {
            swarm.takesPlace(engine, nodeId);
            engine.answers(RaftCommands.allowContainers("/var/lib/docker"), new CommandResult(0, "", ""));
            engine.answers(RaftCommands.testRestoreMarker("/var/lib/docker", "sum"), new CommandResult(0, "", ""));
            engine.answers(
                    RaftCommands.removeRestoreMarker("/var/lib/docker", "sum"),
                    () -> engine.answers(
                            RaftCommands.testRestoreMarker("/var/lib/docker", "sum"), new CommandResult(1, "", "")));
        });
    }
}
