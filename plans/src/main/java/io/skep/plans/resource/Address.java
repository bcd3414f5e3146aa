package io.skep.plans.resource;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The only way to refer to a resource anywhere: {@code kind.name}, {@code kind.name["key"]} for an instance of
 * {@code for_each}, {@code kind.name[0]} for one of {@code count}; in a module with its path before it, as in
 * {@code module.shop["a"].host.web}. Ordered by kind, module, name, then key (numbers by value).
 *
 * @param module the path of the module it stands in, {@code module.shop["a"].module.db}; empty at the top
 * @param key the text between the brackets: {@code "charlie"} with its quotes, or a number
 */
public record Address(String module, String kind, String name, Optional<String> key) implements Comparable<Address> {

    private static final String KEY = "\\[(\"(?:[^\"\\\\]|\\\\.)*\"|\\d+)]";
    private static final Pattern MODULE = Pattern.compile("module\\.([\\w-]+)(?:" + KEY + ")?");
    private static final Pattern FORM =
            Pattern.compile("((?:" + MODULE + "\\.)*)([\\w-]+)\\.([^\\[\\]]+?)(?:" + KEY + ")?");

    /** The address of a resource that has no instances and stands in no module. */
    public static Address of(String kind, String name) {
        return new Address("", kind, name, Optional.empty());
    }

    /** The address of an instance of {@code for_each}. */
    public static Address each(String kind, String name, String key) {
        return of(kind, name).instance(key);
    }

    /** The address of an instance of {@code count}. */
    public static Address counted(String kind, String name, int index) {
        return of(kind, name).instance(index);
    }

