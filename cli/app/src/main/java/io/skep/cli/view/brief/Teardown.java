package io.skep.cli.view.brief;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What {@code destroy} removes, by kind. The impact tells which data goes with it. */
public final class Teardown {

    private static final Set<String> NAMED_BY_DOCKER = Set.of(Kinds.SERVICE, Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG);

    private Teardown() {}

    /** Returns whether a line says enough of a change. A setting whose removal changes a server that stays needs its values. */
    public static boolean covers(Change change, PlanIndex index) {
        if (!(change instanceof Change.Delete delete) || !delete.reason().equals(Change.Delete.TEARDOWN_REASON)) {
            return false;
        }
        return delete.before().get("on_removal") instanceof Value.Nothing
                || Values.textOf(delete.before(), Kinds.HOST)
                        .map(host -> Address.parseReference(Kinds.HOST, host))
                        .filter(host -> index.effects().has(host, Effect.DeletesMachine.class))
                        .isPresent();
    }

    /** Returns a line for each kind of resource, in the order of the changes. A shipped module counts as one resource. */
    public static List<String> lines(List<Change> removals, ShownChanges shown) {
        Map<String, List<Change>> byKind = new LinkedHashMap<>();
        for (Change removal : removals) {
            String kind = shown.wholeModuleOf(removal)
                    .map(Address::toString)
                    .orElse(removal.address().kind());
            byKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(removal);
        }
        return byKind.values().stream()
                .map(alike -> shown.wholeModuleOf(alike.getFirst())
                        .map(Address::toString)
                        .orElseGet(() -> describe(alike)))
                .map(ControlCharacters::escapeName)
                .toList();
    }

    private static String describe(List<Change> alike) {
        Address first = alike.getFirst().address();
        if (first.is(Kinds.SWARM)) {
            return "the swarm";
        } else if (first.is(Kinds.VOLUME) || NAMED_BY_DOCKER.contains(first.kind())) {
            return Wording.plural(alike.size(), first.kind()) + " "
                    + alike.stream().map(Teardown::dockerName).collect(Collectors.joining(", "));
        }
        return AddressList.text(alike.stream().map(Change::address).toList());
    }

    private static String dockerName(Change removal) {
        return removal instanceof Change.Delete delete
                        && delete.address().is(Kinds.VOLUME)
                        && delete.before().get("name") instanceof Value.Text(String name)
                ? name
                : ObjectNames.dockerName(removal.address().withoutDeposedSuffix());
    }
}
