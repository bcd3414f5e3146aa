package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.OverwrittenSettings;
import java.util.List;

/**
 * Warns of the settings that a plan overwrites when it adopts an existing engine. Such an engine is planned as a
 * create, so the plan would not otherwise show the old values.
 */
public final class OverwrittenSettingsWarning implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.desiredAddresses(EngineType.KIND).stream()
                .flatMap(engine -> OverwrittenSettings.warning(engine, differences(engine, context)).stream())
                .toList();
    }

    private static List<Difference> differences(Address engine, PlanContext context) {
        return context.observed(engine) instanceof Observed.Present present
                        && context.change(engine) instanceof Change.Create create
                        && !(context.change(engine.host()) instanceof Change.Replace)
                ? OverwrittenSettings.differences(create.after(), present.values())
                : List.of();
    }
}
