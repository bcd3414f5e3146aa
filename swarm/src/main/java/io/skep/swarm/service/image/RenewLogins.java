package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Gives the swarm this machine's registry logins for the services that an apply leaves as they are. The swarm never shows the login
 * that it has, and a token or a colleague's login differs every time, so no plan can call it a change. Instead, the step follows a
 * change of a service or of a node's images. A failure only warns, because that change is done.
 *
 * @param address the resource whose change the step follows
 * @param spec the services
 */
public record RenewLogins(Address address, Entries spec) implements ObjectStep, Step.Harmless, Step.Interruptible {

    public static final Survey<?> SURVEY = Survey.ofChanges(LoggedIn.class, RenewLogins::survey);

    private static final String SERVICES = "services";

    /** The steps of these kinds may move or update the tasks of a service that has no change itself. */
    private static final Set<String> MOVING_TASKS =
            Set.of(Kinds.HOST, Kinds.ENGINE, Kinds.SWARM, Kinds.NODE, Kinds.VOLUME, Kinds.NETWORK);

    /** The unchanged services for whose registries this machine has a login. */
    private record LoggedIn(List<Address> services) {}

    private record Carrier(Optional<Address> address) {}

    private static Optional<LoggedIn> survey(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        Set<Address> changed = changes.stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .map(Change::address)
                .collect(Collectors.toSet());
        if (changed.stream().noneMatch(address -> address.is(Kinds.SERVICE) || address.is(Kinds.NODE_IMAGES))
                || changed.stream().anyMatch(address -> MOVING_TASKS.contains(address.kind()))) {
            return Optional.empty();
        }
        List<Address> services = new ArrayList<>();
        for (Map.Entry<Address, Entries> desired :
                scope.desired().apply(Kinds.SERVICE).entrySet()) {
            ServiceSpec service = ServiceSpec.of(desired.getValue());
            // Any update runs a job again.
            if (!changed.contains(desired.getKey())
                    && service.registryAuth().is(true)
                    && !service.mode().isJob()
                    && service.schedule().isEmpty()
                    && context.observed(desired.getKey()) instanceof Observed.Present present
                    && hasLogin(context, ServiceSpec.of(present.values()))) {
                services.add(desired.getKey());
            }
        }
        return services.isEmpty() ? Optional.empty() : Optional.of(new LoggedIn(services));
    }

    private static boolean hasLogin(ReadContext context, ServiceSpec service) throws InterruptedException {
        ImageName image = new ImageName(service.image().known().orElse(""));
        try {
            return !image.text().isEmpty()
                    && !image.isBuilt()
                    && !Registry.authFor(context, image).equals(RegistryAuth.NONE);
        } catch (RemoteException _) {
            // The swarm keeps its login. A change that needs this machine's reports why it cannot be read.
            return false;
        }
    }

    /** Returns the step if it is to follow this resource's change. A plan has at most one. */
    public static List<Step> plan(Address changed, PlanContext context) {
        Optional<LoggedIn> found = context.survey(LoggedIn.class);
        if (found.isEmpty()
                || !context.once(Carrier.class, () -> carrier(context))
                        .address()
                        .equals(Optional.of(changed))) {
            return List.of();
        }
        List<String> services = found.get().services().stream()
                .filter(service -> context.covers(service)
                        && !context.isDeferred(service)
                        && context.change(service) instanceof Change.NoOp)
                .map(Address::toString)
                .toList();
        return services.isEmpty()
                ? List.of()
                : List.of(new RenewLogins(changed, Entries.NONE.with(SERVICES, Values.texts(services))));
    }

    /** Prefers a service to a node's images, for which a rollout may wait. */
    private static Carrier carrier(PlanContext context) {
        return new Carrier(Stream.of(Kinds.SERVICE, Kinds.NODE_IMAGES)
                .flatMap(kind -> context.addresses(kind).reversed().stream())
                .filter(address -> context.change(address) instanceof Change.Update
                        || (address.is(Kinds.SERVICE) && context.change(address).builds()))
                .findFirst());
    }

    @Override
    public String title() {
        return "Renew the swarm's registry logins";
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        FanOut.map(Values.textsOf(spec, SERVICES), context.parallelism(), service -> {
            String name = ObjectNames.dockerName(Address.parse(service));
            try {
                return Managers.execute(context, manager -> renew(context, manager, name));
            } catch (RemoteException e) {
                context.warnNow(
                        ServiceWarnings.IMAGE_NOT_RESOLVED,
                        "service " + name + " keeps its earlier registry login: " + FailureMessage.of(e));
                return false;
            }
        });
        return Entries.NONE;
    }

    @WithoutEffect("The spec is sent unchanged, and Swarm replaces no running task for a login.")
    private static boolean renew(ApplyContext context, EngineApi manager, String name)
            throws RemoteException, InterruptedException {
        SwarmService service = SwarmService.require(manager, name);
        ImageName image = new ImageName(service.image());
        RegistryAuth auth = Registry.authFor(context, image);
        if (auth.equals(RegistryAuth.NONE)
                || !isAccepted(context, manager, image, auth)
                || !isSettled(service, SwarmTask.ofService(manager, service.id()))) {
            return false;
        }
        return manager.updateSpec(
                ApiPath.to("/services", service.id()),
                ApiPath.to("/services", service.id(), "update"),
                (_, unchanged) -> unchanged,
                current -> current.path("Version").equals(service.json().path("Version")),
                auth);
    }

    /** This machine's login may be the outdated one, which must not replace one that works. */
    private static boolean isAccepted(ApplyContext context, EngineApi manager, ImageName image, RegistryAuth auth)
            throws InterruptedException {
        Optional<Address> host = Managers.remembered(context).map(Managers.SearchResult.Reached::host);
        return (host.isPresent()
                        && Registry.freeDigest(context, host.get(), image.withoutDigest(), /* isAnonymous= */ false)
                                .isPresent())
                || Registry.lookUp(context, manager, image, auth) instanceof Registry.LookupResult.Resolved;
    }

    /**
     * Returns whether an update would leave every task alone. Swarm overlooks another login only in a task that runs, and that
     * differs in nothing else, not even in its placement. See {@code IsTaskDirty} in SwarmKit.
     */
    private static boolean isSettled(SwarmService service, List<SwarmTask> tasks) {
        JsonNode template = service.template().json();
        List<SwarmTask> wanted =
                tasks.stream().filter(task -> !task.isUnwanted()).toList();
        boolean restartsAlways =
                template.at("/RestartPolicy/Condition").asString("any").equals("any")
                        && template.at("/RestartPolicy/MaxAttempts").asLong(0) == 0;
        long slots = service.replicas()
                .orElseGet(
                        () -> tasks.stream().map(SwarmTask::nodeId).distinct().count());
        return !service.hasUnfinishedUpdate()
                && !service.hasFailedUpdate()
                && (restartsAlways || wanted.size() == slots)
                && wanted.stream()
                        .allMatch(task -> task.runsAsDesired()
                                && EngineJson.isEquivalent(
                                        task.template().json().path("Placement"), template.path("Placement")));
    }
}
