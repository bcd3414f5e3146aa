package io.skep.cli.view.brief;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Shortens a new module that ships with skep, such as {@code skep/caddy}, to its inputs. This applies only if the plan
 * creates or takes over all of the module's resources. A resource that is added to an existing module is shown on its own.
 */
final class NewModules {

    /** The optional members whose default is an empty string. Any other empty string is the user's. */
    private static final Set<String> EMPTY_BY_DEFAULT = Set.of("directives", "proxy");

    private NewModules() {}

    /** Returns the new modules, and removes their resources from {@code creations}. */
    static List<Creation> take(Plan plan, List<Change> changes, Map<Address, Change.Create> creations) {
        List<Creation> modules = new ArrayList<>();
        plan.metadata().moduleInputs().forEach((path, inputs) -> {
            List<Address> members = changes.stream()
                    .filter(change -> !takesOverSetting(change))
                    .map(Change::address)
                    .filter(address -> address.isInModule(path))
                    .toList();
            if (!members.isEmpty() && members.stream().allMatch(creations::containsKey)) {
                List<Change.Create> created =
                        members.stream().map(creations::remove).toList();
                modules.add(Creation.of(Address.parse(path), notes(created), withoutUnsetMembers(inputs)));
            }
        });
        return modules;
    }

    /** A host may already have a part of a new module, such as one of its packages. That is shown as an update. */
    static boolean takesOverSetting(Change change) {
        return change instanceof Change.Update update
                && update.differences().stream()
                        .anyMatch(difference -> difference.path().equals("managed"));
    }

    private static List<String> notes(List<Change.Create> created) {
        List<String> notes = new ArrayList<>();
        List<Entries> services = created.stream()
                .filter(create -> create.address().is(Kinds.SERVICE))
                .map(Change.Create::after)
                .toList();
        List<String> images = services.stream()
                .map(service -> plain(service.get("image")))
                .distinct()
                .toList();
        List<String> ports =
                services.stream().flatMap(NewModules::ports).distinct().toList();
        if (!images.isEmpty()) {
            notes.add("runs " + String.join(", ", images)
                    + (ports.isEmpty() ? "" : "; publishes " + String.join(", ", ports)));
        }
        created.stream()
                .filter(Change.Create::resumed)
                .forEach(create -> notes.add(create.address() + " already exists; skep will finish setting it up"));
        return notes;
    }

    private static Stream<String> ports(Entries service) {
        return switch (service.get("port")) {
            case Value.Nothing _ -> Stream.empty();
            case Value.Items(List<Value> ports) -> ports.stream().map(NewModules::port);
            case Value hidden -> Stream.of(plain(hidden));
        };
    }

    private static String port(Value value) {
        if (!(value instanceof Entries port)) {
            return plain(value);
        }
        Value published = port.get("published");
        return (published instanceof Value.Nothing ? "a free port" : plain(published)) + "/"
                + plain(port.get("protocol"));
    }

    private static String plain(Value value) {
        return value instanceof Value.Text(String text) ? text : ValuePrinter.print(value);
    }

    /** The types of the shipped modules' variables fill an object's optional members with null or an empty string. */
    private static Entries withoutUnsetMembers(Entries inputs) {
        return (Entries) OpaqueValues.mapElements(inputs, NewModules::withoutUnset);
    }

    private static Value withoutUnset(Value value) {
        Value mapped = OpaqueValues.mapElements(value, NewModules::withoutUnset);
        if (!(mapped instanceof Entries(var entries))) {
            return mapped;
        }
        TreeMap<String, Value> set = new TreeMap<>(entries);
        set.values().removeIf(Value.Nothing.class::isInstance);
        EMPTY_BY_DEFAULT.forEach(name -> set.remove(name, new Value.Text("")));
        return new Entries(set);
    }
}
