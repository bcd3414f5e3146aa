package io.skep.cli.rehearsal;

import io.skep.cli.components.Components;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.testrunner.SandboxTopologyAdapter;
import io.skep.drivers.DriverUnavailableException;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.rehearsal.CopyDifferences;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observations;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.SwarmPreflight;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.image.ImagePlacement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the copy from the state, and applies the pending change to it. The caller removes the copy. */
public final class Rehearsal {
    /** Is told how a rehearsal proceeds. */
    public interface Observer {
        EventListener display();

        void diagnostics(List<Diagnostic> diagnostics, Sources sources);

        void hint(String text);
    }

    private final PendingChange change;
    private final ClusterCopy copy;
    private final OperationContext real;
    private final Components components;
    private final Observer reporter;
    private final StopSignal stop;
    private final boolean simulated;
    private final CopyDifferences differences = new CopyDifferences();
    private final List<String> startedSteps = Collections.synchronizedList(new ArrayList<>());
    private volatile EventListener listener;

    /**
     * Creates a rehearsal.
     *
     * @param real the context of the real cluster, which is only read
     */
    public Rehearsal(
            PendingChange change,
            ClusterCopy copy,
            OperationContext real,
            Components components,
            Observer reporter,
            StopSignal stop,
            boolean simulated) {
        this.change = change;
        this.copy = copy;
        this.real = real;
        this.components = components;
        this.reporter = reporter;
        this.stop = stop;
        this.simulated = simulated;
        this.listener = reporter.display();
    }

    /** Runs the rehearsal. Throws {@link UserError} if the copy cannot be built, which says nothing about the change. */
    public RehearsalReport run() throws RemoteException, InterruptedException {
        reporter.hint("\nBuilding a copy of the cluster on " + (simulated ? "simulated" : "lab") + " hosts.");
        OperationContext context = createCopy();
        CopyAdapter adapter = new CopyAdapter(real.types(), change, simulated, differences);
        SortedMap<Address, Resource> realBefore = change.before(differences);
        SortedMap<Address, Resource> before = adapter.adapt(realBefore);
        SortedMap<Address, Resource> after = adapter.adapt(change.after(realBefore));
        supplyImages(before, after);
        ImagePlacement.applyTo(after);

        listener = event -> {
            if (!simulated) {
                reporter.display().onEvent(event);
            }
        };
        build(context, topology(before, Directives.NONE));
        reporter.hint("\nApplying the change to the copy.");
        PlanOptions options = new PlanOptions(
                List.of(), List.of(), replacements(before, after), PlanOptions.Mode.NORMAL, false, true);
        return apply(context, plan(context, topology(after, directives()), options));
    }

    private OperationContext createCopy() throws RemoteException, InterruptedException {
        try {
            return copy.create(real, components, simulated, !change.isSimulated(), event -> listener.onEvent(event));
        } catch (DriverUnavailableException e) {
            throw new UserError(
                    e.getMessage() + "\nTo rehearse without Docker Engine, run `skep rehearse -simulated`.", e);
        }
    }

    private void supplyImages(SortedMap<Address, Resource> before, SortedMap<Address, Resource> after)
            throws RemoteException, InterruptedException {
        UnaryOperator<Resource> supplied = Rehearsal::withoutBuiltImage;
        if (!simulated) {
            ResourceOutputs outputs = new ResourceOutputs();
            change.state().resources().forEach((address, stored) -> outputs.merge(address, stored.outputs()));
            ImageSupply images = new ImageSupply(
                    new RefreshView(
                            real, change.state().ownership(change.topology().name()), outputs, Observations.NONE),
                    copy.directory(),
                    differences);
            supplied = stop.runInterruptibly(() -> {
                images.collect(Stream.concat(before.values().stream(), after.values().stream())
                        .toList());
                return images::useIn;
            });
        }
        for (SortedMap<Address, Resource> resources : List.of(before, after)) {
            for (Map.Entry<Address, Resource> entry : resources.entrySet()) {
                entry.setValue(supplied.apply(entry.getValue()));
            }
        }
    }

    /** A simulated node runs any image except one that skep builds, which it must have received. */
    private static Resource withoutBuiltImage(Resource resource) {
        return resource.spec().get("image") instanceof Value.Text(String name) && new ImageName(name).isBuilt()
                ? resource.withSpec(
                        resource.spec().with("image", Values.text(name.substring(ImageName.BUILT_PREFIX.length()))))
                : resource;
    }

    private Topology topology(SortedMap<Address, Resource> resources, Directives directives) {
        Topology topology = new Topology(
                copy.name(),
                resources,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                change.topology().digest(),
                directives);
        return simulated
                ? new SandboxTopologyAdapter(real.types(), copy.directory(), real.directory()).prepare(topology)
                : topology;
    }

    /** Conditions and {@code prevent_destroy} describe the real cluster, and its plan has checked them. */
    private Directives directives() {
        Directives configured = change.topology().directives();
        SortedMap<Address, Lifecycle> lifecycles = new TreeMap<>(configured.lifecycles());
        lifecycles.replaceAll((_, lifecycle) -> new Lifecycle(
                Values.bool(false),
                lifecycle.ignoresAll(),
                lifecycle.ignoredPaths(),
                lifecycle.createBeforeDestroy(),
                List.of(),
                List.of(),
                List.of(),
                lifecycle.location()));
        return new Directives(lifecycles, List.of(), configured.removals(), new TreeMap<>(), List.of(), List.of());
    }

