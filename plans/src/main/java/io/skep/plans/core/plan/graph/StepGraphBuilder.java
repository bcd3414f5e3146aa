package io.skep.plans.core.plan.graph;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DeposedStep;
import io.skep.plans.core.model.HostRoute;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceType.Coupling;
import io.skep.plans.core.model.ServedHosts;
import io.skep.plans.core.model.StateOnlyStep;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Builds the graph of the steps of all changes, with the edges that follow from dependencies:
 *
 * <ul>
 * <li>The steps of one resource run in sequence.
 * <li>A resource is created or updated after its dependencies, and destroyed before them.
 * <li>A resource that drops a dependency is updated before that dependency is destroyed.
 * <li>Steps that a type requests ahead of a dependency's change run before that change.
 * </ul>
 */
public final class StepGraphBuilder {
    private final PlanInputs inputs;
    private final SortedMap<Address, Change> changes;
    private final PlanContext context;
    private final DefaultStepGraph graph = new DefaultStepGraph();
    private final Map<Address, List<Node>> createOrUpdateSteps = new HashMap<>();
    private final Map<Address, List<Node>> destroySteps = new HashMap<>();
    private final Map<Address, List<Address>> deposedAddresses = new HashMap<>();
    private final List<Preparation> preparations = new ArrayList<>();
    private final Map<String, ResourceStatus> statusByStepId = new HashMap<>();

    /** Steps that must run before a dependency is changed. */
    private record Preparation(Address dependency, List<Node> nodes) {}

    public StepGraphBuilder(PlanInputs inputs, SortedMap<Address, Change> changes, PlanContext context) {
        this.inputs = inputs;
        this.changes = changes;
        this.context = context;
    }

    /** Adds all steps and edges, and returns the graph. */
    public DefaultStepGraph build() {
        changes.values().forEach(this::addSteps);
        changes.keySet().forEach(this::orderByDependencies);
        changes.keySet().forEach(this::orderDeposed);
        preparations.forEach(preparation ->
                link(createOrUpdateSteps.getOrDefault(preparation.dependency(), List.of()), preparation.nodes()));
        return graph;
    }

    /** Converts graph nodes to the form that a plan stores. */
    public List<PlannedStep> toPlannedSteps(List<Node> ordered) {
        return ordered.stream()
                .map(node -> new PlannedStep(
                        node.id(),
                        node.step(),
                        graph.predecessorIds(node),
                        /* completesChange= */ graph.steps(node.step().address())
                                .getLast()
                                .id()
                                .equals(node.id()),
                        statusByStepId.getOrDefault(node.id(), ResourceStatus.CHANGING),
                        node.effects()))
                .toList();
    }

    private void addSteps(Change change) {
        Address address = change.address();
        if (change.builds()) {
            List<Step> ahead = Sequencing.of(type(address)).stepsAhead(address, context);
            boolean beginsChange = !ahead.stream().allMatch(Step.Preparatory.class::isInstance);
            addChain(address, ahead, beginsChange ? statusAhead(change) : ResourceStatus.SETTLED);
        }
        switch (change) {
            case Change.NoOp _ -> {}
            case Change.Create create -> {
                if (create.resumed() && inputs.observed(address) instanceof Observed.Present(Entries values, var _)) {
                    addPreparationSteps(
                            new Change.Update(address, values, create.after(), List.of()), ResourceStatus.CREATING);
                }
                createOrUpdateSteps.put(address, addChain(address, stepsFor(create), ResourceStatus.CREATING));
            }
            case Change.Update update -> {
                addPreparationSteps(update, ResourceStatus.CHANGING);
                createOrUpdateSteps.put(
                        address,
                        addChain(
                                address,
                                orStateOnly(update, type(address).updateSteps(update, context)),
                                ResourceStatus.CHANGING));
            }
            case Change.Delete delete
            when address.isDeposed() -> {
                destroySteps.put(
                        address, addChain(address, deposedSteps(address, delete.before()), ResourceStatus.REMOVING));
                deposedAddresses
                        .computeIfAbsent(address.withoutDeposedSuffix(), _ -> new ArrayList<>())
                        .add(address);
            }
            case Change.Delete delete -> {
                List<Node> chain = addChain(
                        address,
                        orStateOnly(delete, type(address).deleteSteps(delete, context)),
                        ResourceStatus.REMOVING);
                if (Sequencing.of(type(address)).isRemovedInTurn(delete, context)) {
                    destroySteps.put(address, chain);
                }
            }
            case Change.Forget forget -> {
                List<Step> steps = new ArrayList<>();
                if (inputs.observed(address) instanceof Observed.Present) {
                    steps.addAll(Sequencing.of(type(address)).stepsBeforeForgetting(forget, context));
                }
                steps.add(new StateOnlyStep(address, /* forget= */ true));
                destroySteps.put(address, addChain(address, steps, ResourceStatus.REMOVING));
            }
            case Change.Replace replace
            when replace.createBeforeDestroy() -> {
                Address deposed = inputs.nextDeposedAddress(address);
                Change.Create create = new Change.Create(address, replace.after(), /* resumed= */ false);
                createOrUpdateSteps.put(address, addChain(address, stepsFor(create), ResourceStatus.CREATING));
                if (!context.isDeferred(deposed) && !isUsedByHeld(address)) {
                    destroySteps.put(
                            address,
                            addChain(deposed, deposedSteps(deposed, replace.before()), ResourceStatus.REMOVING));
                }
            }
            case Change.Replace replace -> {
                Change.Delete delete = new Change.Delete(address, replace.before(), "it is being replaced");
                destroySteps.put(
                        address,
                        addChain(address, type(address).deleteSteps(delete, context), ResourceStatus.REMOVING));
                Change.Create create = new Change.Create(address, replace.after(), /* resumed= */ false);
                createOrUpdateSteps.put(address, addChain(address, stepsFor(create), ResourceStatus.CREATING));
            }
        }
    }

