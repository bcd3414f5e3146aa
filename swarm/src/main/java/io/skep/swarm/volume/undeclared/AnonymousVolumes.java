package io.skep.swarm.volume.undeclared;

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
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.KnownImageVolumes;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.VolumeOutputs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what a plan must know about {@link ImageVolumes}, and refuses a new mount that an image's {@code VOLUME} would leave without
 * the service's data.
 */
public final class AnonymousVolumes implements PlanCheck {
    /** Reads the images of the services with mounts, and the files of the tasks that a plan may end. */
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
        Set<Address> changed = changes.stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .map(Change::address)
                .collect(Collectors.toSet());
        Map<Address, List<String>> belowMounts = belowMountsByService(context, scope, hostByVolume, changed);
        TaskFiles.Search tasks = TaskFiles.search(
                context, changed.isEmpty() ? List.of() : TaskFiles.hostsToSearch(context), scope.parallelism());
        return belowMounts.isEmpty()
                        && tasks.written().isEmpty()
                        && tasks.unsearched().isEmpty()
                ? Optional.empty()
                : Optional.of(new ImageVolumes(belowMounts, tasks));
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

    /** Looks at the services that change, and at those whose volumes may have backups. */
    private static Map<Address, List<String>> belowMountsByService(
            ReadContext context, SurveyScope scope, Map<String, Address> hostByVolume, Set<Address> changed)
            throws InterruptedException {
        List<Map.Entry<Address, Entries>> services = scope.desired().apply(Kinds.SERVICE).entrySet().stream()
                .filter(service -> !ImageVolumes.dataTargets(service.getValue()).isEmpty())
                .filter(service -> changed.contains(service.getKey())
                        || !LocalVolumeSpec.declaredIn(ServiceSpec.of(service.getValue()))
                                .isEmpty())
                .toList();
        List<List<String>> paths = FanOut.map(
                services,
                scope.parallelism(),
                service -> ImageVolumes.belowMounts(
                        service.getValue(), pathsOfImage(context, ServiceSpec.of(service.getValue()), hostByVolume)));
        Map<Address, List<String>> byService = new TreeMap<>();
        for (int index = 0; index < services.size(); index++) {
            if (!paths.get(index).isEmpty()) {
                byService.put(services.get(index).getKey(), paths.get(index));
            }
        }
        return byService;
    }

    /**
     * Returns the {@code VOLUME} paths of a service's image. It inspects the image on its volume's host, or else on a manager. If
     * neither has the image yet, and it is not well known, the apply makes this check.
     */
    private static Collection<String> pathsOfImage(ReadContext context, ServiceSpec service, Map<String, Address> hosts)
            throws InterruptedException {
        ImageName image = new ImageName(service.image().known().orElse(""));
        Optional<Address> host = LocalVolumeSpec.declaredIn(service).stream()
                .flatMap(name -> Stream.ofNullable(hosts.get(name)))
                .filter(each -> context.observed(each.engine()) instanceof Observed.Present)
                .findFirst();
        Optional<Collection<String>> paths = Optional.empty();
        try {
            if (host.isPresent()) {
                paths = ImageVolumes.read(HostEngines.reader(context, host.get()), image);
            }
            Optional<Managers.SearchResult.Reached> manager = Managers.remembered(context);
            if (paths.isEmpty() && manager.isPresent()) {
                paths = ImageVolumes.read(manager.get().engine(), image);
            }
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the volumes that an image declares were not checked: " + FailureMessage.of(e));
        }
        return paths.orElseGet(() -> KnownImageVolumes.of(image));
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        context.survey(ImageVolumes.class)
                .map(ImageVolumes::belowMounts)
                .orElse(Map.of())
                .forEach((service, paths) -> paths.forEach(path -> warnings.add(warning(context, service, path))));
        return warnings;
    }

    /** Only a new mount is refused. The files of a service that runs are kept where they are. */
    private static Diagnostic warning(PlanContext context, Address service, String path) {
        Diagnostic warning = ImageVolumes.warning(
                service, context.describe(service), context.spec(service).orElse(Entries.NONE), path);
        boolean isNew = context.change(service).builds()
                && ImageVolumes.dataTargets(context.valuesBefore(service).orElse(Entries.NONE)).stream()
                        .noneMatch(target -> path.startsWith(target + "/"));
        return isNew ? warning : warning.withoutRefusal();
    }
}
