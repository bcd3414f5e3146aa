package io.skep.cli.preload;

import io.skep.cli.warning.CommandWarnings;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.bundle.ImageTag;
import io.skep.provision.engine.PendingLoads;
import io.skep.provision.engine.PendingLoads.Cause;
import io.skep.provision.engine.PendingLoads.Load;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.placement.SwarmSurvey;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Warns of services that will not run the image that the plan loads under their tag: those that are pinned to a digest, and
 * those whose nodes get the tag from a registry.
 *
 * <p>skep cannot prevent the latter. A node skips the pull for a new task only if the image is named by its ID, which differs
 * between image stores, or by a digest, which {@code docker load} does not keep. Source: {@code pullImage} in Moby's
 * daemon/cluster/executor/container/adapter.go.
 */
public final class BypassedArchives implements PlanCheck {
    /** Reads which tags the plan's archives change. */
    public static final Survey<?> SURVEY = Survey.ofChanges(PendingLoads.class, BypassedArchives::readLoads);

    private static final int MAX_LISTED = 5;
    private static final String NEW_TAG =
            "To run the archive's image, save it under a tag that no registry has, and use that tag in the service.";

    /** @param digest the digest that the service has after the plan, or an empty string */
    private record Use(Address service, String digest, boolean inStack) {}

    private static Optional<PendingLoads> readLoads(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        if (scope.desired().apply(Kinds.SERVICE).isEmpty()) {
            return Optional.empty();
        }
        PendingLoads pending = PendingLoads.read(context, changes, scope.parallelism());
        return pending.loads().isEmpty() ? Optional.empty() : Optional.of(pending);
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Map<String, List<Load>> loadsByTag = context.survey(PendingLoads.class).stream()
                .flatMap(pending -> pending.loads().stream())
                .collect(Collectors.groupingBy(Load::tag));
        if (loadsByTag.isEmpty()) {
            return List.of();
        }
        List<Diagnostic> warnings = new ArrayList<>();
        usesByTag(context).forEach((tag, uses) -> {
            List<Load> loads = loadsByTag.getOrDefault(tag, List.of());
            pulledWarning(tag, uses, loads).ifPresent(warnings::add);
            pinnedWarning(tag, uses, loads).ifPresent(warnings::add);
        });
        return warnings;
    }

    /** Leaves out the services that ask for the registry's image, or that the plan moves to a digest. */
    private static Map<String, List<Use>> usesByTag(PlanContext context) {
        Map<String, String> running = context.survey(SwarmSurvey.class).stream()
                .flatMap(survey -> survey.services().stream())
                .collect(Collectors.toMap(SwarmService::name, SwarmService::image));
        Map<String, List<Use>> uses = new TreeMap<>();
        for (Address address : context.desiredAddresses(Kinds.SERVICE)) {
            Entries spec = context.spec(address).orElse(Entries.NONE);
            ServiceSpec service = ServiceSpec.of(spec);
            if (service.plainImage().isPresent() && !service.resolveImage().is(ImagePolicy.ALWAYS)) {
                ImageName planned = new ImageName(service.image().get());
                ImageName current = new ImageName(running.getOrDefault(
                        ObjectNames.dockerName(address), context.isStored(address) ? planned.text() : ""));
                if (planned.hasDigest() && !planned.digest().equals(current.digest())) {
                    continue;
                }
                // Only the swarm knows a digest that an apply resolved.
                boolean kept = current.withoutDigest().equals(planned)
                        && !(context.change(address) instanceof Change.Replace
                                && service.resolveImage().mayBe(ImagePolicy.NEVER));
                uses.computeIfAbsent(ImageTag.normalize(planned.text()), _ -> new ArrayList<>())
                        .add(new Use(address, (kept ? current : planned).digest(), service.isInStack()));
            }
        }
        return uses;
    }

    private static Optional<Diagnostic> pulledWarning(String tag, List<Use> uses, List<Load> loads) {
        List<Use> unpinned = uses.stream().filter(use -> use.digest().isEmpty()).toList();
        List<String> hosts = loads.stream()
                .filter(load -> load.cause() == Cause.PULLED)
                .map(load -> load.host().label())
                .distinct()
                .toList();
        if (unpinned.isEmpty() || hosts.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(CommandWarnings.PRELOADED_IMAGE_OVERRIDDEN
                .about(
                        unpinned.stream().map(Use::service).toList(),
                        Wording.list(hosts, MAX_LISTED) + " pulled " + tag
                                + " from a registry, in place of the archive's image, so the tasks of "
                                + names(unpinned)
                                + " run the registry's image. Loading the archive again does not change that.")
                .withHint(NEW_TAG + " To run the registry's image, " + registryAdvice(unpinned) + "."));
    }

    private static Optional<Diagnostic> pinnedWarning(String tag, List<Use> uses, List<Load> loads) {
        List<Use> pinned = uses.stream()
                .filter(use -> !use.digest().isEmpty())
                .filter(use -> loads.stream().noneMatch(load -> load.digests().contains(use.digest())))
                .toList();
        if (pinned.isEmpty() || loads.isEmpty()) {
            return Optional.empty();
        }
        boolean unbuilt = loads.stream().allMatch(load -> load.cause() == Cause.UNBUILT);
        return Optional.of(CommandWarnings.PRELOADED_IMAGE_UNUSED
                .about(
                        pinned.stream().map(Use::service).toList(),
                        "The plan " + (unbuilt ? "may load" : "loads") + " a new image as " + tag + ", but "
                                + pinned.stream()
                                        .map(use -> use.service() + " stays on " + use.digest())
                                        .collect(Collectors.joining(", and "))
                                + ".")
                .withHint(NEW_TAG + " Or push it to the registry, and " + registryAdvice(pinned) + "."));
    }

    /** A stack that runs an archive's image keeps it, whatever its resolve_image. */
    private static String registryAdvice(List<Use> uses) {
        return uses.stream().anyMatch(Use::inStack)
                ? "write its digest after the tag"
                : "set resolve_image = \"always\" or write its digest after the tag";
    }

    private static String names(List<Use> uses) {
        return Wording.list(uses.stream().map(Use::service).toList(), MAX_LISTED);
    }
}
