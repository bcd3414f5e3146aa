package io.skep.plans.core.model.trigger;

import io.skep.plans.core.model.Change;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;

/** For a hazard that comes with a new resource, or with an edit of certain fields or blocks. */
public record FieldTrigger(List<String> fields) implements Trigger {
    public static FieldTrigger of(String... fields) {
        return new FieldTrigger(List.of(fields));
    }

    @Override
    public boolean isPulledBy(Change change, Optional<Entries> stored) {
        return stored.isEmpty()
                || change.differences().stream()
                        .anyMatch(difference -> fields.stream()
                                .anyMatch(field -> (difference.path() + ".").startsWith(field + ".")
                                        || difference.path().startsWith(field + "[")));
    }
}
