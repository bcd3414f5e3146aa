package io.skep.cli.access;

import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.service.task.TaskFilter;
import io.skep.swarm.service.task.TaskInfo;
import io.skep.swarm.service.task.TaskListing;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The running task that gets the user's own command or connection. */
public record SelectedTask(HostAccess access, TaskInfo task, Address host) {

    /** The service exists, but none of its tasks runs at the moment. */
    public static final class NoRunningTask extends UserError {
        private static final long serialVersionUID = 1L;

        NoRunningTask(String service, String place) {
            super("Service " + service + " has no running task" + place + ". Run `skep ps " + service
                    + "` to see why.");
        }
    }

    /**
     * Returns a service's running tasks on the hosts that skep manages, in the order of their slots. Fails if there is none.
     *
     * @param hostName the only host to consider
     */
    public static List<SelectedTask> candidates(HostAccess access, String service, Optional<String> hostName)
            throws RemoteException, InterruptedException {
        TaskListing listing = TaskListing.read(access.readContext())
                .orElseThrow(() -> new UserError("No swarm exists, so there are no tasks."));
        String name = listing.lookup().require(service).name();
        SortedSet<Address> hosts = hostName.map(only -> HostLookup.resolve(access.readContext(), List.of(only)))
                .orElseGet(TreeSet::new);
        TaskFilter filter = new TaskFilter(new TreeSet<>(List.of(name)), hosts);
        // Swarm still lists the tasks of a node that is down as running, although it wants them stopped.
        List<TaskInfo> running = filter.apply(listing.tasks()).stream()
                .filter(task -> task.isRunning() && !task.isUnwanted())
                .filter(task -> !task.containerId().isEmpty())
                .toList();
        if (running.isEmpty()) {
            throw new NoRunningTask(
                    name, hosts.isEmpty() ? "" : " on " + hosts.first().label());
        }
        List<SelectedTask> managed = running.stream()
                .flatMap(task -> task.host().map(host -> new SelectedTask(access, task, host)).stream())
                .toList();
        if (managed.isEmpty()) {
            TaskInfo task = running.getFirst();
            throw new UserError("Task " + task.name() + " runs on node " + task.node()
                    + ", which skep does not manage and cannot connect to.");
        }
        return managed;
    }

    /** Returns the task and its host for a message, such as {@code web.1 on worker-1}. */
    public String location() {
        return task.name() + " on " + host.label();
    }

    public Connection connect() throws RemoteException, InterruptedException {
        return access.connect(host);
    }

    public EngineApi engine() throws RemoteException, InterruptedException {
        return HostEngines.api(connect(), host);
    }
}
