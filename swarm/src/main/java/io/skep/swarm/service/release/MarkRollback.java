package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectStep;
import java.util.Map;

/** Notes in a service's outputs that a rollback takes it back, so that the difference from its stored spec is no drift. */
public record MarkRollback(Address address) implements ObjectStep, Step.Harmless {
    static final String OUTPUT = "release";
    private static final String ROLLED_BACK = "rolled_back";

    /** The outputs that remove the note. */
    public static final Entries CLEARED = Entries.of(Map.of(OUTPUT, Value.NOTHING));

    public static boolean isIn(Entries outputs) {
        return outputs.get(OUTPUT) instanceof Entries mark
                && mark.get(ROLLED_BACK).equals(Values.bool(true));
    }

    @Override
    public String title() {
        return "Record service " + dockerName() + " as rolled back";
    }

    @Override
    public Entries run(ApplyContext context) {
        return Entries.NONE.with(OUTPUT, Entries.NONE.with(ROLLED_BACK, Values.bool(true)));
    }
}
