package io.skep.cli.context;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.state.State;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.task.TaskListing;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps what the state marks as sensitive hidden in commands that query the swarm without a refresh. The swarm may still
 * hold an earlier value of a variable, which only the swarm can tell.
 */
public final class StoredSecrets {
    private static final Set<String> SHOWN_KINDS =
            Set.of(Kinds.SERVICE, Kinds.NODE, Kinds.NETWORK, Kinds.VOLUME, Kinds.CONFIG, Kinds.SECRET);

    private StoredSecrets() {}

    /** Registers those values with the run's redactor. Reads nothing if the topology accounts for all of them. */
    public static void learn(HostAccess access, State state, Topology topology)
            throws RemoteException, InterruptedException {
        Redactor redactor = access.context().redactor();
        SecretDigest digests = new SecretDigest(state.lineage());
        Set<String> sensitiveImages = new TreeSet<>();
        for (ResourceState stored : state.resources().values()) {
            Address address = stored.address();
            // A task may print a password that a provider generated.
            OpaqueValues.leaves(ProviderObject.attributes(stored.outputs()))
                    .flatMap(leaf -> OpaqueValues.texts(StoredSecret.content(leaf)))
                    .forEach(redactor::registerSuspect);
            if (!SHOWN_KINDS.contains(address.kind()) || !OpaqueValues.containsSecret(stored.spec())) {
                continue;
            }
            Resource desired = topology.resources().get(address);
            if (desired == null
                    || topology.directives().held().contains(address)
                    || stored.isPending()
                    || !digests(desired.spec(), digests).containsAll(digests(stored.spec(), digests))) {
                RefreshTarget target = new RefreshTarget(
                        address.withoutDeposedSuffix(), Optional.empty(), Optional.of(stored.spec()), stored.outputs());
                if (access.context().types().of(address).read(access.readContext(), target)
                        instanceof Observed.Present present) {
                    redactor.registerObserved(present.values(), stored.spec());
                }
            }
            if (OpaqueValues.containsSecret(ServiceSpec.of(stored.spec()).rawImage())) {
                sensitiveImages.add(ObjectNames.dockerName(address));
            }
        }
        // Finished tasks keep the images of earlier versions of their service.
        if (!sensitiveImages.isEmpty()) {
            TaskListing.read(access.readContext()).stream()
                    .flatMap(listing -> listing.tasks().stream())
                    .filter(task -> sensitiveImages.contains(task.service()))
                    .forEach(task -> redactor.register(Values.text(task.image().split("@", 2)[0])));
        }
    }

    private static List<String> digests(Entries spec, SecretDigest digests) {
        return OpaqueValues.leaves(spec)
                .filter(OpaqueValues::containsSecret)
                .map(Values::revealed)
                .map(digests::of)
                .toList();
    }
}
