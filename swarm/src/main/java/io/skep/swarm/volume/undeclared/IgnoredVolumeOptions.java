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
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.SwarmVolume;
import io.skep.swarm.impact.HostSurvey;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of a change to a mount's volume driver or options that would have no effect. An engine uses those only to
 * create a volume. If it already has a volume of that name, the task gets the existing one.
 *
 * <p>For example, a mount of the NFS volume {@code uploads} gets a new server address. On each node that has run the
 * service before, the new tasks still use the old server.
 */
public final class IgnoredVolumeOptions implements PlanCheck {
    /** Reads the engines' volumes if a service defines one in a new way. */
    public static final Survey<?> SURVEY = Survey.ofChanges(Mismatches.class, IgnoredVolumeOptions::findMismatches);

    private static final int MAX_NAMES = 5;

    /** How a volume is created. The options may hold passwords, so they are neither stored nor shown. */
    private record Definition(String driver, Map<String, String> options) {
        static final Definition PLAIN = new Definition("local", Map.of());

        Definition {
            driver = driver.isEmpty() ? "local" : driver.replaceFirst(":latest$", "");
        }

        /** Returns empty if a part is unknown. */
        static Optional<Definition> of(ServiceSpec.Mount mount) {
            ServiceSpec.VolumeOptions volume = mount.volume();
            return volume.driver().isUnknown() || !volume.options().isComplete()
                    ? Optional.empty()
                    : Optional.of(new Definition(
                            volume.driver().known().orElse(""), volume.options().known()));
        }

        static Definition of(SwarmVolume volume) {
            return new Definition(
                    volume.driver(),
                    volume.json().path("Options").properties().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey,
                                    option -> option.getValue().asString(""))));
        }
    }

    /** A named volume that a service defines in another way than before. */
    private record Redefinition(Address service, String name, Definition next) {}

    /** The hosts whose engines have the volume with another definition. */
    private record Mismatch(Address service, String name, List<Address> hosts) {}

    private record Mismatches(List<Mismatch> all) {}

    private record VolumesOfHost(Address host, List<SwarmVolume> volumes) {
        boolean contradicts(Redefinition wanted) {
            return volumes.stream()
                    .anyMatch(volume -> !volume.isClusterVolume()
                            && volume.name().equals(wanted.name())
                            && !Definition.of(volume).equals(wanted.next()));
        }
    }

    private static Optional<Mismatches> findMismatches(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        List<Redefinition> redefinitions = changes.stream()
                .filter(change -> change.address().is(Kinds.SERVICE))
                .flatMap(IgnoredVolumeOptions::redefinitions)
                .toList();
        if (redefinitions.isEmpty()) {
            return Optional.empty();
        }
        List<VolumesOfHost> hosts =
                FanOut.map(HostSurvey.withEngines(context, changes), scope.parallelism(), host -> read(context, host));
        List<Mismatch> found = new ArrayList<>();
        for (Redefinition wanted : redefinitions) {
            List<Address> outdated = hosts.stream()
                    .filter(host -> host.contradicts(wanted))
                    .map(VolumesOfHost::host)
                    .toList();
            if (!outdated.isEmpty()) {
                found.add(new Mismatch(wanted.service(), wanted.name(), outdated));
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(new Mismatches(found));
    }

    private static Stream<Redefinition> redefinitions(Change change) {
        return switch (change) {
            case Change.Create create -> redefinitions(change.address(), Entries.NONE, create.after());
            case Change.Update update ->
                touchesMounts(update)
                        ? redefinitions(change.address(), update.before(), update.after())
                        : Stream.empty();
            case Change.Replace replace -> redefinitions(change.address(), replace.before(), replace.after());
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> Stream.empty();
        };
    }

    private static boolean touchesMounts(Change.Update update) {
        return update.differences().stream()
                .anyMatch(difference -> difference.path().startsWith("mount"));
    }

    private static Stream<Redefinition> redefinitions(Address service, Entries before, Entries after) {
        ServiceSpec former = ServiceSpec.of(before);
        Set<Redefinition> found = new LinkedHashSet<>();
        for (ServiceSpec.Mount mount : ServiceSpec.of(after).mounts()) {
            if (mount.type().equals("volume") && mount.rawSource() instanceof Value.Text) {
                String name = mount.source().get();
                Definition.of(mount)
                        .filter(next -> !next.equals(definitionIn(former, name)))
                        .ifPresent(next -> found.add(new Redefinition(service, name, next)));
            }
        }
        return found.stream();
    }

    private static Definition definitionIn(ServiceSpec service, String volume) {
        return service.mounts().stream()
                .filter(mount -> mount.source().is(volume))
                .findFirst()
                .flatMap(Definition::of)
                .orElse(Definition.PLAIN);
    }

    private static VolumesOfHost read(ReadContext context, Address host) throws InterruptedException {
        try {
            return new VolumesOfHost(host, SwarmVolume.listAll(HostEngines.reader(context, host)));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the volumes on " + host.label() + " were not listed: " + FailureMessage.of(e));
            return new VolumesOfHost(host, List.of());
        }
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.survey(Mismatches.class).stream()
                .flatMap(found -> found.all().stream())
                .flatMap(mismatch -> report(context, mismatch).stream())
                .toList();
    }

    private static Optional<Diagnostic> report(PlanContext context, Mismatch mismatch) {
        PlannedSwarm swarm = new PlannedSwarm(context);
        Placement placement = swarm.placementOf(
                ServiceSpec.of(context.spec(mismatch.service()).orElse(Entries.NONE)));
        List<String> hosts = swarm.nodes().stream()
                .filter(node -> node.after().isPresent() && !node.hostDestroyed() && node.mayReceive(placement))
                .map(node -> node.address().host())
                .filter(mismatch.hosts()::contains)
                .map(Address::label)
                .toList();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        Diagnostic warning = VolumeWarnings.OPTIONS_IGNORED
                .about(
                        mismatch.service(),
                        context.describe(mismatch.service()) + " mounts the volume \"" + mismatch.name()
                                + "\", which exists with another driver or other options on "
                                + Wording.list(hosts, MAX_NAMES)
                                + ". Docker does not change an existing volume, so a task there would still use the old one.")
                .withHint("Give the volume a new name, with \"name\" in a Compose file or \"source\" in a mount block."
                        + " The old volume and its data stay.");
        return Optional.of(warning);
    }
}
