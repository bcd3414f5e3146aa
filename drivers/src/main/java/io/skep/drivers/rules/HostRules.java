package io.skep.drivers.rules;

import io.skep.drivers.host.login.RotationRule;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.survey.Survey;
import java.util.List;

/** Lists the ordering rules and checks that the drivers module contributes. */
public final class HostRules {

    private HostRules() {}

    /** Returns the rules, in no particular order. The planner sorts them by {@link OrderRule.Stage}. */
    public static List<OrderRule> all() {
        return List.of(
                new DistinctHosts(),
                new DeclaredVms(),
                new SuccessorHostKeys(),
                new DeclaredJumpHosts(),
                new DataPathPortWarning(),
                new HostNameHandovers(),
                new UndeclaredJumpVms(),
                new LoginFiles(),
                new RenamedHosts(),
                new RotationRule());
    }

    /** Returns the extra reads that the rules and forecasts need. */
    public static List<Survey<?>> surveys() {
        return List.of(SuccessorHostKeys.SURVEY, LoginFiles.SURVEY);
    }
}
