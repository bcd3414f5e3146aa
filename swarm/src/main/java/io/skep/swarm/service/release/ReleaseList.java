package io.skep.swarm.service.release;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.release.Release;
import io.skep.plans.release.Transition;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.release.ReleaseState.Member;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The releases of a stack, with their images.
 *
 * @param entries the newest first
 */
public record ReleaseList(ReleaseState state, List<Entry> entries) {
    private static final String SENSITIVE = "(sensitive value)";

    /** Where a release stands. */
    public enum Standing {
        /** It has failed, was interrupted or is still running. */
        UNFINISHED,
        LIVE,
        /** A rollback to it has not finished. */
        RESTORING,
        KEPT,
        /** The swarm no longer has its specs, so no rollback can return to it. */
        LOST
    }

    /** A release, and the image of each service by its name. */
    public record Entry(Release release, Standing standing, SortedMap<String, String> images) {}

    /** Reads the releases of these stacks from a manager. */
    public static List<ReleaseList> read(ReadContext context, List<ReleaseState> states)
            throws RemoteException, InterruptedException {
        Optional<EngineReader> manager = Managers.require(context).map(reached -> reached.engine());
        List<KeptRelease> kept = manager.isEmpty() ? List.of() : KeptRelease.list(manager.get(), context.ownership());
        Map<String, SwarmService> running = new HashMap<>();
        if (manager.isPresent()) {
            SwarmService.list(manager.get()).forEach(service -> running.put(service.name(), service));
        }
        List<ReleaseList> lists = new ArrayList<>();
        for (ReleaseState state : states) {
            lists.add(of(state, kept, running));
        }
        return lists;
    }

    private static ReleaseList of(ReleaseState state, List<KeptRelease> kept, Map<String, SwarmService> running)
            throws RemoteException {
        List<Entry> entries = new ArrayList<>();
        state.record()
                .attempt()
                .ifPresent(attempt -> entries.add(new Entry(attempt, Standing.UNFINISHED, new TreeMap<>())));
        boolean isWhole =
                state.record().unfinished().filter(Transition::hasBegun).isEmpty();
        Set<String> sensitive = state.services().stream()
                .filter(ReleaseList::hasSensitiveImage)
                .map(Member::name)
                .collect(Collectors.toSet());
        for (Release release : state.record().releases().reversed()) {
            Optional<KeptRelease> copy = KeptRelease.find(kept, state.subject().toString(), release.number());
            boolean isLive = release.number() == state.record().live();
            List<SwarmService> services = isLive && (isWhole || copy.isEmpty())
                    ? state.services().stream()
                            .filter(member -> !member.isMigration() && running.containsKey(member.name()))
                            .map(member -> running.get(member.name()))
                            .toList()
                    : List.copyOf(RestoredSpecs.byName(copy).values());
            SortedMap<String, String> images = new TreeMap<>();
            services.forEach(service ->
                    images.put(service.name(), sensitive.contains(service.name()) ? SENSITIVE : service.image()));
            Standing other = copy.isEmpty() ? Standing.LOST : Standing.KEPT;
            boolean isRestoring = !state.record().notRestored().isEmpty()
                    && release.number() == state.record().lastGood();
            entries.add(new Entry(release, isLive ? Standing.LIVE : isRestoring ? Standing.RESTORING : other, images));
        }
        return new ReleaseList(state, entries);
    }

    /** Returns the image of a service in any release, unless the topology hides it. */
    public static String shownImage(Member member, SwarmService service) {
        return hasSensitiveImage(member) ? SENSITIVE : service.image();
    }

    private static boolean hasSensitiveImage(Member member) {
        return OpaqueValues.containsSecret(ServiceSpec.of(member.spec()).rawImage());
    }
}
