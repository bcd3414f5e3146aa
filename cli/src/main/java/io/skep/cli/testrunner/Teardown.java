package io.skep.cli.testrunner;

import io.skep.cli.context.LoadedTopology;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Destroys what the runs of a file have made, as {@code skep destroy} would, in a world where nothing goes wrong any more. */
final class Teardown {

    private final TestSandbox world;

    Teardown(TestSandbox world) {
        this.world = world;
    }

    /** What went wrong; {@code last} is the topology as it was last read. */
    List<Diagnostic> destroy(LoadedTopology last) throws InterruptedException {
        if (last.topology().isEmpty()) {
            return List.of();
        }
        List<Diagnostic> problems = new ArrayList<>();
        OperationContext setting = world.setting(last.resolving());
        try {
            PlanResult planning =
                    new PlanOperation(setting).tell(unguarded(last.topology().get()), PlanOptions.DESTROY);
            if (planning.plan().isPresent()) {
                ApplyResult outcome =
                        new ApplyOperation(setting, new StopSignal()).tell(planning.plan().get());
                outcome.failed()
                        .forEach(each -> problems.add(Diagnostic.error(
                                "Destroy failed", each.address() + ": " + each.title() + ": " + each.error())));
            } else {
                planning.diagnostics().forEach(problems::add);
            }
        } catch (UserError | StalePlanException failed) {
            problems.add(Diagnostic.error("Destroy failed", String.valueOf(failed.getMessage())));
        }
        return problems;
    }

    /** What is still recorded. */
    List<Address> left() {
        return world.state().map(State::resources).map(TreeMap::new).orElseGet(TreeMap::new).keySet().stream()
                .toList();
    }

    /** {@code prevent_destroy} guards what is real. */
    private static Topology unguarded(Topology topology) {
        Directives directions = topology.directions();
        TreeMap<Address, Lifecycle> lifecycles = new TreeMap<>(directions.lifecycles());
        lifecycles.replaceAll((_, each) -> new Lifecycle(
                Values.bool(false),
                each.ignoresAll(),
                each.ignored(),
                each.createFirst(),
                each.triggers(),
                each.preconditions(),
                each.postconditions(),
                each.place()));
        return topology.with(new Directives(
                lifecycles,
                directions.moves(),
                directions.removals(),
                directions.imports(),
                directions.checks(),
                directions.outputs()));
    }
}
