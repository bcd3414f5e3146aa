package io.skep.drivers.google;

import com.google.cloud.compute.v1.AccessConfig;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.NetworkInterface;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.support.Waiting;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.Optional;

/** An instance that is addressed by its zone and name, whoever created it. Unlike lists, such reads are cheap. */
record NamedInstance(ComputeApi api, String zone, String name, Pace clock) {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final RetryPolicy TRANSITION = RetryPolicy.ofTimeout(TIMEOUT, Duration.ofSeconds(5));

    static NamedInstance of(ComputeApi api, Instance instance, Pace clock) {
        return new NamedInstance(api, ComputeApi.zoneName(instance), instance.getName(), clock);
    }

    Optional<ExternalHost> describe() throws RemoteException {
        return api.findInstance(zone, name).map(instance -> {
            Optional<NetworkInterface> primary =
                    instance.getNetworkInterfacesList().stream().findFirst();
            return new ExternalHost(
                    status(instance),
                    primary.flatMap(network ->
                                    network.getAccessConfigsList().stream().findFirst())
                            .map(AccessConfig::getNatIP)
                            .filter(address -> !address.isEmpty()),
                    primary.map(NetworkInterface::getNetworkIP).filter(address -> !address.isEmpty()));
        });
    }

    /** Waits until the instance is running or stopped. Returns empty if it does not exist or was being deleted. */
    Optional<Instance> awaitStable() throws RemoteException, InterruptedException {
        Backoff backoff = TRANSITION.start(clock::now, clock::pause);
        Optional<Instance> instance = api.findInstance(zone, name);
        while (instance.isPresent()
                && status(instance.get()) != Status.RUNNING
                && status(instance.get()) != Status.STOPPED) {
            if (!backoff.awaitNext()) {
                throw RemoteException.outcomeUnknown("Instance " + name + " is still "
                        + instance.get().getStatus() + " after " + TIMEOUT.toMinutes() + " minutes");
            }
            instance = api.findInstance(zone, name);
        }
        return instance;
    }

    /** Like {@link #awaitStable}, for an instance that is known to have been created but may not be visible yet. */
    Instance require() throws RemoteException, InterruptedException {
        return new Waiting(clock::now, clock::pause)
                .poll(Waiting.VISIBILITY, this::awaitStable)
                .orElseThrow(() ->
                        new RemoteException("Instance " + name + " was deleted while skep was creating it", true));
    }

    /** Starts the instance for {@code ON}, and otherwise stops it. The API has no way to cut the power. */
    void setPower(Power desired) throws RemoteException, InterruptedException {
        Instance instance = awaitStable()
                .orElseThrow(() -> new RemoteException(
                        "Instance " + name + " does not exist in zone " + zone + " of project " + api.project(),
                        false));
        if (desired == Power.ON && status(instance) == Status.STOPPED) {
            api.start(instance);
        } else if (desired != Power.ON && status(instance) == Status.RUNNING) {
            api.stop(instance);
        }
    }

    /** Deletes the instance, and the boot disk that Docker Machine named after it, which may have outlived it. */
    void deleteWithMachineDisk() throws RemoteException {
        Optional<Instance> instance = api.findInstance(zone, name);
        if (instance.isPresent()) {
            api.deleteInstance(instance.get());
        }
        api.deleteDisk(zone, name + "-disk");
    }

    private static Status status(Instance instance) {
        return switch (instance.getStatus()) {
            case "PENDING", "PROVISIONING", "STAGING" -> Status.STARTING;
            case "RUNNING" -> Status.RUNNING;
            case "PENDING_STOP", "STOPPING", "SUSPENDING", "DEPROVISIONING" -> Status.STOPPING;
            case "STOPPED", "SUSPENDED", "TERMINATED" -> Status.STOPPED;
            default -> Status.ERROR;
        };
    }
}
