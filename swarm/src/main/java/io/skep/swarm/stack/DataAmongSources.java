package io.skep.swarm.stack;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.ListedContainer;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.stack.adapt.SourceMounts;
import io.skep.swarm.stack.local.EditableFiles;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Refuses a run that ends a single task which has written data where {@link SourceMounts} has dropped a mount. Under Docker Compose,
 * those files would be in the project's directory, and would last.
 */
public final class DataAmongSources implements PlanCheck {
    public static final Survey<?> SURVEY = Survey.ofChanges(
            Found.class,
            (context, scope, changes) ->
                    changes.stream().allMatch(Change.NoOp.class::isInstance) ? Optional.empty() : read(context, scope));

    public static final Survey<?> COMMAND_SURVEY = Survey.ofCommand(Found.class, DataAmongSources::read);

    /** The {@code Kind} of a container's change that deletes a file. */
    private static final int DELETED = 2;

    record Found(List<Written> tasks) {}

    record Written(Address service, Address host, String container, List<String> files) {}

    private static Optional<Found> read(ReadContext context, SurveyScope scope) throws InterruptedException {
        Map<Address, Entries> desired = scope.desired().apply(Kinds.SERVICE);
        Map<Address, List<String>> targets = new TreeMap<>();
        for (Address service : context.outputs(Kinds.SERVICE).keySet()) {
            if (context.observed(service) instanceof Observed.Present present) {
                List<String> dropped = Stream.of(present.values(), desired.getOrDefault(service, Entries.NONE))
                        .flatMap(values -> SourceMounts.droppedTargets(ServiceSpec.of(values)).stream())
                        .distinct()
                        .toList();
                if (!dropped.isEmpty()) {
                    targets.put(service, dropped);
                }
            }
        }
        List<Address> hosts = targets.isEmpty() ? List.of() : TaskFiles.hostsToSearch(context);
        List<Written> written = FanOut.map(hosts, scope.parallelism(), host -> search(context, host, targets)).stream()
                .flatMap(List::stream)
                .toList();
        return written.isEmpty() ? Optional.empty() : Optional.of(new Found(written));
    }

    private static List<Written> search(ReadContext context, Address host, Map<Address, List<String>> targets)
            throws InterruptedException {
        List<Written> found = new ArrayList<>();
        try {
            EngineReader engine = HostEngines.reader(context, host);
            for (ListedContainer task : engine.containers(/* all= */ false)) {
                for (Map.Entry<Address, List<String>> service : targets.entrySet()) {
                    if (task.serviceName().equals(ObjectNames.dockerName(service.getKey()))) {
                        List<String> files = dataOf(engine, task, service.getValue());
                        if (!files.isEmpty()) {
                            found.add(new Written(service.getKey(), host, task.name(), files));
                        }
                    }
                }
            }
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "the tasks on " + host.label() + " were not searched for data: " + FailureMessage.of(e));
        }
        return found;
    }

    private static List<String> dataOf(EngineReader engine, ListedContainer task, List<String> targets)
            throws RemoteException, InterruptedException {
        return engine.get(ApiPath.to("/containers", task.id(), "changes"))
                .valueStream()
                .filter(change -> change.path("Kind").asInt(0) != DELETED)
                .map(change -> change.path("Path").asString(""))
                .filter(path -> targets.stream()
                        .anyMatch(target -> path.startsWith(target + "/")
                                && EditableFiles.isData(path.substring(target.length() + 1))))
                // The engine creates the directories that lead to a mount.
                .filter(path -> task.mounts()
                        .noneMatch(mount -> (mount.path("Destination").asString("") + "/").startsWith(path + "/")))
                .sorted()
                .toList();
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.survey(Found.class).stream()
                .flatMap(found -> found.tasks().stream())
                .filter(task -> new PlannedSwarm(context)
                        .singleTasksEndedOn(task.host())
                        .contains(task.service()))
                .map(DataAmongSources::refusal)
                .toList();
    }

    private static Diagnostic refusal(Written task) {
        return VolumeWarnings.DATA_NOT_MOUNTED
                .about(
                        task.service(),
                        "The task of the service " + ObjectNames.dockerName(task.service()) + " has written "
                                + Wording.list(task.files(), 3) + " among its sources, which are not mounted."
                                + " This plan ends that task, and no other gets the files.")
                .withHint("Copy them out of the container " + task.container() + " on "
                        + task.host().label() + " with `docker cp`, and give them a mount of their own."
                        + " Then accept this hazard once, and copy them into that mount.");
    }
}
