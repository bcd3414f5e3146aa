package io.skep.cli.view.brief;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The short view of what a plan creates. It shows the blocks as the user wrote them, instead of every resource with
 * every default. For example, a host with its engine, node and firewall is one entry.
 *
 * <p>Only creations are shortened like this, so the view cannot hide a change to something that exists.
 */
public final class Creations {

    /**
     * The resources that come from nested blocks: for the kind of the outer block, the nested block's name by its
     * resource kind.
     */
    private static final Map<String, Map<String, String>> PARTS = Map.of(
            Kinds.HOST, Map.of(Kinds.ENGINE, "engine", Kinds.NODE, "swarm", Kinds.FIREWALL, "firewall"),
            Kinds.VOLUME, Map.of(Kinds.BACKUP, "backup"));

    private Creations() {}

    /** Returns whether a change is shown here. Only a provider knows which values of its resource are defaults. */
    public static boolean covers(Change change) {
        return change instanceof Change.Create
                && !Kinds.isFromProvider(change.address().kind());
    }

    /**
     * Returns whether the plan finishes a resource that already exists in part. That is not worth a note for a generic
     * host, which always exists before skep uses it.
     */
    public static boolean isHalfMade(Change.Create create) {
        return create.resumed()
                && !(create.address().is(Kinds.HOST)
                        && HostOutputs.of(create.after()).isGeneric());
    }

    /** Returns the entries for the creations among the changes. */
    public static List<Creation> of(Plan plan, List<Change> changes, ResourceTypes types) {
        SequencedMap<Address, Change.Create> remaining = new LinkedHashMap<>();
        types.byHeading(changes.stream().filter(Creations::covers).toList()).values().stream()
                .flatMap(List::stream)
                .forEach(change -> remaining.put(change.address(), (Change.Create) change));
        List<Creation> modules = NewModules.take(plan, changes, remaining);

        WrittenValues written = new WrittenValues(types);
        EnvSummary variables = new EnvSummary();
        List<NewBlock> blocks = new ArrayList<>();
        while (!remaining.isEmpty()) {
            blocks.add(variables.of(ConfigSummary.of(takeBlock(remaining, written))));
        }
        List<Creation> shown = new ArrayList<>(LikeBlocks.merge(blocks, types));
        shown.addAll(modules);
        return shown;
    }

    /** Removes the first creation and its parts, which follow it in the order of dependencies. */
    private static NewBlock takeBlock(SequencedMap<Address, Change.Create> remaining, WrittenValues written) {
        Change.Create main = remaining.pollFirstEntry().getValue();
        Entries values = written.of(main.address(), main.after());
        List<String> existing =
                new ArrayList<>(isHalfMade(main) ? List.of(main.address().kind()) : List.of());
        for (Map.Entry<String, String> nested :
                PARTS.getOrDefault(main.address().kind(), Map.of()).entrySet()) {
            Change.Create part = remaining.remove(main.address().as(nested.getKey()));
            if (part != null) {
                values = values.with(nested.getValue(), written.ofPart(part));
                if (part.resumed()) {
                    existing.add(nested.getKey());
                }
            }
        }
        return new NewBlock(main.address(), notes(main, existing), values);
    }

    private static List<String> notes(Change.Create main, List<String> existing) {
        if (existing.isEmpty()) {
            return List.of();
        }
        if (existing.equals(List.of(Kinds.ENGINE))) {
            return List.of("Docker Engine is already there; skep will set it up as shown");
        }
        List<String> kinds = existing.stream().sorted().toList();
        String subject = kinds.equals(List.of(main.address().kind())) ? "it" : "the " + String.join(" and the ", kinds);
        return List.of("because " + subject
                + (kinds.size() == 1
                        ? " already exists, at least in part; skep will finish setting it up"
                        : " already exist, at least in part; skep will finish setting them up"));
    }
}
