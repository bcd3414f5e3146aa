package io.skep.plans.core.survey;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The inputs of a {@link Survey} or a {@link Forecast.Surveyed}, besides the refresh.
 *
 * @param desired returns the desired specs of a kind, with every value that is already known resolved
 * @param parallelism the maximum number of concurrent reads
 */
public record SurveyScope(Function<String, SortedMap<Address, Entries>> desired, int parallelism) {

    /** Returns the scope of a plan with these resources. */
    public static SurveyScope of(SortedMap<Address, Resource> resources, int parallelism) {
        return new SurveyScope(
                kind -> {
                    TreeMap<Address, Entries> specs = new TreeMap<>();
                    Address.ofKind(resources, kind).forEach((address, resource) -> specs.put(address, resource.spec()));
                    return specs;
                },
                parallelism);
    }
}
