package io.skep.cli.testrunner;

import io.skep.cli.context.LoadedTopology;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.PlanOperation;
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

/**
 * Destroys the resources that the runs of a test file created, as {@code skep destroy} would. No faults are injected
 * during teardown.
 */
final class Teardown {

    private final TestSandbox sandbox;

    Teardown(TestSandbox sandbox) {
        this.sandbox = sandbox;
    }

    /**
     * Destroys all resources and returns the problems that occurred.
     *
     * @param loadedTopology the most recently loaded topology
     */
    List<Diagnostic> destroy(LoadedTopology loadedTopology) throws InterruptedException {
        if (loadedTopology.topology().isEmpty()) {
            return List.of();
        }
        List<Diagnostic> problems = new ArrayList<>();
        OperationContext context = sandbox.operationContext(loadedTopology.resolver());
        try {
            PlanResult planResult = new PlanOperation(context)
                    .run(
                            loadedTopology.topology().get().map(Teardown::withoutPreventDestroy),
                            PlanOptions.DESTROY.erasingVolumes());
            if (planResult.plan().isPresent()) {
                ApplyResult applyResult = new ApplyOperation(context, new StopSignal())
                        .run(planResult.plan().get());
                applyResult
                        .failed()
                        .forEach(failure -> problems.add(Diagnostic.error(
                                "Destroy failed",
                                failure.address() + ": " + failure.title() + ": " + failure.error())));
            } else {
                planResult.diagnostics().forEach(problems::add);
            }
        } catch (UserError | StalePlanException e) {
            problems.add(Diagnostic.error("Destroy failed", String.valueOf(e.getMessage())));
        }
        return problems;
    }

    /** Returns the addresses that are still in the state. */
    List<Address> remainingResources() {
        return sandbox.state().map(State::resources).map(TreeMap::new).orElseGet(TreeMap::new).keySet().stream()
                .toList();
    }

    /** Disables {@code prevent_destroy}, which is meant to protect real resources and not simulated ones. */
    private static Topology withoutPreventDestroy(Topology topology) {
        Directives directives = topology.directives();
        TreeMap<Address, Lifecycle> lifecycles = new TreeMap<>(directives.lifecycles());
        lifecycles.replaceAll((_, lifecycle) -> new Lifecycle(
                Values.bool(false),
                lifecycle.ignoresAll(),
                lifecycle.ignoredPaths(),
                lifecycle.createBeforeDestroy(),
                lifecycle.triggers(),
                lifecycle.preconditions(),
                lifecycle.postconditions(),
                lifecycle.location()));
        return topology.with(new Directives(
                lifecycles,
                directives.moves(),
                directives.removals(),
                directives.imports(),
                directives.checks(),
                directives.outputPreconditions()));
    }
}
