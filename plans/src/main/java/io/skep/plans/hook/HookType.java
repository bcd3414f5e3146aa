package io.skep.plans.hook;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;

/** The {@code hook} resource type. It exists only in the state: its commands are steps of hosts and nodes. */
public final class HookType implements ResourceType {

    public static final String KIND = "hook";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Schema schema() {
        return HookBlock.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        return target.stored()
                .<Observed>map(stored -> new Observed.Present(stored, Entries.NONE))
                .orElseGet(Observed.Absent::new);
    }

    @Override
    public List<Step> planSteps(Change change, PlanContext context) {
        return List.of();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("run-hook", RunHook.class);
    }
}
