package io.skep.swarm.secret;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.release.Release;
import io.skep.plans.release.ReleaseJournal;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.release.Transition;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.SwarmService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Which of the kept releases a rollback can still return to, and what must stay in the swarm for them: the configs of all, and the
 * secrets of the previous one.
 *
 * @param outdated the copies that no rollback can return to
 * @param contentIds the secrets and configs that must stay
 * @param spareContentIds the other secrets and configs that a copy names
 */
public record KeptReleases(List<KeptRelease> outdated, Set<String> contentIds, Set<String> spareContentIds) {

    public static KeptReleases read(EngineReader manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        List<KeptRelease> all = KeptRelease.list(manager, context.ownership());
        Map<String, ReleaseRecord> records = ReleaseJournal.of(context).records();
        Set<String> existing = all.isEmpty()
                ? Set.of()
                : SwarmService.list(manager).stream().map(SwarmService::name).collect(Collectors.toSet());
        KeptReleases result = new KeptReleases(new ArrayList<>(), new HashSet<>(), new HashSet<>());
        Set<String> seen = new HashSet<>();
        for (KeptRelease kept : all.reversed()) {
            Optional<ReleaseRecord> record = Optional.ofNullable(records.get(kept.subject()))
                    .filter(found ->
                            found.unfinished(Transition.Purpose.REMOVAL).isEmpty());
            List<SwarmService> services = kept.services();
            // The parts of an incomplete copy may still be on their way, if this run is writing it.
            boolean stays = record.map(found -> found.release(kept.number()).isPresent())
                            .orElseGet(() ->
                                    services.stream().map(SwarmService::name).anyMatch(existing::contains))
                    && (kept.isComplete()
                            ? seen.add(kept.subject() + " " + kept.number())
                            : !seen.contains(kept.subject() + " " + kept.number()));
            boolean keepsSecrets = stays
                    && record.map(found -> keepsSecrets(found, kept.number())).orElse(true);
            for (SwarmService service : services) {
                (stays ? result.contentIds : result.spareContentIds).addAll(ids(service, "Config"));
                (keepsSecrets ? result.contentIds : result.spareContentIds).addAll(ids(service, "Secret"));
            }
            if (!stays) {
                result.outdated.add(kept);
            }
        }
        result.spareContentIds.removeAll(result.contentIds);
        return result;
    }

    private static boolean keepsSecrets(ReleaseRecord record, long number) {
        return record.attempt()
                .map(attempt -> attempt.previous() == number)
                .orElseGet(() -> hasOwnSecrets(record, number));
    }

    /** Returns whether a rollback gives a release the secrets that it had. Any other release gets today's. */
    public static boolean hasOwnSecrets(ReleaseRecord record, long number) {
        Release latest = record.releases().getLast();
        return List.of(record.live(), latest.number(), latest.previous()).contains(number)
                || record.attempt()
                        .filter(attempt -> attempt.previous() == number)
                        .isPresent();
    }

    private static List<String> ids(SwarmService service, String kind) {
        JsonNode files = service.template().json().at("/ContainerSpec/" + kind + "s");
        return files.valueStream()
                .map(file -> file.path(kind + "ID").asString(""))
                .toList();
    }
}
