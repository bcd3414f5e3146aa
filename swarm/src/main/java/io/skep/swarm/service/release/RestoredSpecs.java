package io.skep.swarm.service.release;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.build.FirstImage;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The specs that the latest rollback of a stack gave its services, or was to give them. Not thread-safe. */
public final class RestoredSpecs {
    private final ReadContext context;
    private final EngineReader manager;
    private final ReleaseState state;
    private Optional<Map<String, SwarmService>> kept = Optional.empty();

    /** Reads nothing until a spec is asked for. */
    public RestoredSpecs(ReadContext context, EngineReader manager, ReleaseState state) {
        this.context = context;
        this.manager = manager;
        this.state = state;
    }

    /** Returns a service with only its spec, or empty if the swarm keeps none. */
    public Optional<SwarmService> of(Address service) throws RemoteException, InterruptedException {
        if (kept.isEmpty()) {
            List<KeptRelease> all = KeptRelease.list(manager, context.ownership());
            kept = Optional.of(toRestore(
                    context,
                    KeptRelease.find(
                            all, state.subject().toString(), state.record().lastGood())));
        }
        String name = ObjectNames.dockerName(service);
        Optional<SwarmService> earlier = Optional.ofNullable(kept.get().get(name));
        Departures departures = Departures.of(
                state.record().hold().map(hold -> hold.services().get(service)).orElse(Entries.NONE));
        return SwarmService.named(manager, name)
                .or(() -> earlier)
                .filter(_ -> earlier.isPresent() || !departures.ports().isEmpty())
                .map(running -> WriterUpdate.withSpec(
                        departures.applyTo(running, earlier).restoredSpec()));
    }

    static SortedMap<String, SwarmService> byName(Optional<KeptRelease> release) throws RemoteException {
        SortedMap<String, SwarmService> services = new TreeMap<>();
        if (release.isPresent()) {
            release.get().services().forEach(service -> services.put(service.name(), service));
        }
        return services;
    }

    /** Returns the services of a kept release, each with the name that its image has today. */
    static SortedMap<String, SwarmService> toRestore(ReadContext context, Optional<KeptRelease> release)
            throws RemoteException {
        SortedMap<String, SwarmService> services = byName(release);
        services.replaceAll((_, service) -> FirstImage.of(context, service)
                .map(first -> first.restoreIn(service))
                .orElse(service));
        return services;
    }
}
