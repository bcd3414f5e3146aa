package io.skep.cli.simulation;

import io.skep.cli.components.Components;
import io.skep.cli.simulated.DisruptionWatch;
import io.skep.cli.simulated.KeyKeeper;
import io.skep.cli.simulated.Life;
import io.skep.cli.simulated.MemoryStore;
import io.skep.cli.simulated.Operation;
import io.skep.cli.simulated.OperatorCommands;
import io.skep.cli.simulated.Rival;
import io.skep.cli.simulated.Shape;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulated.TrialPreflight;
import io.skep.drivers.HostTag;
import io.skep.drivers.simulated.SimulatedMachine;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.apply.Preflight;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.CredentialStore;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.fake.FakePace;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeSwarm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Runs a sequence of simulated skep processes that plan and apply against one simulated world and one state. Everything
 * runs in one thread, on a fake clock that advances only when the code waits. The harness records invariant violations
 * as they occur.
 */
public final class Trial implements AutoCloseable {

    public static final String LINEAGE = "3f0c6f3e-0000-4000-8000-00000000ca75";
    public static final Ownership OURS = new Ownership(Shape.TOPOLOGY, LINEAGE);
    public static final String FOREIGN = "zulu";

    private static final Components ROOMS = Components.real();
    private static final ResourceTypes TYPES = ROOMS.types();
    private static final StoredJson FORM = new StoredJson(new SecretDigest(LINEAGE), TYPES);
    private static final Path FOLDER = Path.of("/simulated");
    /** A directory on the real disk, because certificates are stored as files. */
    private static final Path DISK = Path.of(System.getProperty("java.io.tmpdir"));

    private static final Shape NOTHING = Shape.of("");

    private static final int REMEMBERED = 2_000;

    /** Caches parsed topologies, because the simulations use the same ones repeatedly. */
    private static final Map<Shape, Topology> TOPOLOGIES = new ConcurrentHashMap<>();

    private final FakePace pace = new FakePace();
    private final MemoryStore store = new MemoryStore(FORM);
    private final Path dataDirectory;
    private final SimulatedWorld context;
    private final KeyKeeper keeper;
    private final DisruptionWatch disruptions;
    private final Rival rival = new Rival();
    private final List<String> said = new ArrayList<>();
    private final List<String> misdeeds = new ArrayList<>();
    private Life life = Life.whole();
    private boolean running;
    private boolean killed;
    private Fate faults = Fate.KIND;
    private int writes;
    private boolean calm = true;
    private StopSignal stop = new StopSignal();
    private String stopAt = "";

