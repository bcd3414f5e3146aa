package io.skep.cli.scenarios.harness;

import io.skep.plans.simulated.Fate;

/** Kills the simulated process before or after an operation on the fleet, when its lifetime ends. */
public final class ProcessKiller implements Fate {
    public volatile ProcessLifetime lifetime = ProcessLifetime.unlimited();

    @Override
    public void before(String target, String action) {
        // A read has no side effects, so it is not a useful kill point.
        if (!action.equals("look")) {
            lifetime.onEvent();
        }
    }

    @Override
    public void after(String target, String action) {
        before(target, action);
    }
}
