package io.skep.cli.access;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.task.OneOffSpec;
import io.skep.swarm.service.task.OneOffSpec.IdleProcess;
import io.skep.swarm.service.task.ServiceLookup;
import io.skep.swarm.service.task.TaskInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * The container of one {@code skep run}, from its creation to its removal. While it is open, it renews the lease of its {@link
 * OneOff} service. One thread starts it, and any thread may interrupt its command or close it.
 */
public final class OneOffContainer {
    private static final System.Logger LOG = System.getLogger(OneOffContainer.class.getName());
    private static final Duration RENEWAL_INTERVAL = OneOff.LEASE.dividedBy(6);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Includes the pull of the image. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    private final HostAccess access;
    private final Pace clock;
    private final Address host;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile OneOffSpec spec;
    private volatile String containerId = "";

    /** Whether the swarm may have the service. Guarded by this object. */
    private boolean created;

    private OneOffContainer(HostAccess access, Pace clock, Address host, OneOffSpec spec) {
        this.access = access;
        this.clock = clock;
        this.host = host;
        this.spec = spec;
    }

    /** Finds the service and chooses a host. Creates nothing. */
    public static OneOffContainer of(HostAccess access, Pace clock, String service, Optional<String> hostName)
            throws RemoteException, InterruptedException {
        EngineReader manager = findManager(access).engine();
        SwarmService origin = ServiceLookup.read(manager).require(service);
        OneOffPlacement placement = new OneOffPlacement(access.readContext(), manager, origin);
        NodeView node = placement.choose(hostName);
        return new OneOffContainer(
                access,
                clock,
                placement.hostOf(node).orElseThrow(),
                OneOffSpec.of(origin, node.id(), IdleProcess.OF_IMAGE));
    }

    /** Removes what earlier runs have left behind, and returns the names of those services. */
    public static List<String> removeAbandoned(HostAccess access) throws RemoteException, InterruptedException {
        return OneOff.removeAbandoned(manager(access), access.readContext().now());
    }

    private static Managers.SearchResult.Reached findManager(HostAccess access)
            throws RemoteException, InterruptedException {
        return Managers.require(access.readContext())
                .orElseThrow(() -> new UserError("No swarm exists, so there are no services."));
    }

    /** Finds a manager again for each request, because a command may outlast a manager. */
    private static EngineApi manager(HostAccess access) throws RemoteException, InterruptedException {
        Address manager = findManager(access).host();
        return HostEngines.api(access.connect(manager), manager);
    }

    private EngineApi engine() throws RemoteException, InterruptedException {
        return HostEngines.api(access.connect(host), host);
    }

    /** Creates the container, and returns its task once it runs. The caller must {@link #close} it, even if this fails. */
    public SelectedTask start() throws RemoteException, InterruptedException {
        // A host that does not answer must fail the command before anything exists.
        Connection connection = access.connect(host);
        Thread.startVirtualThread(this::keepLease);
        SwarmTask task = awaitTask(create(IdleProcess.OF_IMAGE));
        if (task.hasFailed() && task.error().contains("\"sleep\"")) {
            remove();
            task = awaitTask(create(IdleProcess.ofHost(
                    connection.run(IdleProcess.LIST_LIBRARIES).stdout())));
        }
        if (!task.isRunning()) {
            throw new UserError("The container for service " + spec.origin().name() + " did not start on "
                    + host.label() + ": " + ReplicaStatus.describeTask(task) + ".");
        }
        TaskInfo info = new TaskInfo(
                task.id(),
                spec.name(),
                task.slotNumber(),
                host.label(),
                Optional.of(host),
                task.state(),
                task.desiredState(),
                task.since(),
                task.error(),
                task.template().image(),
                task.containerId());
        return new SelectedTask(access, info, host);
    }

    private synchronized String create(IdleProcess idle) throws RemoteException, InterruptedException {
        requireOpen();
        EngineApi manager = manager(access);
        RegistryAuth auth = registryAuth();
        spec = OneOffSpec.of(spec.origin(), spec.nodeId(), idle);
        created = true;
        return manager.createService(spec.document(access.readContext().now()), auth);
    }

    private void requireOpen() throws InterruptedException {
        if (closed.getCount() == 0) {
            throw new InterruptedException();
        }
    }

