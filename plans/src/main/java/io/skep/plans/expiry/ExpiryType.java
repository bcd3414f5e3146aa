package io.skep.plans.expiry;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * The {@code expiry} resource type, which records when a topology's {@code expires_after} began to count. It exists
 * only in the state. Changing {@code expires_after} does not restart the clock.
 */
public final class ExpiryType implements ResourceType, Rehearsable {
    static final Schema SCHEMA = Schema.of(Attribute.required(
            Expiry.EXPIRES_AFTER, new Type.Duration(), "How long after its first apply the topology expires."));

    @Override
    public String kind() {
        return Expiry.ADDRESS.kind();
    }

    @Override
    public Heading heading() {
        return new Heading(10, "Expiry");
    }

    @Override
    public boolean isCopied(CopyContext copy) {
        return false;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(Expiry.STARTED_AT);
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        return target.stored()
                .filter(stored -> Expiry.of(stored, target.outputs()).isPresent())
                .<Observed>map(stored -> new Observed.Present(stored, target.outputs()))
                .orElseGet(Observed.Absent::new);
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new StartExpiry(create.address()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of();
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("start-expiry", StartExpiry.class);
    }

    /** Records the time from which a topology's lifetime is counted. */
    record StartExpiry(Address address) implements Step.Harmless, Step.OnResource {

        @Override
        public String title() {
            return "Start the clock for expires_after";
        }

        @Override
        public Entries run(ApplyContext context) {
            return Entries.NONE.with(
                    Expiry.STARTED_AT,
                    Values.text(context.now().truncatedTo(ChronoUnit.SECONDS).toString()));
        }
    }
}
