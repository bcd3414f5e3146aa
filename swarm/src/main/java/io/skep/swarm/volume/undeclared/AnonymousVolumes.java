package io.skep.swarm.volume.undeclared;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.VolumeOutputs;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Warns if a plan ends a task that has files in an anonymous volume. See {@link ImageVolumes}. A service with a declared
 * volume is meant to keep its data, so every plan warns of its anonymous volumes.
 */
public final class AnonymousVolumes implements PlanCheck {
    /** Reads the images of the services with declared volumes, and the files of the tasks that a plan may end. */
    public static final Survey<?> SURVEY = Survey.ofChanges(ImageVolumes.class, AnonymousVolumes::findImageVolumes);

    /** Reads the files of all tasks for a command, which may end tasks although it has no changes. */
    public static final Survey<?> COMMAND_SURVEY = Survey.ofCommand(
            ImageVolumes.BeforeCommand.class,
            (context, scope) -> Optional.of(new ImageVolumes.BeforeCommand(
                    TaskFiles.search(context, TaskFiles.hostsToSearch(context), scope.parallelism()))));

    /** Returns a declared volume as it was observed, if tasks can be running on it. */
    public static Optional<LocalVolumeSpec> inUse(Observed observed) {
        return observed instanceof Observed.Present present
                ? LocalVolumeSpec.ifLocal(present.values())
                        .filter(volume -> volume.status() == LocalVolumeSpec.Status.ACTIVE
                                || volume.status() == LocalVolumeSpec.Status.UNDECLARED)
                : Optional.empty();
    }

    private static Optional<ImageVolumes> findImageVolumes(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        SortedMap<Address, Entries> desired = scope.desired().apply(Kinds.VOLUME);
        List<LocalVolumeSpec> used = Stream.concat(
                        context.outputs(Kinds.VOLUME).keySet().stream(), desired.keySet().stream())
                .distinct()
                .flatMap(volume -> mayBeInUse(context, volume, desired).stream())
                .toList();
        // The host that has a volume now wins over the one that the topology names.
        SortedMap<String, Address> hostByVolume = new TreeMap<>();
        for (Entries spec : desired.values()) {
            LocalVolumeSpec.ifLocal(spec).ifPresent(volume -> hostByVolume.put(volume.name(), volume.hostAddress()));
        }
        used.forEach(volume -> hostByVolume.put(volume.name(), volume.hostAddress()));
        Map<Address, List<String>> uncovered =
                hostByVolume.isEmpty() ? Map.of() : uncoveredByService(context, scope, hostByVolume);
        boolean hasChanges = !changes.stream().allMatch(Change.NoOp.class::isInstance);
        List<Address> hosts = hasChanges
                ? TaskFiles.hostsToSearch(context)
                : used.stream().map(LocalVolumeSpec::hostAddress).distinct().toList();
        List<TaskFiles> written = TaskFiles.search(context, hosts, scope.parallelism());
        return uncovered.isEmpty() && written.isEmpty()
                ? Optional.empty()
                : Optional.of(new ImageVolumes(uncovered, written));
    }

    /** A refresh cannot locate a volume while the swarm has no leader, but the tasks on its last host still run. */
    private static Optional<LocalVolumeSpec> mayBeInUse(
            ReadContext context, Address volume, Map<Address, Entries> specs) {
        if (!(context.observed(volume) instanceof Observed.Unreachable)) {
            return inUse(context.observed(volume));
        }
        return Optional.ofNullable(specs.get(volume))
                .flatMap(LocalVolumeSpec::ifLocal)
                .filter(spec -> VolumeOutputs.of(context.outputs(volume)).isHeldBy(context, spec.hostAddress()))
                .filter(spec -> context.observed(spec.hostAddress().engine()) instanceof Observed.Present);
    }

    private static Map<Address, List<String>> uncoveredByService(
            ReadContext context, SurveyScope scope, Map<String, Address> hostByVolume) throws InterruptedException {
        List<Map.Entry<Address, Entries>> services =
                List.copyOf(scope.desired().apply(Kinds.SERVICE).entrySet());
        List<List<String>> paths = FanOut.map(
                services,
                scope.parallelism(),
                service -> uncovered(context, ServiceSpec.of(service.getValue()), hostByVolume));
        Map<Address, List<String>> byService = new TreeMap<>();
        for (int index = 0; index < services.size(); index++) {
            if (!paths.get(index).isEmpty()) {
                byService.put(services.get(index).getKey(), paths.get(index));
            }
        }
        return byService;
    }