    /** The API does not return a service's credentials. So this sends this machine's, if an apply of the service would. */
    private RegistryAuth registryAuth() throws RemoteException, InterruptedException {
        ReadContext context = access.readContext();
        ImageName image = new ImageName(spec.origin().image());
        boolean sendsCredentials = context
                .findByOutput(Kinds.SERVICE, SwarmService.ID, spec.origin().id())
                .stream()
                .anyMatch(address -> context.observed(address) instanceof Observed.Present stored
                        && ServiceSpec.of(stored.values()).registryAuth().get());
        return sendsCredentials && !image.isBuilt() ? Registry.authFor(context, image) : RegistryAuth.NONE;
    }

    /** Returns the task once it runs, or cannot. */
    private SwarmTask awaitTask(String serviceId) throws RemoteException, InterruptedException {
        EngineReader manager = findManager(access).engine();
        Backoff backoff = RetryPolicy.ofTimeout(TimeLimits.scale(START_TIMEOUT), POLL_INTERVAL)
                .start(clock::now, clock::pause);
        do {
            requireOpen();
            for (SwarmTask task : SwarmTask.ofService(manager, serviceId)) {
                if (task.isRunning() || task.hasEnded() || task.isUnschedulable()) {
                    containerId = task.containerId();
                    return task;
                }
            }
        } while (backoff.awaitNext());
        throw new UserError(
                "The container did not start on " + host.label() + " " + TimeLimits.within(START_TIMEOUT) + ".");
    }

    private void keepLease() {
        try {
            while (!closed.await(RENEWAL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    OneOffSpec current = spec;
                    manager(access)
                            .updateService(
                                    current.name(),
                                    _ -> current.document(access.readContext().now()));
                } catch (RemoteException | UserError e) {
                    // The command goes on without a manager, and the next renewal may find one.
                    LOG.log(System.Logger.Level.DEBUG, "cannot renew the lease of a one-off command", e);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the {@linkplain OneOffSpec#commandLine command line} to run in the started container. */
    public List<String> commandLine(Optional<String> entrypoint, List<String> arguments)
            throws RemoteException, InterruptedException {
        EngineApi engine = engine();
        String image = engine.get(ApiPath.to("/containers", containerId, "json"))
                .path("Image")
                .asString("");
        List<String> line = spec.commandLine(
                engine.get(ApiPath.to("/images", image, "json")).path("Config"), entrypoint, arguments);
        if (line.isEmpty()) {
            throw new UserError("There is no command to run. Name one after --.");
        }
        return line;
    }

    /** Sends SIGINT to the command's process group, as a terminal does. Returns whether a command was running. */
    public boolean interruptCommand() throws RemoteException, InterruptedException {
        if (containerId.isEmpty()) {
            return false;
        }
        EngineApi engine = engine();
        boolean interrupted = false;
        for (JsonNode id :
                engine.get(ApiPath.to("/containers", containerId, "json")).path("ExecIDs")) {
            JsonNode exec = engine.get(ApiPath.to("/exec", id.asString(""), "json"));
            long pid = exec.path("Pid").asLong(0);
            // The API can signal only a container's first process.
            if (exec.path("Running").asBoolean(false) && pid > 1) {
                interrupted |= access.connect(host)
                        .run(Command.mutating("sh", "-c", "kill -s INT -- -" + pid))
                        .isSuccess();
            }
        }
        return interrupted;
    }

    /** Removes the service and its container, which kills the command. Does nothing once that has succeeded. */
    public void close() throws RemoteException, InterruptedException {
        closed.countDown();
        remove();
    }

    @WithoutEffect("removes only the temporary service and container that this object has created")
    private synchronized void remove() throws RemoteException, InterruptedException {
        if (!created) {
            return;
        }
        manager(access).delete(ApiPath.to("/services", spec.name()));
        created = false;
        if (!containerId.isEmpty()) {
            try {
                // The node would take some seconds, during which the command goes on.
                engine().delete(ApiPath.to("/containers", containerId)
                        .with("force", "true")
                        .with("v", "true"));
            } catch (EngineError error) {
                boolean nodeIsRemovingIt = error.status() == 409;
                if (!nodeIsRemovingIt) {
                    throw error;
                }
            }
            containerId = "";
        }
    }
}