    /** Returns the replacements whose cause the copy may not have, such as a host's new size or {@code -replace}. */
    private List<String> replacements(SortedMap<Address, Resource> before, SortedMap<Address, Resource> after) {
        return change.plan().changes().stream()
                .filter(planned -> planned instanceof Change.Replace replace && replace.cause() != Change.Cause.NEEDS)
                .map(Change::address)
                .filter(address -> before.containsKey(address) && after.containsKey(address))
                .map(Address::toString)
                .toList();
    }

    private void build(OperationContext context, Topology topology) throws RemoteException, InterruptedException {
        ApplyResult result = new ApplyOperation(context, stop).run(plan(context, topology, PlanOptions.DEFAULT));
        if (stop.requestCount() > 0) {
            throw new InterruptedException("stopped");
        } else if (!result.isComplete()) {
            throw notRehearsed(
                    "The copy could not be built",
                    result.failed().stream().map(failure -> failure.address() + ": " + failure.error()));
        }
    }

    private Plan plan(OperationContext context, Topology topology, PlanOptions options)
            throws RemoteException, InterruptedException {
        PlanResult result = stop.runInterruptibly(() -> new PlanOperation(context).run(topology, options));
        List<Address> silent =
                result.plan().map(plan -> plan.omissions().silentHosts()).orElse(List.of());
        if (!silent.isEmpty()) {
            throw notRehearsed("The copy is incomplete", silent.stream().map(host -> host + " does not answer"));
        }
        return result.plan()
                .orElseThrow(() -> notRehearsed(
                        "The plan for the copy has errors",
                        result.diagnostics().list().stream()
                                .filter(Diagnostic::isError)
                                .map(problem -> problem.summary() + ": " + problem.detail())));
    }

    private UserError notRehearsed(String summary, Stream<String> reasons) {
        return new UserError(summary + ", so the change was not rehearsed:\n"
                + reasons.map(reason -> reason.indent(2)).collect(Collectors.joining())
                + "The cause may be a difference from the real cluster:\n"
                + RehearsalReport.describe(differences.all())
                + (simulated ? "" : "\nTo rehearse without running containers, run `skep rehearse -simulated`."));
    }

    private RehearsalReport apply(OperationContext context, Plan plan) throws InterruptedException {
        try (AvailabilityMonitor monitor = new AvailabilityMonitor(context, plan, simulated)) {
            EventListener display = listener;
            listener = event -> {
                if (event instanceof Event.StepStarted started) {
                    startedSteps.add(started.id());
                }
                monitor.onEvent(event);
                display.onEvent(event);
            };
            monitor.start();
            ApplyResult result = new ApplyOperation(context, stop, this::preflight).run(plan);
            monitor.awaitMissingTasks(() -> stop.requestCount() > 0);
            monitor.finish();
            return new RehearsalReport(
                    simulated,
                    ExitCode.of(result),
                    steps(plan, result),
                    monitor.services(),
                    monitor.quorum(),
                    result.failed(),
                    differences.all(),
                    notRehearsed(plan));
        }
    }

    private void preflight(Plan plan, ReadContext context) throws InterruptedException {
        List<Diagnostic> errors = SwarmPreflight.check(plan, context).stream()
                .filter(Diagnostic::isError)
                .toList();
        if (!errors.isEmpty()) {
            reporter.diagnostics(errors, Sources.NONE);
            throw new PreflightFailure(
                    "On the copy, this change was refused for the reasons above. The real cluster was not changed.");
        }
    }

    private List<RehearsalReport.StepResult> steps(Plan plan, ApplyResult result) {
        Map<String, Step> steps = new LinkedHashMap<>();
        plan.steps().forEach(planned -> steps.put(planned.id(), planned.step()));
        Map<String, String> statuses = new HashMap<>();
        startedSteps.forEach(id -> statuses.put(id, "interrupted"));
        result.completed().forEach(id -> statuses.put(id, "completed"));
        result.failed().forEach(failure -> statuses.put(failure.stepId(), "failed"));
        return Stream.concat(startedSteps.stream(), steps.keySet().stream())
                .distinct()
                .map(id -> {
                    Step step = Objects.requireNonNull(steps.get(id));
                    return new RehearsalReport.StepResult(
                            step.address(), step.title(), statuses.getOrDefault(id, "skipped"));
                })
                .toList();
    }

    private List<Address> notRehearsed(Plan copyPlan) {
        Set<Address> changed = changedBy(copyPlan).collect(Collectors.toSet());
        return changedBy(change.plan())
                .filter(address -> !changed.contains(address))
                .toList();
    }

    private static Stream<Address> changedBy(Plan plan) {
        return plan.changes().stream()
                .filter(planned ->
                        !(planned instanceof Change.NoOp) && !planned.address().is(Kinds.DATA))
                .map(Change::address);
    }
}
