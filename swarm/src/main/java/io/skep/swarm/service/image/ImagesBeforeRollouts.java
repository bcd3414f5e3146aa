package io.skep.swarm.service.image;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hook.HookType;
import io.skep.plans.image.ArchiveLoads;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.ServiceUpdate;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.rollout.BringImage;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.supply.ImageCheck;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.service.supply.ImageSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the images of a stack to the nodes before any of its services changes, and refuses a plan whose images cannot be had
 * (guarantee 30). The {@code service} blocks count as one stack.
 *
 * <p>A service gets a {@link BringImage} step unless the plan has seen its image on every node that Swarm may pick. A stack's first
 * deployment has no task to lose, so its nodes pull for themselves, unless they have yet to load an archive that may have the image.
 */
public final class ImagesBeforeRollouts implements OrderRule {

    public static final Survey<?> SURVEY = Survey.ofChanges(Shortages.class, ImagesBeforeRollouts::survey);

    /** The kinds that neither supply an image nor change what a node can pull. */
    private static final Set<String> SWARM_OBJECTS = Set.of(Kinds.SERVICE, Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG);

    /**
     * The kinds that give a node no image that it cannot pull, except a built one. Any other kind may: a host setting or a provider's
     * resource can do anything, and a wrong refusal would have no way out.
     */
    private static final Set<String> NO_HELP_TO_PULL = Set.of(
            Kinds.IMAGE,
            Kinds.NODE_IMAGES,
            Kinds.JOB_TIMERS,
            Kinds.VOLUME,
            Kinds.BACKUP,
            Kinds.RESTIC,
            Kinds.CONFIG_NETWORK,
            Kinds.USER);

    private static final List<Address> OWN_PROGRAMS =
            Stream.of(ImpliedPackage.values()).map(ImpliedPackage::address).toList();
    private static final Set<String> REGISTRY_ACCESS = Set.of(Kinds.FILE, Kinds.FIREWALL, Kinds.WIREGUARD);
    private static final Set<String> OF_IMAGE = Set.of("image", "resolve_image", "registry_auth", "mode");
    private static final Set<String> OF_PLACEMENT = Set.of("constraints", "platforms", "resources");

    /** The changes that decide which nodes there are, and which images they have. */
    private record Machines(List<Address> addresses) {

        static Machines changedBy(PlanContext context) {
            return context.once(
                    Machines.class,
                    () -> new Machines(Stream.of(Kinds.HOST, Kinds.ENGINE, Kinds.SWARM, Kinds.NODE)
                            .flatMap(kind -> context.addresses(kind).stream())
                            .filter(address -> context.change(address).builds())
                            .toList()));
        }
    }

    /** A service whose image some node may lack, and why that node cannot get it, if that is certain. */
    private record Shortage(Address service, Optional<ImageSource.Obstacle> obstacle) {}

    private record Shortages(Map<Address, Shortage> byService) {}

    /** The services of a plan that start tasks in a stack that has some to lose, or from an archive that may be loaded. */
    private record Rollouts(Map<Address, Change> byService) {

        static Rollouts among(List<Change> changes) {
            List<Change> starting =
                    changes.stream().filter(Rollouts::startsTasks).toList();
            Set<String> running = starting.stream()
                    .filter(change -> !(change instanceof Change.Create))
                    .map(change -> specOf(change).stack())
                    .collect(Collectors.toSet());
            Map<Address, Change> byService = new TreeMap<>();
            starting.stream()
                    .filter(change -> running.contains(specOf(change).stack()))
                    .forEach(change -> byService.put(change.address(), change));
            if (changes.stream().anyMatch(ArchiveLoads::arePartOf)) {
                changes.stream()
                        .filter(Rollouts::mayRunArchive)
                        .forEach(change -> byService.put(change.address(), change));
            }
            return new Rollouts(byService);
        }

        private static boolean mayRunArchive(Change change) {
            return change.address().is(Kinds.SERVICE)
                    && change.builds()
                    && (startsTasks(change) || specOf(change).schedule().isPresent())
                    && ArchiveLoads.mayServe(change.valuesAfter().orElseThrow());
        }

        private static boolean startsTasks(Change change) {
            if (!change.address().is(Kinds.SERVICE)
                    || !change.builds()
                    || !specOf(change).startsTasksAtOnce()) {
                return false;
            }
            return !(change instanceof Change.Update)
                    || specOf(change).mode().isJob()
                    || !new ServiceUpdate(change.address(), change.valuesBefore(), change)
                            .attributes()
                            .isEmpty();
        }
    }

    private static ServiceSpec specOf(Change change) {
        return ServiceSpec.of(change.valuesAfter().orElseThrow());
    }

