package io.skep.swarm.volume.undeclared;

import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.PlannedImplication.Draft;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.HostSurvey;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.VolumeCopy;
import io.skep.swarm.volume.copy.VolumeUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the {@link KeptVolumes} that a new service had before it was removed or destroyed. Neither the topology nor the state names
 * them, so this goes by the hosts' {@linkplain VolumeUse notes}.
 */
final class ReturningVolumes {

    private ReturningVolumes() {}

    static Map<Address, KeptVolumes> find(Draft draft) throws InterruptedException {
        PlanContext plan = draft.changes();
        List<Address> created = plan.desiredAddresses(Kinds.SERVICE).stream()
                .filter(service -> plan.change(service) instanceof Change.Create && !plan.isStored(service))
                .filter(service -> KeptVolumes.hasSingleTask(ServiceSpec.of(spec(plan, service))))
                .toList();
        if (created.isEmpty()) {
            return Map.of();
        }
        Set<String> mounted = plan.desiredAddresses(Kinds.SERVICE).stream()
                .flatMap(service -> LocalVolumeSpec.mountedBy(ServiceSpec.of(spec(plan, service))).stream())
                .collect(Collectors.toSet());
        List<Change> engines =
                plan.desiredAddresses(Kinds.ENGINE).stream().map(plan::change).toList();
        List<List<String>> unused = FanOut.map(
                        HostSurvey.withEngines(draft.reads(), engines),
                        draft.parallelism(),
                        host -> VolumeCopy.readSources(draft.reads(), host, List.of()))
                .stream()
                .flatMap(Optional::stream)
                .flatMap(answer -> answer.wordsOf("unused"))
                .filter(words -> !mounted.contains(words.getFirst()))
                .toList();
        Map<Address, KeptVolumes> found = new TreeMap<>();
        created.forEach(service -> found.put(service, of(draft, service, unused)));
        return found;
    }

    /** Each unused volume is given as its name, followed by its notes. */
    private static KeptVolumes of(Draft draft, Address service, List<List<String>> unused) {
        SortedMap<String, SortedSet<String>> candidates = new TreeMap<>();
        for (List<String> words : unused) {
            words.stream()
                    .skip(1)
                    .flatMap(note -> VolumeUse.keptPath(note, service).stream())
                    .forEach(path -> candidates
                            .computeIfAbsent(path, _ -> new TreeSet<>())
                            .add(words.getFirst()));
        }
        Entries spec = spec(draft.changes(), service);
        SortedMap<String, String> byPath = new TreeMap<>();
        candidates.forEach((path, volumes) -> {
            if (volumes.size() == 1) {
                byPath.put(path, volumes.first());
            } else if (!KeptVolumes.isGivenUp(spec, path) && !KeptVolumes.hasOtherSource(spec, path)) {
                draft.report(
                        service,
                        Diagnostic.error(
                                        "Service has several former volumes",
                                        "The service " + ObjectNames.dockerName(service) + " has had files at " + path
                                                + " in each of the volumes " + String.join(", ", volumes) + ".")
                                .withHint("Mount the right one at that path, by its name."));
            }
        });
        return new KeptVolumes(byPath);
    }

    private static Entries spec(PlanContext plan, Address service) {
        return plan.spec(service).orElse(Entries.NONE);
    }
}
