package io.skep.cli.scenarios.harness;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a {@link FakeFleetCli} in a directory of its own. */
public abstract class FakeFleetFixture {

    @TempDir
    public Path directory;

    public FakeFleetCli cli;
    private final Optional<String> topology;

    /** Starts each test in an empty directory. */
    public FakeFleetFixture() {
        topology = Optional.empty();
    }

    /** Starts each test with the topology in {@code main.hcl}. */
    public FakeFleetFixture(String topology) {
        this.topology = Optional.of(topology);
    }

    @BeforeEach
    final void createCli() {
        cli = new FakeFleetCli(directory);
        topology.ifPresent(text -> cli.write("main.hcl", text));
    }

    public final FakeFleetCli.Result applyTopology(String text) {
        return cli.write("main.hcl", text).run("apply", "-auto-approve");
    }

    public final void assertNoChanges() {
        cli.expect(0, "plan", "-detailed-exitcode");
    }
}
