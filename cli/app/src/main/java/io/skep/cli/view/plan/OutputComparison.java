package io.skep.cli.view.plan;

import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Secret;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * Compares the outputs in a state with those in a plan. Secrets are compared by digest, because the state stores only
 * their digests.
 */
final class OutputComparison {
    private final SecretDigest digests;

    /**
     * Creates a comparison.
     *
     * @param lineage the lineage of the state that the plan was created from
     */
    OutputComparison(String lineage) {
        this.digests = new SecretDigest(lineage);
    }

    boolean allEqual(SortedMap<String, Value> prior, SortedMap<String, Value> planned) {
        return isEqual(new Entries(prior), new Entries(planned));
    }

    boolean isEqual(Value prior, Value planned) {
        if (OpaqueValues.isSecret(prior) && OpaqueValues.isSecret(planned)) {
            return digestOf(prior).equals(digestOf(planned));
        }
        if (prior instanceof Entries(var priorValues) && planned instanceof Entries(var plannedValues)) {
            return priorValues.keySet().equals(plannedValues.keySet())
                    && priorValues.entrySet().stream()
                            .allMatch(entry -> isEqual(
                                    entry.getValue(), plannedValues.getOrDefault(entry.getKey(), Value.NOTHING)));
        }
        if (prior instanceof Items(var priorValues) && planned instanceof Items(var plannedValues)) {
            return priorValues.size() == plannedValues.size()
                    && IntStream.range(0, priorValues.size())
                            .allMatch(i -> isEqual(priorValues.get(i), plannedValues.get(i)));
        }
        return prior.equals(planned);
    }

    private String digestOf(Value sensitive) {
        return digests.of(sensitive instanceof Secret(Value inner, var _) ? inner : sensitive);
    }
}
