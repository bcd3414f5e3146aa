package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Later;

/**
 * What is certain about an unknown value. Plans and states do not store it.
 *
 * @param example a value of the same type, or null if the type is not certain. A string is the start of the value.
 * @param planned whether the plan has been asked. Until then, an uncertain type may still become certain.
 * @param sensitiveParts the list or object that it is, if it is unknown as a whole only because it is sensitive as a whole; else null
 */
public record Outline(Value example, boolean notNull, boolean planned, Value sensitiveParts) {
    public static final Outline NONE = new Outline(Value.NOTHING, false, false);

    public Outline(Value example, boolean notNull, boolean planned) {
        this(example, notNull, planned, Value.NOTHING);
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

    /** Returns the outline of a value that is one of two. */
    public static Outline ofEither(Value first, Value second) {
        Outline one = of(first);
        Outline other = of(second);
        Value example = second instanceof Value.Nothing || other.example.equals(one.example)
                ? one.example
                : first instanceof Value.Nothing
                        ? other.example
                        : one.example instanceof Value.Text || other.example instanceof Value.Text
                                ? new Value.Text("")
                                : Value.NOTHING;
        return new Outline(example, one.notNull && other.notNull, false);
    }

    private static Outline of(Value value) {
        return switch (value) {
            case Later later -> later.outline();
            case Value.Text text -> ofResult(text);
            case Value.Numeric _ -> ofResult(Value.Numeric.of(0));
            case Value.Bool _ -> ofResult(new Value.Bool(false));
            case Value.Items _, Value.Unique _, Value.Entries _ -> ofResult(Value.NOTHING);
            case Value.Nothing _, Value.Secret _, Value.Masked _ -> NONE;
        };
    }

    public Outline asPlanned() {
        return new Outline(example, notNull, true, sensitiveParts);
    }

    public boolean hasType() {
        return !(example instanceof Value.Nothing);
    }

    /** Returns the outline of an attribute or element. */
    public Outline part(Value key) {
        Value part = Value.NOTHING;
        if (example instanceof Value.Items(var items) && items.size() == 1) {
            part = items.getFirst();
        } else if (example instanceof Value.Entries entries) {
            part = entries.entries().getOrDefault(key instanceof Value.Text(String name) ? name : "", entries.get("*"));
        }
        return new Outline(part, false, planned);
    }

    /** Returns whether two values are certain to differ, whatever their unknown parts become. */
    public static boolean differ(Value left, Value right) {
        if (left instanceof Later later) {
            return !OpaqueValues.isUnknown(right) && later.outline().excludes(right);
        }
        return right instanceof Later && differ(right, left);
    }

    private boolean excludes(Value value) {
        return value instanceof Value.Nothing
                ? notNull
                : example instanceof Value.Text(String start)
                        && value instanceof Value.Text(String text)
                        && !text.startsWith(start);
    }
}
