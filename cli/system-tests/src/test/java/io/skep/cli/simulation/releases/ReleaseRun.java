package io.skep.cli.simulation.releases;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.harness.CommandRunner;
import io.skep.cli.scenarios.harness.MemoryBackend;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.cli.scenarios.harness.Scenario.Violation;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulation.CommandProcess;
import io.skep.cli.simulation.releases.StackObserver.Snapshot;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.ObjectName;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.fake.FakePace;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs a scenario of releases through the command line. The operations are:
 *
 * <ul>
 * <li>{@code stack SHAPE} creates the hosts and the {@link StackProject}. It comes first.
 * <li>{@code release SETTINGS} edits the project, pushes its images and applies.
 * <li>{@code rollback N} goes back to a kept release, counted from 0 for the newest. If it is killed, it is repeated,
 *     and with {@code rollback N apply} an apply comes before that.
 * <li>{@code skep ARGUMENTS} runs any other command.
 * <li>{@code outage}, of the registry or for one host; {@code delete IMAGE}; {@code expire}, {@code logout} and {@code
 *     login}; {@code prune}; and {@code repair}, which ends the outage and logs in.
 * </ul>
 *
 * <p>A kill is counted in writes of the state and changes of a service, because reads and pulls are concurrent.
 */
public final class ReleaseRun implements AutoCloseable {
    public static final String FIRST_VERB = "stack";

    private static final StateCodec CODEC = new StateCodec(Components.real().types());
    private static final String APPLY = "apply -auto-approve";

