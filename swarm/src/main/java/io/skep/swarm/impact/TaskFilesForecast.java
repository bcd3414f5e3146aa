package io.skep.swarm.impact;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.ServiceUpdate;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** Makes a saved plan stale if a task that it ends has since written to an anonymous volume that the plan found empty. */
public final class TaskFilesForecast implements Forecast.Surveyed {
    /** Stores nothing, because {@link SwarmImpact} has the losses that the plan lists. */
    @Override
    public Entries forecast(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects) {
        return Entries.NONE;
    }

    @Override
    public List<String> unforeseenLosses(
            ReadContext context, int parallelism, List<Change> changes, PlanEffects effects, Entries forecasts)
            throws InterruptedException {
        List<ServiceImpact> services =
                SwarmImpact.fromStored(forecasts).map(SwarmImpact::services).orElse(List.of());
        if (services.isEmpty()) {
            return List.of();
        }
        return TaskFiles.search(context, TaskFiles.hostsToSearch(context), parallelism).stream()
                .filter(files -> !files.disposable() && !isKept(files, changes))
                .filter(files -> services.stream().anyMatch(service -> isUnforeseen(files, service, effects)))
                .map(files -> "the files of " + files.service() + " in " + files.path())
                .distinct()
                .toList();
    }

    private static boolean isUnforeseen(TaskFiles files, ServiceImpact service, PlanEffects effects) {
        return ObjectNames.dockerName(service.service()).equals(files.service())
                && endsTaskOn(files.host(), service.effects(), effects)
                && !service.erased().contains(ServiceImpact.ANONYMOUS + files.path());
    }

    private static boolean isKept(TaskFiles files, List<Change> changes) {
        return changes.stream()
                .filter(change -> change.address().is(Kinds.SERVICE))
                .flatMap(change -> new ServiceUpdate(change.address(), Optional.empty(), change).after().stream())
                .anyMatch(spec -> files.isKeptBy(ServiceSpec.of(spec)));
    }

    /** Returns whether a plan may end a service's task on a host, whatever the service's placement is. */
    static boolean endsTaskOn(Address host, List<TaskStop> stops, PlanEffects effects) {
        return effects.interrupts(host)
                || stops.stream().anyMatch(stop -> stop != TaskStop.RELOCATE && stop != TaskStop.RESCHEDULE);
    }
}