    private static boolean keepsImage(Change change) {
        return !change.setsAttribute("image");
    }

    private static Optional<Shortages> survey(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        // A new image gets its step anyway. If it has a digest, its registry has just answered.
        List<Change> doubtful = Rollouts.among(changes).byService().values().stream()
                .filter(change -> keepsImage(change)
                        || specOf(change)
                                .plainImage()
                                .map(ImageName::new)
                                .filter(image -> !image.hasDigest() && !image.isBuilt())
                                .isPresent())
                .toList();
        if (doubtful.isEmpty()
                || !(Managers.findForRefresh(context) instanceof Managers.SearchResult.Reached manager)) {
            return Optional.empty();
        }
        Set<String> cures = changes.stream()
                .filter(Change::builds)
                .map(Change::address)
                .filter(address -> !OWN_PROGRAMS.contains(address.block()))
                .map(Address::kind)
                .filter(kind -> !SWARM_OBJECTS.contains(kind))
                .collect(Collectors.toSet());
        Map<Address, Shortage> found = new TreeMap<>();
        FanOut.map(doubtful, scope.parallelism(), change -> shortage(context, manager.engine(), change, cures))
                .forEach(result -> result.ifPresent(shortage -> found.put(shortage.service(), shortage)));
        return found.isEmpty() ? Optional.empty() : Optional.of(new Shortages(found));
    }

    /** @param cures the kinds whose changes may still push an image, load it, or let the nodes trust its registry */
    private static Optional<Shortage> shortage(
            ReadContext context, EngineReader manager, Change change, Set<String> cures) throws InterruptedException {
        ServiceSpec spec = specOf(change);
        try {
            String running = keepsImage(change)
                    ? SwarmService.require(manager, ObjectNames.dockerName(change.address()))
                            .image()
                    : "";
            ImageNeed need = ImageNeed.of(spec, running);
            ImageCheck check = new ImageCheck(context, manager);
            List<Address> lacking = check.lacking(need);
            boolean mayBeCured = context.declaresAny(HookType.KIND)
                    || (need.image().isBuilt() ? !cures.isEmpty() : !NO_HELP_TO_PULL.containsAll(cures));
            boolean isCertain = !mayBeCured
                    && !spec.resolveImage().mayBe(ImagePolicy.NEVER)
                    && !spec.registryAuth().isUnknown();
            Optional<ImageSource.Obstacle> obstacle = isCertain ? check.obstacle(need, lacking) : Optional.empty();
            return obstacle.isPresent() || (keepsImage(change) && !lacking.isEmpty())
                    ? Optional.of(new Shortage(change.address(), obstacle))
                    : Optional.empty();
        } catch (RemoteException _) {
            // The step asks again, and reports a failure that lasts.
            return Optional.of(new Shortage(change.address(), Optional.empty()));
        }
    }

    /** Returns the step that a service needs ahead of its change. A command chooses its own. */
    public static List<Step> plan(Address service, PlanContext context) {
        Change change = context.once(
                        Rollouts.class,
                        () -> Rollouts.among(Stream.of(Kinds.SERVICE, Kinds.ENGINE)
                                .flatMap(kind -> context.addresses(kind).stream())
                                .map(context::change)
                                .toList()))
                .byService()
                .get(service);
        if (change == null || (keepsImage(change) && isOnAllNodes(service, context))) {
            return List.of();
        }
        ServiceSpec spec = specOf(change);
        Optional<SwarmService> running = context.survey(SwarmSnapshot.class).stream()
                .flatMap(survey -> survey.services().stream())
                .filter(found -> keepsImage(change) && found.name().equals(ObjectNames.dockerName(service)))
                .findFirst();
        if (running.isPresent() && spec.plainImage().isPresent()) {
            return List.of(
                    BringImage.of(service, ImageNeed.of(spec, running.get().image())));
        }
        // A placement that is unknown may not exist before this step. Leaving it out only admits more nodes.
        Entries after = change.valuesAfter().orElseThrow();
        Entries attributes = Parts.withoutKeys(
                after,
                name -> !OF_IMAGE.contains(name)
                        && (!OF_PLACEMENT.contains(name) || OpaqueValues.containsUnknown(after.get(name))));
        return List.of(new BringImage(service, attributes));
    }

    /** Returns whether the survey has seen a service's image on its nodes, and the plan gives it no others. */
    private static boolean isOnAllNodes(Address service, PlanContext context) {
        return context.survey(SwarmSnapshot.class).isPresent()
                && shortageOf(service, context).isEmpty()
                && Machines.changedBy(context).addresses().isEmpty();
    }