    /** Reads an address as {@link #toString} writes it; fails with IllegalArgumentException on anything else. */
    public static Address parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not an address; one looks like host.web or host.web[\"a\"]");
        }
        String modules = matcher.group(1);
        String module = modules.isEmpty() ? "" : modules.substring(0, modules.length() - 1);
        return new Address(
                module, matcher.group(4).intern(), matcher.group(5).intern(), Optional.ofNullable(matcher.group(6)));
    }

    /** A bound that is ordered before all addresses of a kind, and behind those of the kinds before it. */
    public static Address before(String kind) {
        return of(kind, "");
    }

    /** The bound behind all addresses of a kind: no word lies between one and the same with a NUL at its end. */
    public static Address behind(String kind) {
        return before(kind + '\0');
    }

    /** Whether it stands in a module, at whatever depth; a path without a key means all instances. */
    public boolean isBelow(String path) {
        return path.startsWith("module.")
                && (module.equals(path) || module.startsWith(path + ".") || module.startsWith(path + "["));
    }

    /** Whether it is that of a module, {@code module.shop["a"]}, which reads like that of a resource of such a kind. */
    public boolean isModule() {
        return kind.equals("module");
    }

    /** Whether naming this names the other: it is the same or stands in this module. Where this has no key, at whatever level, any will do. */
    public boolean covers(Address other) {
        List<Address> levels = levels();
        List<Address> others = other.levels();
        return levels.size() <= others.size()
                && IntStream.range(0, levels.size())
                        .allMatch(level -> levels.get(level).equals(others.get(level))
                                || levels.get(level).equals(others.get(level).block()));
    }

    /** The modules it stands in from the outermost on, then itself; each without the path before it. */
    private List<Address> levels() {
        Stream<Address> modules = MODULE.matcher(module)
                .results()
                .map(part -> of("module", part.group(1)).keyed(Optional.ofNullable(part.group(2))));
        return Stream.concat(modules, Stream.of(in(""))).toList();
    }

    /**
     * Where it is once one module has become another. Without keys on both sides all instances keep theirs.
     *
     * @return empty where it is not in the first, or is in one of several instances that cannot all become the one
     */
    public Optional<Address> moved(Address fromModule, Address toModule) {
        String from = fromModule.toString();
        if (!isBelow(from)) {
            return Optional.empty();
        }
        String rest = module.substring(from.length());
        return rest.startsWith("[") && toModule.key.isPresent() ? Optional.empty() : Optional.of(in(toModule + rest));
    }

    /** The same in a module. */
    public Address in(String path) {
        return new Address(path, kind, name, key);
    }

    /** Its instance of {@code for_each} with that key. */
    public Address instance(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
        return new Address(module, kind, name, Optional.of('"' + escaped + '"'));
    }

    /** Its instance of {@code count} with that number. */
    public Address instance(int index) {
        return new Address(module, kind, name, Optional.of(Integer.toString(index)));
    }

    /** The same name and key under another kind: the engine of a host, the node of an engine. */
    public Address as(String otherKind) {
        return new Address(module, otherKind, name, key);
    }

    /** The block it comes from: without the key of its instance. */
    public Address block() {
        return new Address(module, kind, name, Optional.empty());
    }

    /** The key without quotes: {@code charlie}, {@code 0}. */
    public Optional<String> plainKey() {
        return key.map(Address::plain);
    }

    /** The same name with another key, written as in {@link #key}. */
    public Address keyed(Optional<String> otherKey) {
        return new Address(module, kind, name, otherKey);
    }

    /**
     * The address under which the old one is recorded while the new one is made before it is removed: {@code host.web~1}. No name
     * that is written holds such a sign.
     */
    public Address former(int number) {
        return new Address(module, kind, name + "~" + number, key);
    }

    /** Whether it is that of an old one. */
    public boolean isFormer() {
        return name.indexOf('~') >= 0;
    }

    /** The address that an old one had; itself where it is none. */
    public Address current() {
        int sign = name.indexOf('~');
        return sign < 0 ? this : new Address(module, kind, name.substring(0, sign), key);
    }

    /** What people call it: the key of {@code for_each}, else its name, with its number where it is one of {@code count}; a module's names before it. */
    public String label() {
        String own = key.map(inner -> inner.startsWith("\"") ? plain(inner) : name + "-" + inner)
                .orElse(name);
        return modulePrefix() + own;
    }

    /** Name and key as one plain word, a module's names before it: {@code web-a}, {@code shop-web}. */
    public String plainName() {
        return modulePrefix() + name + plainKey().map(inner -> "-" + inner).orElse("");
    }

    private String modulePrefix() {
        if (module.isEmpty()) {
            return "";
        }
        return MODULE.matcher(module)
                .results()
                .map(part -> part.group(1)
                        + Optional.ofNullable(part.group(2))
                                .map(inner -> "-" + plain(inner))
                                .orElse("")
                        + "-")
                .collect(Collectors.joining());
    }

    private static String plain(String key) {
        return key.startsWith("\"")
                ? key.substring(1, key.length() - 1).replace("\\\"", "\"").replace("\\\\", "\\")
                : key;
    }

    /** The instances of a block share their words, and so do all that are read: most need not be spelled out. */
    @SuppressWarnings("ReferenceEquality")
    private static int compare(String one, String other) {
        return one == other ? 0 : one.compareTo(other);
    }

    /** None first, then keys of for_each by their text, then numbers by value. Called often: it makes nothing new. */
    private static int compareKeys(String one, String other) {
        return one.length() != other.length() && isNumber(one) && isNumber(other)
                ? Integer.compare(one.length(), other.length())
                : one.compareTo(other);
    }

    private static boolean isNumber(String key) {
        return !key.isEmpty() && key.charAt(0) != '"';
    }

    @Override
    public int compareTo(Address other) {
        // Most searches of a plan end at the very same address.
        if (this == other) {
            return 0;
        }
        int byKind = compare(kind, other.kind);
        int byModule = byKind != 0 ? byKind : compare(module, other.module);
        int byName = byModule != 0 ? byModule : compare(name, other.name);
        return byName != 0 ? byName : compareKeys(key.orElse(""), other.key.orElse(""));
    }

    @Override
    public String toString() {
        return (module.isEmpty() ? "" : module + ".")
                + kind
                + "."
                + name
                + key.map(inner -> "[" + inner + "]").orElse("");
    }
}