    /** A resource that a rule holds as it is keeps the old versions of what it depends on. */
    private boolean isUsedByHeld(Address dependency) {
        return Diffing.of(type(dependency)).isVersioned()
                && inputs.state().resources().values().stream()
                        .filter(user -> context.isHeld(user.address()))
                        .flatMap(user -> user.dependencies().stream())
                        .anyMatch(used -> used.withoutDeposedSuffix().equals(dependency));
    }

    private static ResourceStatus statusAhead(Change change) {
        return switch (change) {
            case Change.Create _ -> ResourceStatus.CREATING;
            case Change.Replace replace when !replace.createBeforeDestroy() -> ResourceStatus.REMOVING;
            default -> ResourceStatus.CHANGING;
        };
    }

    private void addPreparationSteps(Change.Update change, ResourceStatus status) {
        Address address = change.address();
        for (Address dependency :
                inputs.desired(address).map(Resource::dependencies).orElseGet(TreeSet::new)) {
            Change dependencyChange = context.change(dependency);
            List<Step> steps = dependencyChange instanceof Change.NoOp
                    ? List.of()
                    : Sequencing.of(type(address)).stepsBeforeDependencyChange(change, dependencyChange, context);
            if (!steps.isEmpty()) {
                preparations.add(new Preparation(dependency, addChain(address, steps, status)));
            }
        }
    }

    /** Returns the steps that destroy a deposed instance. */
    private List<Step> deposedSteps(Address deposed, Entries before) {
        Address current = deposed.withoutDeposedSuffix();
        List<Step> steps = type(current).deleteSteps(Change.Delete.ofDeposed(current, before), context);
        return steps.isEmpty()
                ? List.of(new StateOnlyStep(deposed, /* forget= */ true))
                : steps.stream()
                        .<Step>map(step -> new DeposedStep(deposed, step))
                        .toList();
    }

    private List<Step> stepsFor(Change.Create create) {
        return orStateOnly(create, type(create.address()).createSteps(create, context));
    }

    /** Returns the steps of a change, or a single {@link StateOnlyStep} if the type needs none. */
    private static List<Step> orStateOnly(Change change, List<Step> steps) {
        return steps.isEmpty() ? List.of(new StateOnlyStep(change.address(), change instanceof Change.Delete)) : steps;
    }

    /**
     * Adds steps that run one after another, following any steps that the resource already has. Returns the new nodes.
     */
    private List<Node> addChain(Address address, List<Step> steps, ResourceStatus status) {
        List<Node> chain = new ArrayList<>();
        List<Node> existing = graph.steps(address);
        int number = existing.size();
        Node previous = number > 0 ? existing.getLast() : null;
        for (Step step : steps) {
            if (!step.address().equals(address)) {
                throw new IllegalStateException("a step planned for " + address + " has the address " + step.address());
            }
            number++;
            Step inner = step instanceof DeposedStep deposed ? deposed.step() : step;
            String name = inputs.types().nameOf(inner).orElse("note");
            Node node = graph.add(new Node(address + "/" + number + "-" + name, step, step.effects(context)));
            statusByStepId.put(node.id(), status);
            if (previous != null) {
                graph.addEdgeUnchecked(node, previous);
            }
            chain.add(node);
            previous = node;
        }
        return chain;
    }

