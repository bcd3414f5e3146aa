package io.skep.cli.simulation;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRun;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.cli.scenarios.harness.FleetSnapshot;
import io.skep.cli.scenarios.harness.MemoryBackend;
import io.skep.cli.scenarios.harness.MemoryStore;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.ObjectName;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.remote.CommandResult;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.node.model.EngineStart;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One process that runs a command such as {@code skep drain} through the command line, on the fleet and the state of a harness. */
public final class CommandProcess {

    private static final StateCodec CODEC = new StateCodec(ParsedShapes.COMPONENTS.types());

    private final SimulatedWorld world;
    private final Pace clock;
    private final Path directory;
    private final MemoryBackend backend;
    private final Supplier<ProcessLifetime> life;
    private final FleetSnapshot before;
    private final Map<String, CommandResult> engineStarts = new HashMap<>();
    private final Set<String> drained = new ConcurrentSkipListSet<>();
    private final Set<String> interrupted = new ConcurrentSkipListSet<>();

    CommandProcess(SimulatedWorld world, Pace clock, Path directory, Supplier<ProcessLifetime> life) {
        this.world = world;
        this.clock = clock;
        this.directory = directory;
        this.life = life;
        this.backend = new MemoryBackend(life);
        this.before = FleetSnapshot.of(world);
        world.names().stream()
                .filter(host -> !world.engine(host).silenced())
                .forEach(host -> engineStarts.put(host, engineStart(host)));
    }

    /**
     * Runs the command with a copy of the state.
     *
     * @param inStep is told when a step starts, and when it ends
     */
    CommandRun run(
            List<String> arguments,
            TopologyShape applied,
            TopologyShape edited,
            Map<String, String> environment,
            MemoryStore store,
            Consumer<Boolean> inStep) {
        store.load().ifPresent(state -> backend.put(ObjectName.SNAPSHOT.of(state.serial()), CODEC.snapshot(state)));
        writeTopology(edited, arguments.containsAll(List.of("swarm", "backup")));
        Components components = withStore(Components.withFleet(world), stateStore());
        List<String> line = new ArrayList<>(arguments);
        line.addAll(List.of("-json", "-parallelism=1"));
        StringWriter output = new StepWatcher(inStep);
        Optional<Integer> exitCode;
        try {
            exitCode = Optional.of(new CommandRunner(directory, environment, clock, () -> components)
                    .run(output, output, line.toArray(String[]::new)));
        } catch (ProcessLifetime.Killed _) {
            exitCode = Optional.empty();
        }
        observe();
        return new CommandRun(
                arguments,
                exitCode.filter(_ -> !life.get().hasEnded()),
                output.toString(),
                applied,
                edited,
                before,
                FleetSnapshot.of(world),
                drained,
                interrupted);
    }

    /** Hands what the command has written to the store that later processes read. */
    void saveTo(MemoryStore store) {
        store.writtenTexts().addAll(backend.writtenTexts());
        stateStore()
                .load()
                .filter(state -> state.serial() != store.load().orElseThrow().serial())
                .ifPresent(store::overwrite);
    }

    boolean holdsLock() {
        return backend.isLocked();
    }

    /** Notes the nodes and engines that are out of service. Must be called after each request. */
    void observe() {
        engineStarts.forEach((host, start) -> {
            if (world.has(host) && !engineStart(host).equals(start)) {
                interrupted.add(host);
            }
            if (world.has(host)
                    && before.condition("availability of " + host).equals("active")
                    && isInactive(world.engine(host))) {
                drained.add(host);
            }
        });
    }

    private CommandResult engineStart(String host) {
        return world.engine(host).answer(EngineStart.READ).orElseThrow();
    }

    private static boolean isInactive(FakeEngine engine) {
        FakeSwarm swarm = engine.swarm();
        return swarm != null
                && swarm.objects("nodes").stream()
                        .filter(node -> node.path("ID")
                                .asString("")
                                .equals(engine.member().nodeId()))
                        .anyMatch(node ->
                                !node.at("/Spec/Availability").asString("").equals("active"));
    }

    private BackendStateStore stateStore() {
        return new BackendStateStore(backend, CODEC, clock, LocalStateStore.GENERATIONS, LocalStateStore.LEASE);
    }

    private void writeTopology(TopologyShape shape, boolean withKey) {
        try {
            Files.writeString(
                    Files.createDirectories(directory).resolve("main.hcl"),
                    withKey ? DisasterRun.withEncryption(shape) : shape.toHcl());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Collects the output, and tells from it whether a step is running. */
    private static final class StepWatcher extends StringWriter {

        private final Consumer<Boolean> inStep;

        StepWatcher(Consumer<Boolean> inStep) {
            this.inStep = inStep;
        }

        @Override
        public synchronized void flush() {
            StringBuffer text = getBuffer();
            int lastEnd = Math.max(text.lastIndexOf("\"state\":\"done\""), text.lastIndexOf("\"apply_errored\""));
            inStep.accept(text.lastIndexOf("\"state\":\"started\"") > lastEnd);
        }
    }

    /** Returns a copy that keeps the state in the given store instead of the topology's backend. */
    public static Components withStore(Components components, BackendStateStore store) {
        return new Components(
                components.resourceTypes(),
                components.blocks(),
                components.rules(),
                components.connectionFactory(),
                components.providers(),
                Optional.of(store));
    }
}
