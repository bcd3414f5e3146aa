package io.skep.swarm.impact;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.ServiceUpdate;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Makes a saved plan stale if a task that it ends has since written to an anonymous volume that the plan found empty. */
public final class TaskFilesForecast implements Forecast.Surveyed {
    private static final String FOUND = "task_files";

    /**
     * What a plan does to the tasks of one service.
     *
     * @param running the nodes that may run them, if skep manages the service
     * @param displaced the nodes on which their placement lets the plan end them
     */
    record Tasks(
            PlanContext context,
            ServiceUpdate update,
            List<TaskStop> stops,
            Supplier<Stream<PlannedNode>> running,
            Supplier<Stream<PlannedNode>> displaced) {

        /** Returns the files in anonymous volumes that would be erased, because the plan may end their tasks. */
        List<TaskFiles> erasedFiles() {
            ServiceSpec after = ServiceSpec.of(update.after().orElse(Entries.NONE));
            return written()
                    .filter(files -> !files.isKeptBy(after) && !isKeptByCommand(files) && mayEndOn(files.host()))
                    .toList();
        }

        /** Returns the spec by which the tasks are replaced. Files that a command keeps change the update order. */
        Entries replacingSpec() {
            return KeptVolumes.of(written().filter(this::isKeptByCommand).toList())
                    .addTo(update.after().orElse(before()));
        }

        private Stream<TaskFiles> written() {
            String name = ObjectNames.dockerName(update.address());
            return ImageVolumes.writtenBefore(context).stream()
                    .filter(files -> files.service().equals(name));
        }

        /** A command that restarts a single task keeps its files first. */
        private boolean isKeptByCommand(TaskFiles files) {
            return context.isCommand() && stops.contains(TaskStop.RESTART) && files.matterTo(before());
        }

        boolean isSingle() {
            return update.before().isPresent() && KeptVolumes.hasSingleTask(ServiceSpec.of(before()));
        }

        /** Returns the service if the topology goes on having it, and the plan may end its only task on a host. */
        Optional<Address> ifSingleEndsOn(Address host) {
            return Optional.of(update.address())
                    .filter(_ -> isSingle() && update.after().isPresent() && includes(running, host) && mayEndOn(host));
        }

        private boolean mayEndOn(Address host) {
            // A drain may start extra tasks first. The swarm then chooses the ones that end, on any node.
            boolean mayEndAfterSurge = stops.contains(TaskStop.RESCHEDULE)
                    && ServiceSpec.of(before()).knownReplicas().orElse(0L) > 1;
            return endsTaskOn(host, stops, context.effects()) || mayEndAfterSurge || includes(displaced, host);
        }

        private Entries before() {
            return update.before().orElse(Entries.NONE);
        }

        private static boolean includes(Supplier<Stream<PlannedNode>> nodes, Address host) {
            return nodes.get().anyMatch(node -> node.address().host().equals(host));
        }
    }

    /**
     * {@link SwarmImpact} has the losses that a plan lists, and its changes have the volumes that it keeps. A command has no changes, so
     * this stores the volumes that it has found.
     */
    @Override
    public Entries forecast(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects)
            throws InterruptedException {
        if (!changes.stream().allMatch(Change.NoOp.class::isInstance)) {
            return Entries.NONE;
        }
        List<String> found =
                written(context, scope.parallelism()).map(TaskFiles::volume).toList();
        return found.isEmpty() ? Entries.NONE : Entries.NONE.with(FOUND, Values.texts(found));
    }

    private static Stream<TaskFiles> written(ReadContext context, int parallelism) throws InterruptedException {
        return TaskFiles.search(context, TaskFiles.hostsToSearch(context), parallelism).written().stream();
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
        List<String> found = Values.textsOf(forecasts, FOUND);
        return written(context, parallelism)
                .filter(files -> !files.disposable() && !found.contains(files.volume()))
                .filter(files -> !isKept(context, files, changes))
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

    private static boolean isKept(ReadContext context, TaskFiles files, List<Change> changes) {
        return changes.stream()
                .filter(change -> change.address().is(Kinds.SERVICE))
                .flatMap(change -> new ServiceUpdate(change.address(), valuesOf(context, change.address()), change)
                        .after().stream())
                .anyMatch(spec -> files.isKeptBy(ServiceSpec.of(spec)));
    }

    private static Optional<Entries> valuesOf(ReadContext context, Address service) {
        return context.observed(service) instanceof Observed.Present present
                ? Optional.of(present.values())
                : Optional.empty();
    }

    /** Returns whether a plan may end a service's task on a host, whatever the service's placement is. */
    private static boolean endsTaskOn(Address host, List<TaskStop> stops, PlanEffects effects) {
        return effects.interrupts(host)
                || stops.stream().anyMatch(stop -> stop != TaskStop.RELOCATE && stop != TaskStop.RESCHEDULE);
    }
}
