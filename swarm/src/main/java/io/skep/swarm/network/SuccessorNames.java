package io.skep.swarm.network;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.Forecast;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Names the network that replaces another, and records that name in the plan. Two networks cannot share a name, so the
 * new one gets a suffix while an old one has the plain name.
 */
public final class SuccessorNames implements Forecast.Computed {
    private static final String KEY = "network_names";
    private static final int SUFFIX_LENGTH = 8;

    /** Returns the name that a plan gives a network, if it is not the present one. */
    public static Optional<String> fromStored(Entries forecasts, Address network) {
        return Optional.ofNullable(Values.textMapOf(forecasts, KEY).get(network.toString()));
    }

    @Override
    public Entries forecast(PlanContext context) {
        Map<String, String> names = new TreeMap<>();
        for (Address network : context.desiredAddresses(Kinds.NETWORK)) {
            if (context.change(network) instanceof Change.Replace) {
                String next = afterReplacement(context, network);
                if (!outputs(context, network).name().equals(Optional.of(next))) {
                    names.put(network.toString(), next);
                }
            }
        }
        return names.isEmpty() ? Entries.NONE : Entries.NONE.with(KEY, Values.textEntries(names));
    }

    /** Returns the name of the network that a plan creates in place of this one. */
    public static String afterReplacement(PlanContext context, Address network) {
        boolean currentStays =
                context.change(network) instanceof Change.Replace replace && replace.createBeforeDestroy();
        List<ObjectOutputs> deposed = context.addresses(Kinds.NETWORK).stream()
                .filter(other -> other.withoutDeposedSuffix().equals(network) && (other.isDeposed() || currentStays))
                .map(other -> outputs(context, other))
                .toList();
        String plain = ObjectNames.dockerName(network);
        return deposed.stream().anyMatch(old -> old.name().equals(Optional.of(plain)))
                ? suffixed(
                        network,
                        deposed.stream().flatMap(old -> old.id().stream()).toList())
                : plain;
    }

    /** The suffix follows from the old networks alone, so that the plan, the apply and every retry agree on it. */
    static String suffixed(Address network, List<String> deposedIds) {
        String digest = Sha256.hex(String.join(",", new TreeSet<>(deposedIds)));
        return ObjectNames.dockerName(network) + "-" + digest.substring(0, SUFFIX_LENGTH);
    }

    private static ObjectOutputs outputs(PlanContext context, Address network) {
        return ObjectOutputs.of(
                context.observed(network) instanceof Observed.Present present
                        ? present.outputs()
                        : context.storedOutputs(network));
    }
}
