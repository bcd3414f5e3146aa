package io.skep.plans.core.diff;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** How the world differs from the record, whatever the topology says: somebody else changed or removed something. */
public final class Drift {

    private Drift() {}

    /** An update from the recorded to the seen values, or a delete, for each resource that drifted. */
    public static List<Change> of(PlanInputs situation, SortedSet<Address> selected) {
        List<Change> drift = new ArrayList<>();
        for (ResourceState recorded : situation.state().resources().values()) {
            if (!recorded.pending() && selected.contains(recorded.address())) {
                drift.addAll(of(situation, recorded));
            }
        }
        return drift;
    }

    /** What was wanted is what was before; what was seen came after. */
    private static Difference drifted(Difference putBack) {
        Value recorded = putBack.after();
        Value seen = putBack.before();
        return new Difference(putBack.path(), recorded, seen, false);
    }

    private static List<Change> of(PlanInputs situation, ResourceState recorded) {
        Address address = recorded.address();
        Entries spec = recorded.spec();
        return switch (situation.seen(address)) {
            case Observed.Present(Entries values, var _) -> {
                List<Difference> differences =
                        situation
                                .differ()
                                .differences(situation.types().of(address).schema(), spec, spec, values)
                                .stream()
                                .map(each -> drifted(each))
                                .toList();
                yield differences.isEmpty()
                        ? List.of()
                        : List.of(new Change.Update(address, spec, values, differences));
            }
            case Observed.Absent _ -> List.of(new Change.Delete(address, spec, "it is gone"));
            case Observed.Foreign _, Observed.Unreachable _ -> List.of();
        };
    }
}
