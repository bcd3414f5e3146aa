package io.skep.swarm.service.hold;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The place of one value in a service's spec that a rollback takes back: an attribute, an entry of a map, or an element of a list
 * whose order has no meaning. Elements are told apart by what they are for, such as a mount by its target.
 */
record ValuePath(List<String> keys) implements Comparable<ValuePath> {
    private static final String NETWORK = "network";
    private static final String NETWORKS = "networks";

    private static final Set<String> LISTS =
            Set.of("port", "mount", "secret", "config", NETWORK, NETWORKS, "hosts", "cap_add", "cap_drop");

    /** What a rollback leaves as it is, although tasks depend on it. The image has rules of its own. */
    private static final Set<String> STAYING = Set.of("image", "mode", "restart", "force_update");

    /** Returns the values of a spec. That of an element is the list of all elements with its key. */
    static SortedMap<ValuePath, Value> valuesOf(Entries spec) {
        SortedMap<ValuePath, Value> values = new TreeMap<>();
        spec.entries().forEach((attribute, value) -> {
            if (goesBack(attribute)) {
                collect(new ValuePath(List.of(attribute)), value, values);
            }
        });
        return values;
    }

    static boolean goesBack(String attribute) {
        boolean isField = ServiceSchema.SCHEMA.attribute(attribute).isPresent()
                || ServiceSchema.SCHEMA.block(attribute).isPresent();
        return attribute.equals("labels")
                || (isField
                        && !STAYING.contains(attribute)
                        && !ServiceSchema.leavesTasksAlone(attribute)
                        && !ServiceSchema.isPlacement(attribute));
    }

    private static void collect(ValuePath path, Value value, SortedMap<ValuePath, Value> values) {
        String attribute = path.attribute();
        if (LISTS.contains(attribute) && value instanceof Items(var elements)) {
            // A network with an alias and one without are the same value.
            String list = attribute.equals(NETWORKS) ? NETWORK : attribute;
            for (Value element : elements) {
                values.merge(
                        new ValuePath(List.of(list, keyOf(attribute, element))),
                        new Items(List.of(element)),
                        (first, more) -> concat(elementsOf(first), elementsOf(more)));
            }
        } else if (Values.revealed(value) instanceof Entries map && !attribute.equals("log")) {
            // The options of one log driver do not fit another, so that block is one value.
            map.entries().keySet().forEach(key -> collect(path.child(key), OpaqueValues.entry(value, key), values));
        } else if (!isUnset(attribute, Values.revealed(value))) {
            values.put(path, value);
        }
    }

    /** The engine reports these for a field that the spec leaves out. */
    private static boolean isUnset(String attribute, Value value) {
        return isZero(value) || (attribute.equals("isolation") && value.equals(Values.text("default")));
    }

    private static boolean isZero(Value value) {
        return List.of(Value.NOTHING, Entries.NONE, new Items(List.of()), Values.bool(false), Values.number(0))
                .contains(value);
    }

    /** Returns a value in the form in which it is compared: without the fields that are as good as unset. */
    static Value comparable(Value value) {
        Value inner = OpaqueValues.mapElements(value, ValuePath::comparable);
        return inner instanceof Entries fields ? Parts.withoutValues(fields, ValuePath::isZero) : inner;
    }

    private static String keyOf(String list, Value element) {
        if (!(Values.revealed(element) instanceof Entries block)) {
            return list.equals("hosts") ? textOf(element).split(":", 2)[0] : textOf(element);
        }
        return switch (list) {
            case NETWORK -> textOf(block.get("source"));
            case "port" -> textOf(block.get("target")) + "/" + textOf(block.get("protocol"));
            default -> textOf(block.get("target"));
        };
    }

    private static String textOf(Value value) {
        return Values.revealed(value) instanceof Value.Text(String text) ? text : ValuePrinter.print(value);
    }

    static List<Value> elementsOf(Value list) {
        return list instanceof Items(var elements) ? elements : List.of();
    }

    private static Items concat(List<Value> first, List<Value> second) {
        return new Items(Stream.concat(first.stream(), second.stream()).toList());
    }

    String attribute() {
        return keys.getFirst();
    }

    private ValuePath child(String key) {
        return new ValuePath(Stream.concat(keys.stream(), Stream.of(key)).toList());
    }

    /** Returns a spec that has a value at this path. {@link Value#NOTHING} removes it. */
    Entries set(Entries spec, Value value) {
        if (!LISTS.contains(attribute()) || keys.size() == 1) {
            return set(spec, keys, value);
        } else if (!attribute().equals(NETWORK)) {
            return withElements(spec, attribute(), elementsOf(value));
        }
        List<Value> blocks = new ArrayList<>();
        List<Value> names = new ArrayList<>();
        elementsOf(value).forEach(element -> (element instanceof Entries ? blocks : names).add(element));
        return withElements(withElements(spec, NETWORK, blocks), NETWORKS, names);
    }

    private Entries withElements(Entries spec, String list, List<Value> elements) {
        List<Value> others = elementsOf(spec.get(list)).stream()
                .filter(element -> !keyOf(list, element).equals(keys.getLast()))
                .toList();
        return spec.with(list, concat(others, elements));
    }

    private static Entries set(Entries block, List<String> keys, Value value) {
        String key = keys.getFirst();
        if (keys.size() == 1) {
            // An update leaves alone a list that the spec lacks.
            boolean emptiesList = value instanceof Value.Nothing && Values.revealed(block.get(key)) instanceof Items;
            return block.with(key, emptiesList ? new Items(List.of()) : value);
        }
        Value outer = block.get(key);
        Entries parts = Values.revealed(outer) instanceof Entries map
                ? Parts.mapEntries(map, (name, _) -> OpaqueValues.entry(outer, name))
                : Entries.NONE;
        return block.with(key, set(parts, keys.subList(1, keys.size()), value));
    }

    @Override
    public int compareTo(ValuePath other) {
        return Comparator.comparing(ValuePath::toString).compare(this, other);
    }

    @Override
    public String toString() {
        return LISTS.contains(attribute()) ? String.join(" ", keys) : String.join(".", keys);
    }
}
