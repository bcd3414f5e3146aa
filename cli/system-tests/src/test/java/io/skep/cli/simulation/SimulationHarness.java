package io.skep.cli.simulation;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRun;
import io.skep.cli.scenarios.harness.CompetingProcess;
import io.skep.cli.scenarios.harness.DataMonitor;
import io.skep.cli.scenarios.harness.DisruptionMonitor;
import io.skep.cli.scenarios.harness.Disturbances;
import io.skep.cli.scenarios.harness.LossMonitor;
import io.skep.cli.scenarios.harness.MemoryStore;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.cli.scenarios.harness.QuorumMonitor;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialPreflight;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.harness.UnlockKeyOperator;
import io.skep.cli.scenarios.harness.VolumeMonitor;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.drivers.HostTag;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.CredentialStore;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.fake.FakePace;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.simulated.Fate;
import io.skep.plans.warning.ProgressLine;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Runs a sequence of simulated skep processes that plan and apply against one simulated world and one state. Everything
 * runs in one thread, on a fake clock that advances only when the code waits. The harness records invariant violations
 * as they occur.
 */
public final class SimulationHarness implements AutoCloseable {

    public static final String LINEAGE = "3f0c6f3e-0000-4000-8000-00000000ca75";
    public static final Ownership OWNER = new Ownership(TopologyShape.TOPOLOGY, LINEAGE);
    public static final String FOREIGN_HOST = "zulu";

