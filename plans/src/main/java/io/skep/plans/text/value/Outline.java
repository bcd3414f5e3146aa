package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What is already certain about a value that is not known until apply, like a refinement in Terraform. For example,
 * {@code "web-${random_id.a.hex}"} is certain to be a string that starts with {@code web-}, so it is never null and
 * never equals {@code "db"}. Plans and states do not store outlines.
 *
 * @param example a value of the same type, or null if the type is not certain. A string is the start of the value. A list of
 *     one known element, and a map with the key {@code *}, stand for any number of such elements. Other collections have
 *     exactly the elements of the value, which may be unknown values with outlines of their own.
 * @param planned whether the plan has been asked. Until then, an uncertain type may still become certain.
 * @param sensitiveParts the list or object that it is, if it is unknown as a whole only because it is sensitive as a whole; else null
 */
public record Outline(Value example, boolean notNull, boolean planned, Value sensitiveParts) {
    public static final Outline NONE = new Outline(Value.NOTHING, false, false);

    private static final String ANY_KEY = "*";

    public Outline(Value example, boolean notNull, boolean planned) {
        this(example, notNull, planned, Value.NOTHING);
    }

    /** Leaves out the parts, which may be secret. */
    @Override
    public String toString() {
        return "like " + example;
    }

    /** Returns the outline of a sensitive value that has unknown parts. */
    public static Outline ofSensitive(Value partial) {
        return partial instanceof Later later ? later.outline() : new Outline(Value.NOTHING, true, false, partial);
    }

    /** Returns the outline of a value that is of the example's type, or null. */
    public static Outline like(Value example) {
        return new Outline(example, false, false);
    }

    /** Returns the outline of what an operation computes, which is never null. */
    public static Outline ofResult(Value example) {
        return new Outline(example, true, false);
    }

    /** Returns the outline of a string that starts with the text. */
    public static Outline startingWith(String text) {
        // A combining character may follow, and change the last one.
        return ofResult(new Text(text.replaceFirst("[\\p{L}\\p{M}\\p{N}<=>]\\z", "")));
    }

    public static Outline listOf(Outline element) {
        return ofResult(new Items(List.of(element.example)));
    }

    public static Outline mapOf(Outline element) {
        return ofResult(Entries.of(Map.of(ANY_KEY, element.example)));
    }

    /** Returns the type and the shape of a value, without its content. */
    public static Outline of(Value value) {
        return switch (value) {
            case Later(var _, var _, Outline given) ->
                new Outline(given.example instanceof Text ? new Text("") : given.example, given.notNull, given.planned);
            case Text _ -> ofResult(new Text(""));
            case Value.Numeric _ -> ofResult(Value.Numeric.of(0));
            case Value.Bool _ -> ofResult(new Value.Bool(false));
            case Value.Unique _ -> listOf(like(new Text("")));
            case Entries(var entries) when entries.containsKey(ANY_KEY) -> mapOf(ofAny(elements(value)));
            case Items _, Entries _ -> ofResult(OpaqueValues.mapElements(value, part -> of(part).unknown()));
            case Nothing _, Value.Secret _, Value.Masked _ -> NONE;
        };
    }

    /** Returns the outline of a conditional's result, which is a string if either value is. */
    public static Outline ofEither(Value first, Value second) {
        Outline common = ofAny(List.of(first, second));
        return of(first).example instanceof Text || of(second).example instanceof Text
                ? new Outline(new Text(""), common.notNull, false)
                : common;
    }

    /** Returns the outline of a value that is one of these. */
    public static Outline ofAny(List<Value> values) {
        List<Outline> outlines = values.stream()
                .filter(value -> !(value instanceof Nothing))
                .map(Outline::of)
                .toList();
        return new Outline(commonExample(outlines), values.stream().allMatch(value -> of(value).notNull), false);
    }

    private static Value commonExample(List<Outline> outlines) {
        if (outlines.stream()
                        .map(outline -> outline.example.getClass())
                        .distinct()
                        .count()
                != 1) {
            return Value.NOTHING;
        }
        Value first = outlines.getFirst().example;
        if (!(first instanceof Items || first instanceof Entries)) {
            return first;
        }
        if (outlines.stream().allMatch(Outline::hasShape)
                && outlines.stream()
                                .map(outline -> keys(outline.example))
                                .distinct()
                                .count()
                        == 1) {
            List<Value> parts = keys(first).stream()
                    .<Value>map(key -> ofAny(outlines.stream()
                                    .<Value>map(outline -> outline.part(key).unknown())
                                    .toList())
                            .unknown())
                    .toList();
            return withElements(first, parts);
        }
        Outline element = ofAny(outlines.stream()
                .flatMap(outline -> elements(outline.unknown()).stream())
                .toList());
        return (first instanceof Items ? listOf(element) : mapOf(element)).example;
    }

