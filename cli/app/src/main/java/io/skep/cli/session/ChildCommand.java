package io.skep.cli.session;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.plans.core.config.Topology;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A subcommand of skep, at any depth. {@link #call} returns its exit code. */
public abstract class ChildCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    protected CommandSpec spec;

    /** Returns the run that this command belongs to, with its working directory and state. */
    protected SkepCommand skep() {
        return RootCommand.of(spec);
    }

    protected PrintWriter out() {
        return skep().context().out();
    }

    protected PrintWriter err() {
        return skep().context().err();
    }

    /** Reads the topology and prints its errors and warnings. Returns empty if it has errors. */
    protected Optional<Topology> loadTopology(VariableOptions variables) {
        CommandContext context = skep().context();
        LoadedTopology loaded = LoadedTopology.read(
                        skep(), context.components().get(), variables.inputs(skep().directory()))
                .withValuesOf(
                        () -> BackendConfig.current(skep(), variables.inputs(skep().directory()))
                                .store()
                                .load(),
                        context.components().get());
        context.printDiagnostics(loaded.problemsWithoutPlan(), loaded.sources(), false);
        return loaded.topology();
    }
}