    private static final Components COMPONENTS = ParsedShapes.COMPONENTS;
    private static final ResourceTypes TYPES = COMPONENTS.types();
    private static final StoredJson STORED_JSON = new StoredJson(new SecretDigest(LINEAGE), TYPES);
    /** A directory on the real disk, because certificates are stored as files. */
    private static final Path TEMP_DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));

    private static final TopologyShape EMPTY_SHAPE = TopologyShape.parse("");

    private final FakePace clock = new FakePace();
    private final MemoryStore store = new MemoryStore(STORED_JSON);
    private final AbandonedSwarms abandoned = new AbandonedSwarms(() -> store().load());
    private final Path directory;
    private final Path dataDirectory;
    private final SimulatedWorld world;
    private final UnlockKeyOperator keeper;
    private final DisruptionMonitor disruptions;
    private final QuorumMonitor quorums;
    private final VolumeMonitor volumes;
    private final DataMonitor data;
    private final Disturbances disturbances;
    private final LossMonitor losses = new LossMonitor();
    private final ForeignNetworks foreignNetworks;
    private final FakeCloudProvider provider = new FakeCloudProvider(new RequestInterceptor());
    private final CompetingProcess rival = new CompetingProcess();
    private final List<String> messages = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> startedStepIds = new ArrayList<>();
    private volatile ProcessLifetime life = ProcessLifetime.unlimited();
    private boolean running;
    private boolean killed;
    private volatile Fate faults = Fate.NONE;
    private int writeCount;
    private boolean faultFree = true;
    private StopSignal stop = new StopSignal();
    private String stopAt = "";
    private TopologyShape applied = EMPTY_SHAPE;
    private TopologyShape edited = EMPTY_SHAPE;
    private Optional<CommandProcess> command = Optional.empty();
    private Operation current = Operation.apply(EMPTY_SHAPE);

    /** The shape's setting {@code aim}, which holds the kill and the faults back until a step whose ID ends with it. */
    private String aim = "";

    /**
     * Creates a world that contains only one foreign machine.
     *
     * @param name a name that is unique among the harnesses that are open at the same time
     */
    public SimulationHarness(String name) {
        this.directory =
                TEMP_DIRECTORY.resolve("skep-trial-" + ProcessHandle.current().pid() + "-" + name);
        this.dataDirectory = directory.resolve(".skep");
        this.world = SimulatedWorld.inMemory(dataDirectory, clock, new RequestInterceptor());
        world.shutdowns().takeUpTo(Duration.ofMinutes(7), clock::now);
        this.keeper = new UnlockKeyOperator(world);
        this.disruptions = new DisruptionMonitor(world);
        this.quorums = new QuorumMonitor(world);
        this.volumes = new VolumeMonitor(world);
        this.data = new DataMonitor(world, volumes);
        this.disturbances = new Disturbances(world, volumes, clock);
        this.foreignNetworks = new ForeignNetworks(world);
        HostTag foreign = new HostTag(
                new Ownership(TopologyShape.TOPOLOGY, "foreign"), Address.of("host", FOREIGN_HOST), FOREIGN_HOST);
        try {
            world.machines().create(foreign, "debian-12", "", Duration.ZERO, "");
        } catch (RemoteException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public SimulatedWorld world() {
        return world;
    }

    public VolumeMonitor volumes() {
        return volumes;
    }

    public DataMonitor data() {
        return data;
    }

    public Disturbances disturbances() {
        return disturbances;
    }

    public LossMonitor losses() {
        return losses;
    }

    public FakeCloudProvider provider() {
        return provider;
    }

    public MemoryStore store() {
        return store;
    }

    public AbandonedSwarms abandoned() {
        return abandoned;
    }

    /** Returns the machines that belong to this harness's topology and lineage. */
    public List<SimulatedMachine> machines() {
        return world.machines().all().stream()
                .filter(machine -> machine.tag().owner().equals(OWNER))
                .toList();
    }

    public Collection<SimulatedMachine> allMachines() {
        return world.machines().all();
    }

    /** Returns every message that skep has reported to the user so far. */
    public List<String> messages() {
        return messages;
    }

    /** Returns the violations that were detected during runs. Each starts with the name of its invariant. */
    public List<String> violations() {
        return violations;
    }

    /** Returns whether the most recent process was killed. */
    public boolean wasKilled() {
        return killed;
    }

    /** Returns a counter that increases with every request that may change a host or a swarm. */
    public int writeCount() {
        return writeCount + world.swarms().stream().mapToInt(FakeSwarm::changes).sum();
    }

    /** Returns the networks that another user created in each swarm that still exists and has quorum, by swarm ID. */
    public SortedMap<String, List<String>> foreignNetworks() {
        return foreignNetworks.bySwarm();
    }

    /** Performs one operation and returns its result. */
    public TrialResult perform(Operation operation) throws InterruptedException {
        switch (operation.verb()) {
            case "apply" -> {
                applied = TopologyShape.parse(operation.argument());
                edited = applied;
                return runProcess(operation, applied, applied.planOptions());
            }
            case "destroy" -> {
                return runProcess(operation, EMPTY_SHAPE, operation.destroyOptions());
            }
            case "skep" -> {
                return runCommand(operation);
            }
            case "saved" -> {
                return runProcess(operation, Optional.empty(), _ -> new PlanAttempt(rival.takePlan(), List.of()));
            }
            case "edit" -> edited = TopologyShape.parse(operation.argument());
            case "save" ->
                rival.savePlan(new PlanOperation(operationContext())
                        .run(ParsedShapes.topology(TopologyShape.parse(operation.argument())), PlanOptions.DEFAULT)
                        .plan());
            default -> {
                faultFree &= !Disturbances.isFault(operation.verb());
                disturbances.perform(operation.verb(), operation.argument());
                data.afterFault();
            }
        }
        return TrialResult.withoutPlan(operation, store.load(), Duration.ZERO, Optional.empty());
    }

    /**
     * Runs a command line. Faults strike only during its steps, and a kill at a request is counted from the first step, because
     * the reads around them are concurrent.
     */
    private TrialResult runCommand(Operation operation) {
        Optional<State> priorState = store.load();
        Instant start = clock.now();
        // Only the nodes that the user names may exceed the batch.
        startProcess(
                operation,
                Optional.of(applied).filter(_ -> !operation.argument().matches("(drain|stop) .*")));
        disruptions.startCommand();
        volumes.startCommand(operation.words());
        data.startCommand(operation.words());
        Fate stepFaults = faultsOf(operation);
        ProcessLifetime limited = operation.lifetime();
        life = operation.kill() < 0 ? limited : life;
        CommandProcess process = new CommandProcess(world, clock, directory, () -> life);
        command = Optional.of(process);
        CommandRun run = process.run(operation.words(), applied, edited, keeper.environment(), store, inStep -> {
            faults = inStep ? stepFaults : Fate.NONE;
            life = inStep ? limited : life;
        });
        command = Optional.empty();
        endProcess();
        process.saveTo(store);
        messages.add(run.output());
        keeper.respondTo(run.output().lines().toList());
        return TrialResult.withoutPlan(operation, priorState, Duration.between(start, clock.now()), Optional.of(run));
    }

    private TrialResult runProcess(Operation operation, TopologyShape shape, PlanOptions options)
            throws InterruptedException {
        return runProcess(operation, Optional.of(shape), context -> PlanAttempt.of(context, shape, options));
    }

    private TrialResult runProcess(Operation operation, Optional<TopologyShape> shape, PlanAttempt.Source planSource)
            throws InterruptedException {
        aim = shape.map(desired -> desired.setting("aim")).orElse("");
        current = operation;
        provider.reject(shape.map(desired -> desired.setting("reject")).orElse(""));
        if (aim.isEmpty()) {
            startFaults();
        }
        stop = new StopSignal();
        startProcess(operation, shape);
        volumes.startProcess(shape);
        data.startProcess();
        Optional<State> priorState = store.load();
        Instant start = clock.now();
        Optional<Plan> plan = Optional.empty();
        List<String> planDiagnostics = List.of();
        Optional<ApplyResult> applyResult = Optional.empty();
        Optional<Throwable> failure = Optional.empty();
        try {
            OperationContext operationContext = operationContext();
            PlanAttempt attempt = planSource.createPlan(operationContext);
            plan = attempt.plan();
            keeper.respondTo(attempt.diagnostics());
            volumes.declaredLost(operation.lostHosts());
            volumes.planned(plan, attempt.diagnostics());
            if (plan.isPresent()) {
                data.startApply(shape.orElse(EMPTY_SHAPE), operation);
                applyResult = Optional.of(new ApplyOperation(operationContext, stop, preflight(operation))
                        .readingBack(new UndisturbedReadBack(intercepts -> running = intercepts))
                        .run(plan.get()));
            } else {
                planDiagnostics = attempt.diagnostics();
            }
        } catch (RuntimeException | ProcessLifetime.Killed cause) {
            failure = Optional.of(cause);
        }
        if (life.hasEnded()) {
            // Report the kill instead of any exception that the process threw after it was killed.
            failure = Optional.of(new ProcessLifetime.Killed());
        }
        applyResult.ifPresent(cause -> keeper.respondTo(cause.failed().stream()
                .map(step -> step.error() + step.nextSteps())
                .toList()));
        failure.ifPresent(cause -> messages.add(String.valueOf(cause.getMessage())));
        endProcess();
        List<String> stepIds = List.copyOf(startedStepIds);
        startedStepIds.clear();
        foreignNetworks.createInNewSwarms();
        return new TrialResult(
                operation,
                shape,
                priorState,
                plan,
                planDiagnostics,
                applyResult,
                failure,
                stepIds,
                Duration.between(start, clock.now()),
                false,
                Optional.empty());
    }

    private void startProcess(Operation operation, Optional<TopologyShape> shape) {
        faultFree &= operation.isUndisturbed();
        disruptions.startProcess(shape);
        quorums.startProcess(operation);
        losses.startProcess();
        running = true;
    }

    private void endProcess() {
        killed = life.hasEnded();
        losses.endStep(this);
        running = false;
        faults = Fate.NONE;
        life = ProcessLifetime.unlimited();
        store.attach(life);
    }

    private void startFaults() {
        aim = "";
        life = current.lifetime();
        faults = faultsOf(current);
        store.limit(life);
    }

    private Fate faultsOf(Operation operation) {
        return operation.faults().isEmpty() ? Fate.NONE : new HostFaults(operation.faults(), "", world, clock);
    }

    /** Returns the IDs of the swarms in which a foreign network was created. */
    public Set<String> swarmsWithForeignNetwork() {
        return foreignNetworks.swarmIds();
    }

    /**
     * Returns the preflight checks of {@code skep apply}. The host checks use threads, so they run only when no seeded
     * fault depends on the order of requests.
     */
    private Preflight preflight(Operation operation) {
        return operation.verb().equals("apply") || operation.verb().equals("destroy")
                ? new TrialPreflight(faultFree, clock)
                : Preflight.NONE;
    }

    /** Returns whether no fault, kill or disturbance has occurred yet. */
    public boolean isFaultFree() {
        return faultFree;
    }

    /**
     * Requests a graceful stop, as the user would, when a step of the given type starts. An empty string means never.
     */
    public void stopAt(String step) {
        stopAt = step;
    }

    public OperationContext operationContext() {
        return new OperationContext(
                ParsedShapes.DIRECTORY,
                dataDirectory,
                TYPES,
                COMPONENTS.rules(),
                store,
                world,
                CredentialStore.NONE,
                keeper::environmentVariable,
                TopologyShape.RESOLVER,
                this::onEvent,
                clock,
                () -> LINEAGE,
                1,
                Duration.ZERO,
                new Redactor(),
                provider);
    }

    private void onEvent(Event event) {
        losses.onEvent(event, this);
        switch (event) {
            case Event.StepStarted(String id, var step) -> {
                startedStepIds.add(id);
                abandoned.beforeStep(step);
                if (!aim.isEmpty() && id.endsWith(aim)) {
                    startFaults();
                }
                if (!stopAt.isEmpty() && id.endsWith(stopAt)) {
                    stop.request();
                }
                messages.add(step.title());
            }
            case Event.StepProgress(var _, var _, ProgressLine line) -> messages.add(line.text());
            case Event.StepFailed(var _, var _, String error, var _) -> messages.add(error);
            default -> {}
        }
    }

    @Override
    public void close() {
        world.close();
        try {
            LocalDirectory.deleteRecursively(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Intercepts every request to a host. It may kill the process before or after the request, injects faults, and
     * records invariant violations.
     */
    private final class RequestInterceptor implements Fate {

        @Override
        public void before(String host, String request) throws RemoteException, InterruptedException {
            if (!running) {
                return;
            }
            life.onEvent();
            try {
                faults.before(host, request);
            } finally {
                volumes.afterFault();
                data.afterFault();
            }
            if (store.isLocked() && rival.tryApply(SimulationHarness.this::operationContext)) {
                violations.add("SingleWriter: a second apply started before " + request + " on " + host);
            }
            String verb = request.split(" ", 2)[0];
            if (!verb.equals("look") && !verb.equals("find") && !verb.equals("dial")) {
                writeCount++;
                if (!store.isLocked()
                        && command.filter(CommandProcess::holdsLock).isEmpty()) {
                    violations.add("SingleWriter: " + request + " on " + host + " without the lock");
                }
                quorums.checkRestart(host, request).ifPresent(violations::add);
            }
        }

        @Override
        public void after(String host, String request) throws RemoteException, InterruptedException {
            if (!running) {
                return;
            }
            for (FakeSwarm swarm : world.swarms()) {
                if (quorums.isViolated(swarm) && !keeper.canUnlock(swarm) && !abandoned.includes(swarm)) {
                    violations.add(
                            "QuorumHeld: swarm " + swarm.id() + " has no quorum after " + request + " on " + host);
                }
            }
            command.ifPresent(CommandProcess::observe);
            disruptions.check().ifPresent(excess -> violations.add("WithinBatch: " + excess));
            volumes.check(request + " on " + host);
            data.check(request + " on " + host);
            faults.after(host, request);
            life.onEvent();
        }
    }
}