    /** Returns the elements of a collection. For an unknown one, returns unknown values that stand for them. */
    public static List<Value> elements(Value value) {
        Value collection = value instanceof Later later ? later.outline().withUnknownParts() : value;
        return collection instanceof Entries(var entries)
                ? List.copyOf(entries.values())
                : Conversions.toList(collection).orElse(List.of(OpaqueValues.UNKNOWN));
    }

    /** Returns an unknown value with this outline. */
    public Later unknown() {
        return OpaqueValues.UNKNOWN.with(this);
    }

    public Outline asPlanned() {
        return new Outline(example, notNull, true, sensitiveParts);
    }

    public Outline orNull() {
        return new Outline(example, false, planned);
    }

    public boolean hasType() {
        return !(example instanceof Nothing);
    }

    /** Returns a collection with the value's keys or length and unknown elements, if those are certain. */
    public Optional<Value> shape() {
        return hasShape() ? Optional.of(withUnknownParts()) : Optional.empty();
    }

    /** Returns a list of unknown elements if this is certain to be a list of that length, and otherwise an unknown value. */
    public Value asList() {
        return notNull && example instanceof Items ? shape().orElse(unknown()) : unknown();
    }

    private boolean hasShape() {
        return example instanceof Items(var items)
                ? items.stream().allMatch(Later.class::isInstance)
                : example instanceof Entries(var entries) && !entries.containsKey(ANY_KEY);
    }

    /** Returns the example with an unknown value for each element, also for one whose type is not certain. */
    Value withUnknownParts() {
        return OpaqueValues.mapElements(example, part -> ofPart(part).unknown());
    }

    /** Returns the outline of an attribute or element. */
    public Outline part(Value key) {
        Value part = Value.NOTHING;
        if (example instanceof Items(var items) && key instanceof Value.Numeric number && hasShape()) {
            long index = number.whole().orElse(-1);
            part = index >= 0 && index < items.size() ? items.get((int) index) : part;
        } else if (example instanceof Entries entries && key instanceof Text(String name) && hasShape()) {
            part = entries.get(name);
        } else if (example instanceof Items || example instanceof Entries) {
            part = ofAny(elements(unknown())).unknown();
        }
        return ofPart(part);
    }

    private Outline ofPart(Value part) {
        return new Outline(part instanceof Later later ? later.outline().example : part, false, planned);
    }

    static List<Value> keys(Value collection) {
        return collection instanceof Entries(var entries)
                ? entries.keySet().stream().<Value>map(Text::new).toList()
                : IntStream.range(0, elements(collection).size())
                        .<Value>mapToObj(Value.Numeric::of)
                        .toList();
    }

    static Value withElements(Value collection, List<Value> elements) {
        if (!(collection instanceof Entries(var entries))) {
            return new Items(elements);
        }
        TreeMap<String, Value> replaced = new TreeMap<>();
        entries.keySet().forEach(key -> replaced.put(key, elements.get(replaced.size())));
        return new Entries(replaced);
    }

    /** Returns whether two values are certain to differ, whatever their unknown parts become. Secrets never are. */
    public static boolean differ(Value left, Value right) {
        if (OpaqueValues.isSecret(left) || OpaqueValues.isSecret(right)) {
            return false;
        } else if (left instanceof Later later) {
            return !(right instanceof Later) && later.outline().excludes(right);
        } else if (right instanceof Later) {
            return differ(right, left);
        } else if (left.getClass() != right.getClass() || !(left instanceof Items || left instanceof Entries)) {
            return !left.equals(right);
        }
        List<Value> ones = elements(left);
        List<Value> others = elements(right);
        return !keys(left).equals(keys(right))
                || IntStream.range(0, ones.size()).anyMatch(index -> differ(ones.get(index), others.get(index)));
    }

    private boolean excludes(Value value) {
        return value instanceof Nothing
                ? notNull
                : example instanceof Text(String start)
                        && value instanceof Text(String text)
                        && !text.startsWith(start);
    }
}
