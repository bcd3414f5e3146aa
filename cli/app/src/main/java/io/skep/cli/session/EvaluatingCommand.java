package io.skep.cli.session;

import io.skep.cli.components.Components;
import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.LoadedTopology;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** A command that takes {@code -var} and {@code -var-file}, to evaluate the topology or its backend without a session. */
public abstract class EvaluatingCommand extends ChildCommand {
    @Mixin
    private final VariableOptions variables = new VariableOptions();

    /** Returns the variables from the command line. */
    protected List<VariableInput> inputs() {
        return variables.inputs(skep().directory());
    }

    /** Returns the topology's backend with the currently configured keys. */
    protected BackendConfig backend() {
        return BackendConfig.current(skep(), inputs());
    }

    /** Reads the topology and prints its errors and warnings. Returns empty if it has errors. */
    protected Optional<Topology> loadTopology() {
        Components components = skep().context().components().get();
        LoadedTopology loaded = LoadedTopology.read(skep(), components, inputs())
                .withValuesOf(() -> backend().store().load(), components);
        skep().context().printDiagnostics(loaded.problemsWithoutPlan(), loaded.sources(), /* noColor= */ false);
        return loaded.topology();
    }
}