    /**
     * Returns the {@code VOLUME} paths of a service's image that no mount covers. It inspects the image on the volume's
     * host, or else on a manager. If neither has the image yet, the apply makes this check.
     */
    private static List<String> uncovered(ReadContext context, ServiceSpec service, Map<String, Address> hosts)
            throws InterruptedException {
        Optional<Address> host = LocalVolumeSpec.declaredIn(service).stream()
                .flatMap(name -> Stream.ofNullable(hosts.get(name)))
                .findFirst();
        if (host.isEmpty()) {
            return List.of();
        }
        try {
            Optional<List<String>> paths = context.observed(host.get().engine()) instanceof Observed.Present
                    ? ImageVolumes.read(HostEngines.reader(context, host.get()), service)
                    : Optional.empty();
            Optional<Managers.SearchResult.Reached> manager = Managers.remembered(context);
            if (paths.isEmpty() && manager.isPresent()) {
                paths = ImageVolumes.read(manager.get().engine(), service);
            }
            return paths.orElse(List.of());
        } catch (RemoteException e) {
            context.warnNow(CHECK_SKIPPED, "the volumes that an image declares were not checked: " + ErrorText.of(e));
            return List.of();
        }
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        Map<Address, List<String>> uncovered =
                context.survey(ImageVolumes.class).map(ImageVolumes::uncovered).orElse(Map.of());
        uncovered.forEach((service, paths) -> paths.forEach(path -> warnings.add(
                ImageVolumes.warning(service, context.describe(service), desired(context, service), path))));

        List<TaskFiles> written = ImageVolumes.writtenBefore(context);
        List<TaskFiles> erased = written.isEmpty() ? List.of() : new PlannedSwarm(context).erasedFiles();
        FilesAtRisk.byService(erased).forEach(files -> warnings.add(lossWarning(context, files)));
        List<TaskFiles> remaining = written.stream()
                .filter(files -> !erased.contains(files) && isBesideDeclaredVolume(context, files))
                .toList();
        FilesAtRisk.byService(remaining)
                .forEach(files -> warnings.add(warning(context, files, "The next task starts without them.")));
        return warnings;
    }

    private static ServiceSpec desired(PlanContext context, Address service) {
        return ServiceSpec.of(context.spec(service).orElse(Entries.NONE));
    }

    private static boolean isBesideDeclaredVolume(PlanContext context, TaskFiles files) {
        return servicesNamed(context, files.service()).stream()
                .map(service -> desired(context, service))
                .anyMatch(spec -> !LocalVolumeSpec.declaredIn(spec).isEmpty() && !files.isKeptBy(spec));
    }

    private static Diagnostic lossWarning(PlanContext context, FilesAtRisk atRisk) {
        String end = atRisk.files().stream()
                .map(TaskFiles::host)
                .filter(context.effects()::interrupts)
                .findFirst()
                .map(host -> "That task ends when " + host.label() + " goes out of service")
                .orElse("This plan may end that task");
        return warning(context, atRisk, end + ", and no other task gets them.")
                .withSummary("Data will be lost for good");
    }

    private static List<Address> servicesNamed(PlanContext context, String name) {
        return context.addresses(Kinds.SERVICE).stream()
                .filter(service -> ObjectNames.dockerName(service).equals(name))
                .toList();
    }

    private static Diagnostic warning(PlanContext context, FilesAtRisk atRisk, String consequence) {
        List<Address> services = servicesNamed(context, atRisk.service());
        boolean isRemoved = services.stream().anyMatch(service -> context.change(service) instanceof Change.Delete);
        return VolumeWarnings.DATA_IN_ANONYMOUS_VOLUME
                .about(
                        services,
                        "A task of the service " + atRisk.service() + " has written files to " + atRisk.paths()
                                + ", which no declared volume holds. " + consequence)
                .withHint(services.isEmpty() || isRemoved ? atRisk.howToCopy() : atRisk.howToKeep());
    }
}
