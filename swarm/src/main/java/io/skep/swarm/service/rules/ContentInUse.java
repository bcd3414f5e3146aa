package io.skep.swarm.service.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports a secret or config that the plan removes or rotates while a service still uses it. The swarm would refuse the
 * removal.
 *
 * <p>It is an error if the service is in the topology but left out of the plan, as {@code -target} can do. It is a
 * warning if skep does not manage the service, because the topology's own services still get the rotated secret.
 */
public final class ContentInUse implements PlanCheck {
    private static final int MAX_NAMES = 5;

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> diagnostics = servicesLeftOut(context);
        List<SwarmService> unmanaged = unmanagedServices(context);
        Stream.of(Kinds.SECRET, Kinds.CONFIG)
                .flatMap(kind -> context.addresses(kind).stream())
                .filter(content -> context.change(content) instanceof Change.Delete
                        || context.change(content) instanceof Change.Replace)
                .forEach(content -> unmanagedUsers(context, content, unmanaged)
                        .map(warning -> context.isLeftOver(content) ? warning.withoutRefusal() : warning)
                        .ifPresent(diagnostics::add));
        return diagnostics;
    }

    /**
     * Returns the swarm's services that skep does not manage. Returns none if the plan removes every node, because
     * those services then end with the swarm.
     */
    private static List<SwarmService> unmanagedServices(PlanContext context) {
        if (context.addresses(Kinds.NODE).stream().allMatch(node -> context.change(node) instanceof Change.Delete)) {
            return List.of();
        }
        Set<String> managed = ObjectNames.dockerNames(context.addresses(Kinds.SERVICE));
        return context.survey(SwarmSnapshot.class).stream()
                .flatMap(survey -> survey.services().stream())
                .filter(service -> !managed.contains(service.name()) && !OneOff.is(service))
                .toList();
    }

    private static Optional<Diagnostic> unmanagedUsers(
            PlanContext context, Address content, List<SwarmService> unmanaged) {
        if (!(context.observed(content) instanceof Observed.Present present)) {
            return Optional.empty();
        }
        ObjectOutputs object = ObjectOutputs.of(present.outputs());
        List<String> users = unmanaged.stream()
                .filter(service -> object.id()
                        .filter(service.template().contentIds()::contains)
                        .isPresent())
                .map(SwarmService::name)
                .sorted()
                .toList();
        if (users.isEmpty()) {
            return Optional.empty();
        }
        String kind = content.kind();
        String name = object.name().orElse(ObjectNames.dockerName(content));
        return Optional.of(ClusterWarnings.OBJECT_IN_USE
                .about(
                        content,
                        "This plan removes the " + kind + " " + name + ", which is also used by the "
                                + Wording.plural(users.size(), "service") + " " + Wording.list(users, MAX_NAMES)
                                + " outside the topology. The apply fails at the removal.")
                .withSummary("Secret or config is still in use")
                .withHint("Run `docker service update --" + kind + "-rm " + name + " " + users.getFirst()
                        + "`, with `--" + kind
                        + "-add` for the new version once apply has created it. Or import the service, so that skep"
                        + " updates it too."));
    }

    /** Returns an error for each service that the plan leaves unchanged while it removes a secret or config of it. */
    private static List<Diagnostic> servicesLeftOut(PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            // What a held service uses is kept for it.
            if (!(context.change(service) instanceof Change.NoOp) || context.isHeld(service)) {
                continue;
            }
            for (Address content :
                    ServiceSpec.of(context.spec(service).orElse(Entries.NONE)).contents()) {
                Change change = context.change(content);
                // The planner keeps the old version of a rotated secret or config for a deferred service.
                boolean keepsOld = context.isDeferred(service)
                        && change instanceof Change.Replace replace
                        && replace.createBeforeDestroy();
                if (change instanceof Change.Delete || (change instanceof Change.Replace && !keepsOld)) {
                    errors.add(Diagnostic.error(
                                    "A service still uses " + content,
                                    "This plan removes the current " + content + ", but does not update " + service
                                            + ", which uses it. The swarm would refuse the removal.")
                            .with(List.of(NextStep.manual(
                                    "Include the service in the plan, with -target=" + service + "."))));
                }
            }
        }
        return errors;
    }
}
