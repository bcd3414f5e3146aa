package io.skep.cli.scenarios.harness;

import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.core.format.Sha256;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.service.mount.SimulatedTaskFiles;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.util.ArrayList;
import java.util.List;

/** Lets simulated tasks write to anonymous volumes. */
public final class TaskWrites {
    private TaskWrites() {}

    /** Makes each running task of a service write to an anonymous volume at a path. Returns the tasks' hosts. */
    public static List<String> write(SimulatedWorld world, String service, String path) {
        FakeSwarm swarm = world.swarms().iterator().next();
        String id = swarm.objects("services").stream()
                .map(SwarmService::new)
                .filter(each -> each.name().equals(service))
                .findFirst()
                .orElseThrow()
                .id();
        List<String> hosts = new ArrayList<>();
        for (SwarmTask task :
                swarm.objects("tasks").stream().map(SwarmTask::new).toList()) {
            for (String host : world.names()) {
                if (task.serviceId().equals(id)
                        && world.engine(host).runningTasks().contains(task.id())) {
                    String volume = Sha256.hex(task.id() + path);
                    world.write(host, SimulatedVolumes.dataFile(volume), "rows");
                    world.write(
                            host,
                            SimulatedTaskFiles.notesFile(task.id()),
                            SimulatedTaskFiles.note(task, service, volume, path));
                    hosts.add(host);
                }
            }
        }
        return hosts;
    }
}