    private final FakePace clock = new FakePace();
    private final Path directory = Files.createTempDirectory("skep-releases");
    private final SimulatedWorld world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, new Interceptor());
    private final Components components = Components.withFleet(world);
    private final StackObserver observer = new StackObserver(world.swarms());
    private final ImageMishaps images = new ImageMishaps(world, directory);
    private final StatusNamesRelease releases = new StatusNamesRelease(this::releaseInStatus);
    private final List<ReleaseInvariant> invariants = List.of(
            new ImagesComeFirst(), new RollbackIsWhole(), new HoldKeepsValues(), releases, new ReleasesGoThrough());
    private final List<Violation> violations = new ArrayList<>();
    private volatile ProcessLifetime life = ProcessLifetime.unlimited();
    private Optional<State> state = Optional.empty();
    private StackProject project = StackProject.of("");

    /** The project as it was in the last apply that was not refused. */
    private StackProject accepted = project;

    private ReleaseRun() throws IOException {}

    /** Returns the first violation. After the operations, a new release must go through and leave nothing to do. */
    public static Optional<Violation> run(List<Operation> operations) {
        List<Operation> ending = List.of(
                Operation.event("repair", ""),
                Operation.event("release", ":web=last :worker=last"),
                Operation.command("plan -detailed-exitcode"));
        try (ReleaseRun run = new ReleaseRun()) {
            for (Operation operation :
                    Stream.concat(operations.stream(), ending.stream()).toList()) {
                if (run.violations.isEmpty()) {
                    run.perform(operation);
                }
            }
            return run.violations.stream().findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void perform(Operation operation) throws IOException {
        switch (operation.verb()) {
            case FIRST_VERB, "release" -> {
                write(project.edited(operation.argument()));
                ObservedCommand apply = check(operation, APPLY, Optional.empty());
                accepted = apply.succeeded() || apply.changedSpec() ? project : accepted;
            }
            case "rollback" -> rollBack(operation);
            case "skep" -> check(operation, operation.argument(), Optional.empty());
            default -> images.perform(operation.verb(), operation.argument());
        }
    }

    private void write(StackProject edited) throws IOException {
        project = edited;
        project.writeTo(directory);
        images.push(project.values());
    }

    private void rollBack(Operation operation) throws IOException {
        List<KnownRelease> targets = releases.targets();
        if (targets.isEmpty()) {
            return;
        }
        // An edit that never reached the swarm is not rolled back, so the next apply would rightly release it.
        write(accepted);
        String[] words = operation.argument().split(" ", -1);
        KnownRelease target = targets.get(Integer.parseInt(words[0]) % targets.size());
        String named = "rollback shop -auto-approve -to=" + target.number();
        String line = target.keepsSecrets() ? "rollback shop -auto-approve" : named;
        if (check(operation, line, Optional.of(target)).wasKilled()) {
            if (words.length > 1) {
                check(operation.withoutKill(), APPLY, Optional.empty());
            }
            if (releases.isKept(target.number())) {
                check(operation.withoutKill(), named, Optional.of(target));
            }
        }
    }

    private ObservedCommand check(Operation operation, String line, Optional<KnownRelease> target) {
        observer.startCommand(project.shape().setting("token"));
        Snapshot before = observer.snapshot();
        boolean canHaveImages = target.map(
                        release -> images.canBeHad(release.versions().getFirst()))
                .orElseGet(() ->
                        images.canBeHad(before.values()) && (!line.equals(APPLY) || images.canBeHad(project.values())));
        StringWriter output = new StringWriter();
        Optional<Integer> exitCode = execute(line, operation.lifetime(), output);
        observer.observe();
        ObservedCommand command = new ObservedCommand(
                line,
                exitCode,
                output.toString(),
                project.values(),
                target,
                canHaveImages,
                before,
                observer.snapshot(),
                observer.sawSpecChange(),
                observer.traces());
        for (ReleaseInvariant invariant : invariants) {
            invariant
                    .findViolation(command)
                    .map(problem -> problem + ", after `skep " + line + "` "
                            + exitCode.map(code -> "exited with " + code).orElse("was killed") + ":\n" + output)
                    .ifPresent(detail ->
                            violations.add(new Violation(invariant.getClass().getSimpleName(), detail, operation)));
        }
        return command;
    }

    /** Runs one process, and returns its exit code unless it was killed. */
    private Optional<Integer> execute(String line, ProcessLifetime lifetime, StringWriter output) {
        MemoryBackend backend = new MemoryBackend(() -> lifetime);
        state.ifPresent(stored -> backend.put(ObjectName.SNAPSHOT.of(stored.serial()), CODEC.snapshot(stored)));
        CommandRunner runner = new CommandRunner(
                directory,
                Map.of("DOCKER_CONFIG", directory.toString()),
                clock,
                () -> CommandProcess.withStore(components, storeOn(backend)));
        life = lifetime;
        Optional<Integer> exitCode;
        try {
            exitCode = Optional.of(runner.run(output, output, (line + " -parallelism=1").split(" ", -1)));
        } catch (ProcessLifetime.Killed _) {
            exitCode = Optional.empty();
        }
        life = ProcessLifetime.unlimited();
        state = storeOn(backend).load();
        return exitCode.filter(_ -> !lifetime.hasEnded());
    }

    private BackendStateStore storeOn(MemoryBackend backend) {
        return new BackendStateStore(backend, CODEC, clock, LocalStateStore.GENERATIONS, LocalStateStore.LEASE);
    }

    private long releaseInStatus() {
        StringWriter output = new StringWriter();
        execute("status -json", ProcessLifetime.unlimited(), output);
        return output.toString()
                .lines()
                .filter(line -> line.contains("\"releases\":"))
                .flatMap(line ->
                        JsonMapper.shared().readTree(line).findPath("releases").valueStream())
                .filter(release -> release.path("state").asString().matches("live|held"))
                .mapToLong(release -> release.path("number").asLong())
                .findFirst()
                .orElse(0);
    }

    @Override
    public void close() throws IOException {
        world.close();
        LocalDirectory.deleteRecursively(directory);
    }

    private final class Interceptor implements Fate {
        @Override
        public void before(String host, String request) {
            if (life.hasEnded()) {
                throw new ProcessLifetime.Killed();
            }
        }

        @Override
        public void after(String host, String request) {
            if (observer.observe()) {
                life.onEvent();
            }
        }
    }
}
