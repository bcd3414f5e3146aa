package io.skep.plans.text.eval.function;

import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What is certain about the result of a function while an argument is unknown. */
public final class ResultTypes {
    private static final Value TEXT = Values.text("");
    private static final Map<String, Outline> BY_NAME = new HashMap<>();

    static {
        add(Outline.ofResult(TEXT), """
                abspath base64decode base64encode base64gunzip base64gzip base64sha256 base64sha512 basename chomp cidrhost cidrnetmask
                cidrsubnet dirname file filebase64 filebase64sha256 filebase64sha512 filemd5 filesha1 filesha256 filesha512 format
                formatdate indent join jsonencode lower md5 pathexpand replace sha1 sha256 sha512 strrev substr textdecodebase64
                textencodebase64 timeadd title trim trimprefix trimspace trimsuffix upper urldecode urlencode uuidv5 yamlencode""");
        add(
                Outline.ofResult(Values.number(0)),
                "abs ceil floor index length log max min parseint pow signum sum timecmp");
        add(
                Outline.ofResult(Values.bool(false)),
                "alltrue anytrue can cidrcontains contains endswith fileexists startswith strcontains");
        add(Outline.ofResult(Values.texts(List.of(""))), "cidrsubnets compact formatlist keys sort split");
        add(Outline.ofResult(Value.NOTHING), """
                chunklist coalesce coalescelist concat distinct flatten matchkeys range regexall reverse setintersection setproduct
                setsubtract setunion slice transpose values zipmap""");
        add(Outline.like(TEXT), "tostring");
        add(Outline.like(Values.number(0)), "tonumber");
        add(Outline.like(Values.bool(false)), "tobool");
    }

    private ResultTypes() {}

    private static void add(Outline outline, String names) {
        for (String name : names.split("\\s+", -1)) {
            BY_NAME.put(name, outline);
        }
    }

    public static Outline of(String function) {
        return BY_NAME.getOrDefault(function, Outline.NONE);
    }

    /** Also uses what the arguments tell, such as the type of their elements. */
    public static Outline of(String function, List<Value> arguments) {
        if (arguments.isEmpty()) {
            return of(function);
        }
        Value first = arguments.getFirst();
        List<Value> leading = List.of(first);
        return switch (function) {
            case "element", "one" -> element(leading).orNull();
            case "lookup" ->
                Outline.ofAny(Stream.concat(
                                        Outline.elements(first).stream(),
                                        arguments.stream().skip(2))
                                .toList())
                        .orNull();
            case "concat", "setintersection", "setsubtract", "setunion" -> Outline.listOf(element(arguments));
            case "distinct", "matchkeys", "reverse", "slice", "values" -> Outline.listOf(element(leading));
            case "chunklist" -> Outline.listOf(Outline.listOf(element(leading)));
            case "range" -> Outline.listOf(of("length"));
            case "tolist", "toset" -> like(first, Outline.listOf(element(leading)));
            case "tomap" -> like(first, Outline.mapOf(element(leading)));
            case "tobool", "tonumber", "tostring" -> like(first, of(function));
            case "merge" -> Outline.mapOf(element(arguments));
            case "zipmap" -> Outline.mapOf(element(List.of(arguments.getLast())));
            case "transpose" -> Outline.mapOf(of("keys"));
            case "format" ->
                first instanceof Value.Text(String format)
                        ? Outline.startingWith(format.split("%", 2)[0])
                        : of(function);
            case "jsonencode" -> Outline.startingWith(jsonStart(Outline.of(first)));
            default -> of(function);
        };
    }

    /** Returns whether a function's result is the same for all collections with the same keys or length. */
    public static boolean dependsOnlyOnShape(String function) {
        return List.of("keys", "length", "sort").contains(function);
    }

    private static Outline element(List<Value> collections) {
        return Outline.ofAny(collections.stream()
                .filter(collection -> !(collection instanceof Value.Nothing))
                .flatMap(collection -> Outline.elements(collection).stream())
                .toList());
    }

    /** A conversion gives null only for null. */
    private static Outline like(Value argument, Outline result) {
        return new Outline(result.example(), Outline.of(argument).notNull(), false);
    }

    private static String jsonStart(Outline value) {
        return switch (value.notNull() ? value.example() : Value.NOTHING) {
            case Value.Text _ -> "\"";
            case Value.Items _ -> "[";
            case Value.Entries _ -> "{";
            default -> "";
        };
    }
}