    /**
     * Creates a world that contains only one foreign machine.
     *
     * @param name a name that is unique among the harnesses that are open at the same time
     */
    public Trial(String name) {
        this.dataDirectory = DISK.resolve("skep-trial-" + ProcessHandle.current().pid() + "-" + name);
        this.context = SimulatedWorld.inMemory(dataDirectory, pace, new Watched());
        this.keeper = new KeyKeeper(context);
        this.disruptions = new DisruptionWatch(context);
        HostTag foreign = new HostTag(new Ownership(Shape.TOPOLOGY, "foreign"), Address.of("host", FOREIGN), FOREIGN);
        try {
            context.machines().create(foreign, "debian-12", "", Duration.ZERO, "");
        } catch (RemoteException | InterruptedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The result of one simulated process. */
    public record Ending(
            Operation operation,
            Optional<Shape> shape,
            Optional<State> before,
            Optional<Plan> plan,
            List<String> refusal,
            Optional<ApplyResult> outcome,
            Optional<Throwable> failure,
            List<String> begun,
            Duration took,
            boolean goal) {

        /** Returns a copy that marks this run as one that must have converged. */
        public Ending asGoal() {
            return new Ending(operation, shape, before, plan, refusal, outcome, failure, begun, took, true);
        }

        /** Returns whether the plan was applied completely. */
        public boolean complete() {
            return outcome.filter(ApplyResult::isComplete).isPresent();
        }
    }

    public SimulatedWorld world() {
        return context;
    }

    public MemoryStore store() {
        return store;
    }

    /** Returns the machines that belong to this harness's topology and lineage. */
    public List<SimulatedMachine> machines() {
        return context.machines().all().stream()
                .filter(machine -> machine.tag().owner().equals(OURS))
                .toList();
    }

    public Collection<SimulatedMachine> allMachines() {
        return context.machines().all();
    }

    /** Returns every message that skep has reported to the user so far. */
    public List<String> said() {
        return said;
    }

    /** Returns the violations that were detected during runs. Each starts with the name of its invariant. */
    public List<String> misdeeds() {
        return misdeeds;
    }

    /** Returns whether the most recent process was killed. */
    public boolean killed() {
        return killed;
    }

    /** Returns a counter that increases with every request that may change a host or a swarm. */
    public int writes() {
        return writes + context.swarms().stream().mapToInt(FakeSwarm::changes).sum();
    }

    /** Returns the networks that another user created in each swarm that still exists and has quorum, by swarm ID. */
    public SortedMap<String, List<String>> foreignNetworks() {
        TreeMap<String, List<String>> found = new TreeMap<>();
        for (FakeSwarm swarm : context.swarms()) {
            if (!swarm.over() && swarm.holds()) {
                found.put(
                        swarm.id(),
                        swarm.objects("networks").stream()
                                .filter(network ->
                                        network.path("Name").asString("").equals("theirs"))
                                .map(network -> network.path("Id").asString("") + network.path("Labels"))
                                .toList());
            }
        }
        return found;
    }

    /** Performs one operation and returns its result. */
    public Ending perform(Operation operation) throws InterruptedException {
        switch (operation.verb()) {
            case "apply" -> {
                return process(operation, Shape.of(operation.what()), PlanOptions.DEFAULT);
            }
            case "destroy" -> {
                return process(operation, NOTHING, PlanOptions.DESTROY);
            }
            case "drain", "activate", "rebalance" -> {
                return process(
                        operation,
                        Optional.empty(),
                        (setting, _) -> new Planned(Optional.of(OperatorCommands.plan(setting, operation)), List.of()));
            }
            case "saved" -> {
                return process(operation, Optional.empty(), (_, _) -> new Planned(rival.takes(), List.of()));
            }
            case "save" ->
                rival.saves(new PlanOperation(setting())
                        .run(remembered(Shape.of(operation.what())), PlanOptions.DEFAULT)
                        .plan());
            case "leader" -> context.swarms().forEach(FakeSwarm::changeLeader);
            default -> disturb(operation.verb(), operation.what());
        }
        return new Ending(
                operation,
                Optional.empty(),
                store.load(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Duration.ZERO,
                false);
    }

    /** Injects a fault into a host, unless the swarm cannot tolerate losing that host. */
    private void disturb(String verb, String host) {
        calm = false;
        if (!context.spares(host)) {
            return;
        }
        switch (verb) {
            case "vanish" -> context.vanish(host);
            case "reboot" -> context.reboot(host, Duration.ofMinutes(1));
            case "cut" -> context.cut(host, Duration.ofMinutes(1));
            case "crash" -> context.stopEngine(host);
            case "flush" -> context.flushFirewall(host);
            case "disk" -> context.fillDisk(host, true);
            default -> throw new IllegalArgumentException("unknown operation: " + verb);
        }
    }

    /** Creates the plan for a process, or the diagnostics that explain why there is none. */
    private interface Intending {
        Planned of(OperationContext setting, Operation operation) throws InterruptedException, RemoteException;
    }

    private record Planned(Optional<Plan> plan, List<String> refusal) {}

    private Ending process(Operation operation, Shape shape, PlanOptions options) throws InterruptedException {
        return process(operation, Optional.of(shape), (setting, _) -> {
            PlanResult planning = new PlanOperation(setting).run(remembered(shape), options);
            return new Planned(
                    planning.plan(),
                    planning.diagnostics().list().stream()
                            .map(each -> each.summary() + ": " + each.detail() + " "
                                    + each.hint().orElse(""))
                            .toList());
        });
    }

    private Ending process(Operation operation, Optional<Shape> shape, Intending intending)
            throws InterruptedException {
        life = operation.kill() != 0 ? Life.until(operation.kill()) : Life.whole();
        faults = operation.faults().isEmpty() ? Fate.KIND : new HostFaults(operation.faults(), "", context, pace);
        store.enter(life);
        stop = new StopSignal();
        calm &= operation.kill() == 0 && operation.faults().isEmpty();
        disruptions.begin(shape);
        running = true;
        Optional<State> before = store.load();
        Instant start = pace.now();
        Optional<Plan> plan = Optional.empty();
        List<String> refusal = List.of();
        Optional<ApplyResult> outcome = Optional.empty();
        Optional<Throwable> failure = Optional.empty();
        try {
            OperationContext setting = setting();
            Planned planned = intending.of(setting, operation);
            plan = planned.plan();
            keeper.reads(planned.refusal());
            if (plan.isPresent()) {
                outcome = Optional.of(new ApplyOperation(setting, stop, preflight(operation)).run(plan.get()));
            } else {
                refusal = planned.refusal();
            }
        } catch (RuntimeException | RemoteException | Life.Killed ended) {
            failure = Optional.of(ended);
        }
        if (life.over()) {
            // Report the kill instead of any exception that the process threw after it was killed.
            failure = Optional.of(new Life.Killed());
        }
        killed = life.over();
        outcome.ifPresent(ended ->
                keeper.reads(ended.failed().stream().map(ApplyResult.Failure::error).toList()));
        failure.ifPresent(ended -> said.add(String.valueOf(ended.getMessage())));
        running = false;
        faults = Fate.KIND;
        List<String> begun = List.copyOf(begunSteps);
        begunSteps.clear();
        life = Life.whole();
        store.enter(life);
        theirs();
        return new Ending(
                operation,
                shape,
                before,
                plan,
                refusal,
                outcome,
                failure,
                begun,
                Duration.between(start, pace.now()),
                false);
    }

    private final List<String> begunSteps = new ArrayList<>();

    /** Simulates another user who creates one network in every new swarm. */
    private void theirs() {
        foreignNetworks().forEach((id, networks) -> {
            if (networks.isEmpty() && seenSwarms.add(id)) {
                context.swarms().stream()
                        .filter(swarm -> swarm.id().equals(id))
                        .forEach(swarm ->
                                swarm.makeByHand("networks", EngineJson.object().put("Name", "theirs")));
            }
        });
    }

    private final Set<String> seenSwarms = new TreeSet<>();

    /** Returns the IDs of the swarms in which a foreign network was created. */
    public Set<String> seenSwarms() {
        return seenSwarms;
    }

    private static Topology remembered(Shape shape) {
        if (TOPOLOGIES.size() > REMEMBERED) {
            TOPOLOGIES.clear();
        }
        return TOPOLOGIES.computeIfAbsent(shape, Trial::topology);
    }

    /** Parses the topology of a shape and adds the configuration that is derived from several blocks. */
    static Topology topology(Shape shape) {
        Diagnostics problems = new Diagnostics();
        Optional<Topology> topology = new TopologyReader(ROOMS.blocks(), Map.of(), problems)
                .read(FOLDER, Map.of("main.hcl", shape.hcl()), Map.of(), List.of());
        if (problems.hasErrors()) {
            throw new IllegalArgumentException(shape.hcl() + problems.list());
        }
        return ROOMS.complete(topology.orElseThrow());
    }

    /**
     * Returns the preflight checks of {@code skep apply}. The host checks use threads, so they run only when no seeded
     * fault depends on the order of requests.
     */
    private Preflight preflight(Operation operation) {
        return operation.verb().equals("apply") || operation.verb().equals("destroy")
                ? new TrialPreflight(calm, pace)
                : Preflight.NONE;
    }

    /** Returns whether no fault, kill or disturbance has occurred yet. */
    public boolean calm() {
        return calm;
    }

    /**
     * Requests a graceful stop, as the user would, when a step of the given type starts. An empty string means never.
     */
    public void stopAt(String step) {
        stopAt = step;
    }

    public OperationContext setting() {
        return new OperationContext(
                FOLDER,
                dataDirectory,
                TYPES,
                ROOMS.rules(),
                store,
                context,
                CredentialStore.NONE,
                keeper::variable,
                (_, _) -> Optional.empty(),
                this::hear,
                pace,
                () -> LINEAGE,
                1,
                Duration.ZERO);
    }

    private void hear(Event event) {
        switch (event) {
            case Event.StepStarted(String id, var step) -> {
                begunSteps.add(id);
                if (!stopAt.isEmpty() && id.endsWith(stopAt)) {
                    stop.request();
                }
                said.add(step.title());
            }
            case Event.StepProgress(var _, var _, String line) -> said.add(line);
            case Event.StepFailed(var _, var _, String error, var _) -> said.add(error);
            case Event.RefreshStarted _, Event.RefreshFinished _, Event.StepCompleted _, Event.ChangeCompleted _, Event.Stopping _ -> {}
        }
    }

    @Override
    public void close() {
        context.close();
        if (!Files.isDirectory(dataDirectory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(dataDirectory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * Intercepts every request to a host. It may kill the process before or after the request, injects faults, and
     * records invariant violations.
     */
    private final class Watched implements Fate {

        @Override
        public void before(String place, String act) throws RemoteException, InterruptedException {
            if (!running) {
                return;
            }
            life.event();
            faults.before(place, act);
            if (store.locked() && rival.getsIn(Trial.this::setting)) {
                misdeeds.add("SingleWriter: a second apply started before " + act + " on " + place);
            }
            String verb = act.split(" ", 2)[0];
            if (!verb.equals("look") && !verb.equals("find") && !verb.equals("dial")) {
                writes++;
                if (!store.locked()) {
                    misdeeds.add("SingleWriter: " + act + " on " + place + " without the lock");
                }
                restart(place, act);
            }
        }

        /** Records a violation if the request stops or restarts an engine that the swarm needs for quorum. */
        private void restart(String place, String act) {
            boolean restarts = act.contains("systemctl restart docker") || act.contains("systemctl stop docker");
            boolean oneOfMany = restarts
                    && context.has(place)
                    && Optional.ofNullable(context.engine(place).swarm())
                            .filter(swarm -> KeyKeeper.managers(swarm) > 1)
                            .isPresent();
            if (oneOfMany && !context.spares(place)) {
                misdeeds.add(
                        "QuorumHeld: the engine on " + place + " was restarted, but the swarm has no quorum without it");
            }
        }

        @Override
        public void after(String place, String act) throws RemoteException, InterruptedException {
            if (!running) {
                return;
            }
            for (FakeSwarm swarm : context.swarms()) {
                if (!swarm.holds() && !keeper.canOpen(swarm)) {
                    misdeeds.add("QuorumHeld: swarm " + swarm.id() + " has no quorum after " + act + " on " + place);
                }
            }
            disruptions.check().ifPresent(excess -> misdeeds.add("WithinBatch: " + excess));
            faults.after(place, act);
            life.event();
        }
    }
}
