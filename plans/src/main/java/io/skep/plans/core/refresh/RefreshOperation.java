package io.skep.plans.core.refresh;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.diff.Drift;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.core.refresh.Refresher.Looked;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import java.util.TreeMap;
import java.util.TreeSet;

/** How it stands with all that is recorded: everything is looked at, nothing is planned, nothing is written, no lock is taken. */
public final class RefreshOperation {
    private final OperationContext setting;

    public RefreshOperation(OperationContext setting) {
        this.setting = setting;
    }

    /** Tells it. What cannot be reached is seen as such; nothing fails for it. */
    public RefreshResult tell(State state) throws InterruptedException {
        Refresher looker = new Refresher(setting);
        Looked looked = looker.look(state, new TreeMap<>(), state.topology());
        PlanInputs situation = new PlanInputs(
                new TreeMap<>(),
                state,
                looked.seen(),
                setting.types(),
                new Differ(new SecretDigest(state.lineage())),
                setting.resolving(),
                PlanOptions.of(PlanOptions.Mode.REFRESH_ONLY),
                Directives.NONE);
        return new RefreshResult(
                looked.seen(),
                Drift.of(situation, new TreeSet<>(state.resources().keySet())),
                looker.window(state, looked));
    }
}