    private static Optional<Shortage> shortageOf(Address service, PlanContext context) {
        return context.survey(Shortages.class).map(found -> found.byService().get(service));
    }

    @Override
    public Map<Address, String> skips(StepGraph graph, PlanContext context) {
        Map<Address, String> skipped = new TreeMap<>();
        for (StepGraph.Node node : graph.steps()) {
            if (node.step() instanceof SettleImages keep) {
                keep.nodes().stream()
                        .filter(images -> context.awaitedHosts().contains(images.host()))
                        .forEach(images ->
                                skipped.put(images, "it needs " + images.label() + ", which does not answer"));
            }
        }
        return skipped;
    }

    @Override
    public Stage stage() {
        return Stage.IMAGES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<StepGraph.Node> deliveries = graph.steps().stream()
                .filter(node -> node.step() instanceof BringImage)
                .toList();
        if (deliveries.isEmpty()) {
            return List.of();
        }
        List<Address> machines = Machines.changedBy(context).addresses();
        Map<String, List<StepGraph.Node>> changesByStack = firstChanges(graph, context);
        // Such a change may be what lets a node reach or trust the registry.
        List<Address> settings = graph.steps().stream()
                .map(node -> node.step().address())
                .distinct()
                .filter(address -> REGISTRY_ACCESS.contains(address.kind())
                        && context.change(address).builds())
                .toList();
        List<StepGraph.Node> departures = graph.steps().stream()
                .filter(StepGraph.Node::drainsForDeparture)
                .toList();
        List<StepGraph.Node> removals = context.addresses(Kinds.SERVICE).stream()
                .filter(service -> context.change(service) instanceof Change.Delete)
                .flatMap(service -> graph.steps(service).stream())
                .toList();
        List<Diagnostic> errors = new ArrayList<>();
        for (StepGraph.Node delivery : deliveries) {
            Address service = delivery.step().address();
            Stream.of(machines.stream(), settings.stream(), suppliersOf(service, context))
                    .flatMap(addresses -> addresses)
                    .map(graph::steps)
                    .filter(steps -> !steps.isEmpty())
                    .forEach(steps -> graph.prefer(delivery, steps.getLast()));
            departures.forEach(drain -> avoidOverlap(graph, delivery, drain));
            if (context.change(service) instanceof Change.Create) {
                // It may be the successor of a service of another stack, which should run until then.
                graph.preferAll(removals, delivery);
            }
            shortageOf(service, context)
                    .flatMap(Shortage::obstacle)
                    .ifPresent(obstacle -> errors.add(Diagnostic.error(
                                    "Image is not available",
                                    context.describe(service) + " would lose its running tasks, because "
                                            + obstacle.reason() + ".")
                            .withHint(obstacle.cure())));
        }
        deliveries.forEach(delivery -> graph.preferAll(
                changesByStack.getOrDefault(stackOf(delivery.step().address(), context), List.of()), delivery));
        return errors;
    }

    /** A node must not be removed while it gets an image. One that is drained before the rollout needs none. */
    private static void avoidOverlap(StepGraph graph, StepGraph.Node delivery, StepGraph.Node drain) {
        if (graph.comesAfter(graph.steps(delivery.step().address()).getLast(), drain)) {
            graph.prefer(delivery, drain);
        } else {
            graph.prefer(drain, delivery);
        }
    }

    /** Returns the dependencies that may build, copy or push a service's image, or compute its name. */
    private static Stream<Address> suppliersOf(Address service, PlanContext context) {
        return context.dependencies(service).stream()
                .filter(dependency -> !SWARM_OBJECTS.contains(dependency.kind()) && !dependency.is(Kinds.VOLUME))
                .filter(dependency -> context.change(dependency).builds());
    }

    /** Returns the steps that wait for the images of their stack. Those that come before a delivery only secure what a service has. */
    private static Map<String, List<StepGraph.Node>> firstChanges(StepGraph graph, PlanContext context) {
        return context.addresses(Kinds.SERVICE).stream()
                .flatMap(service -> afterDelivery(graph.steps(service)).stream())
                .collect(Collectors.groupingBy(node -> stackOf(node.step().address(), context)));
    }

    private static List<StepGraph.Node> afterDelivery(List<StepGraph.Node> steps) {
        List<StepGraph.Node> later = steps.reversed().stream()
                .takeWhile(node -> !(node.step() instanceof BringImage))
                .toList();
        return later.size() == steps.size() || later.isEmpty() ? later : List.of(later.getLast());
    }

    private static String stackOf(Address service, PlanContext context) {
        return ServiceSpec.of(context.spec(service).orElseGet(() -> context.storedSpec(service)))
                .stack();
    }
}