    private void orderByDependencies(Address address) {
        List<Node> createOrUpdate = createOrUpdateSteps.getOrDefault(address, List.of());
        List<Node> destroy = destroySteps.getOrDefault(address, List.of());
        SortedSet<Address> dependencies =
                inputs.desired(address).map(Resource::dependencies).orElse(Collections.emptySortedSet());
        // Create or update the resource after its desired dependencies.
        for (Address dependency : dependencies) {
            if (!survivesReplacement(address, dependency)
                    && Sequencing.of(type(address)).waitsFor(context.change(dependency))) {
                link(createOrUpdate, createOrUpdateSteps.getOrDefault(dependency, List.of()));
            }
        }
        for (Address dependency : context.storedDependencies(address)) {
            List<Node> dependencyDestroy = destroySteps.getOrDefault(dependency, List.of());
            // Destroy the resource before the dependency that it had at the last apply.
            if (!outlivesReplacement(address, dependency) && !isReplacedJumpHost(address, dependency)) {
                link(dependencyDestroy, destroy);
            }
            // Update the resource before destroying the dependency's deposed instances, which it may still use.
            if (isChangedInPlace(address)) {
                deposedAddresses
                        .getOrDefault(dependency, List.of())
                        .forEach(deposed -> link(destroySteps.getOrDefault(deposed, List.of()), createOrUpdate));
            }
            // Update the resource before destroying a dependency that it drops, or the old instance of a dependency
            // that
            // is replaced with create_before_destroy.
            if (isChangedInPlace(address)
                    && Sequencing.of(type(address)).waitsFor(context.change(dependency))
                    && (!dependencies.contains(dependency) || isCreateBeforeDestroy(dependency))) {
                link(dependencyDestroy, createOrUpdate);
            }
        }
    }

    /** Orders the destruction of deposed instances after the creation of their replacement. */
    private void orderDeposed(Address address) {
        List<Node> createOrUpdate = createOrUpdateSteps.getOrDefault(address, List.of());
        if (isCreateBeforeDestroy(address)) {
            link(destroySteps.getOrDefault(address, List.of()), createOrUpdate);
        }
        for (Address deposed : deposedAddresses.getOrDefault(address, List.of())) {
            List<Node> destroy = destroySteps.getOrDefault(deposed, List.of());
            link(destroy, createOrUpdate);
        }
    }

    /**
     * Returns whether a deposed instance must stay until its dependency has been destroyed and created again. That is
     * the case if the instance's replacement waits for the new dependency. For example, a secret holds the old password
     * until there is a secret with the new password.
     */
    private boolean outlivesReplacement(Address address, Address dependency) {
        Address current = address.withoutDeposedSuffix();
        return (address.isDeposed() || isCreateBeforeDestroy(address))
                && context.change(dependency) instanceof Change.Replace
                && !isCreateBeforeDestroy(dependency)
                && createOrUpdateSteps.containsKey(current)
                && Sequencing.of(type(current)).waitsFor(context.change(dependency))
                && inputs.desired(current)
                        .filter(resource -> resource.dependencies().contains(dependency))
                        .isPresent();
    }

    /**
     * Returns whether the dependency is the resource's jump host, and is being replaced. The new jump host reaches the
     * same hosts as the old one. So the usual rule, that dependents are destroyed first, is waived: it would destroy
     * the hosts behind the jump host before replacing it.
     */
    private boolean isReplacedJumpHost(Address address, Address dependency) {
        return dependency.is(Kinds.HOST)
                && context.change(dependency) instanceof Change.Replace
                && ServedHosts.isOfHostBlock(address)
                && HostRoute.of(context, address.host()).jumpHost().equals(Optional.of(dependency));
    }

    private boolean isCreateBeforeDestroy(Address address) {
        return context.change(address) instanceof Change.Replace replace && replace.createBeforeDestroy();
    }

    /**
     * Returns whether a resource survives the replacement of this dependency, and so does not wait for the new
     * instance.
     */
    private boolean survivesReplacement(Address address, Address dependency) {
        return isChangedInPlace(address)
                && context.change(dependency) instanceof Change.Replace replace
                && !replace.createBeforeDestroy()
                && inputs.desired(address)
                        .filter(resource -> type(address).coupling(resource, dependency) != Coupling.ORDER)
                        .isPresent();
    }

    /**
     * Returns whether a resource exists and is changed in place, which means that it still uses its previous
     * dependencies.
     */
    private boolean isChangedInPlace(Address address) {
        return switch (context.change(address)) {
            case Change.Update _ -> true;
            case Change.Create create -> create.resumed();
            case Change.NoOp _, Change.Delete _, Change.Replace _, Change.Forget _ -> false;
        };
    }

    /** Orders the first step of one chain after the last step of another. */
    private void link(List<Node> later, List<Node> earlier) {
        if (!later.isEmpty() && !earlier.isEmpty()) {
            graph.addEdgeUnchecked(later.getFirst(), earlier.getLast());
        }
    }

    private ResourceType type(Address address) {
        return inputs.types().of(address);
    }
}
