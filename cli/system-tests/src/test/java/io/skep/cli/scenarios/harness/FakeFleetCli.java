package io.skep.cli.scenarios.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.apply.Pace;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.fake.FakeFleet;
import io.skep.plans.fake.FakePace;
import io.skep.plans.fake.FakeType;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs skep commands in process, in one directory, against an in-memory fleet. The only resource block type is {@code
 * thing}. In captured output, the directory's path is replaced with {@code HERE}.
 */
public final class FakeFleetCli {

    /** The exit code and captured output of a command. */
    public record Result(int exit, String out, String err) {}

    public final FakeFleet fleet = new FakeFleet();
    private final Path directory;
    private final Map<String, String> environment = new TreeMap<>();
    private final Pace clock = new FakePace();
    private Optional<Error> injectedError = Optional.empty();

    public FakeFleetCli(Path directory) {
        this.directory = directory;
    }

    public FakeFleetCli write(String name, String text) {
        try {
            Files.writeString(directory.resolve(name), text);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    public void setEnvironment(String name, String value) {
        environment.put(name, value);
    }

    /** Runs a command with empty standard input. */
    public Result run(String... args) {
        return runWithInput("", args);
    }

    /** Runs a command that must end with the exit code. */
    public Result expect(int exitCode, String... args) {
        Result result = run(args);
        assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(exitCode);
        return result;
    }

    /** Runs a command with the given standard input. */
    public Result runWithInput(String input, String... args) {
        return runWithInput(input.getBytes(StandardCharsets.UTF_8), args);
    }

    public Result runWithInput(byte[] input, String... args) {
        RunResult result = new CommandRunner(directory, environment, clock, this::components).runWithInput(input, args);
        return new Result(result.exit(), maskDirectory(result.out()), maskDirectory(result.err()));
    }

    private String maskDirectory(String text) {
        return text.replace(directory.toString(), "HERE");
    }

    /** Acquires the state lock, as another run would. */
    public StateLock lock() throws InterruptedException {
        return new LocalStateStore(directory.resolve(".skep"), components().types(), clock)
                .lock("apply", Duration.ZERO);
    }

    /** Makes every later command throw the given error. */
    public void injectError(Error error) {
        injectedError = Optional.of(error);
    }

    private Components components() {
        injectedError.ifPresent(error -> {
            throw error;
        });
        return new Components(
                List.of(new FakeType("thing")),
                List.of(new ThingBlock()),
                new PlanRules(List.of(new NoSquaresRule()), List.of(), List.of(), List.of()),
                (_, _) -> new FleetConnections());
    }

    private final class FleetConnections implements HostConnections {
        @Override
        public ReadOnlyConnection connectReadOnly(Address host, Entries outputs) {
            return fleet.connectReadOnly(host, outputs);
        }

        @Override
        public Connection connect(Address host, Entries outputs) {
            return fleet.connect(host, outputs);
        }

        @Override
        public void close() {}
    }

    private record ThingBlock() implements BlockType {
        @Override
        public String name() {
            return "thing";
        }

        @Override
        public boolean hasLabel() {
            return true;
        }

        @Override
        public Schema schema() {
            return new FakeType("thing").schema();
        }

        @Override
        public List<String> outputs() {
            return List.of("id");
        }

        @Override
        public List<Resource> resources(EvaluatedBlock block) {
            return List.of(new Resource(
                    block.address(),
                    block.body(),
                    block.dependencies(),
                    block.range().toString()));
        }
    }

    /** A rule that rejects any resource named {@code square}. */
    private record NoSquaresRule() implements PlanCheck {
        @Override
        public List<Diagnostic> check(PlanContext planContext) {
            return planContext.desiredAddresses("thing").stream()
                    .filter(address -> address.name().equals("square"))
                    .map(address -> Diagnostic.error("An invariant would be violated", address + " is a square."))
                    .toList();
        }
    }
}
