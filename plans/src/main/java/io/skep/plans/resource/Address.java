package io.skep.plans.resource;

import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a resource everywhere in skep: {@code kind.name}, {@code kind.name["key"]} for a {@code for_each}
 * instance, or {@code kind.name[0]} for a {@code count} instance. Inside a module, the module path comes first, as in
 * {@code module.shop["a"].host.web}. Addresses sort by kind, module, name and key, with numeric keys compared by value.
 *
 * @param module the module path, such as {@code module.shop["a"].module.db}; empty for the root module
 * @param key the text between the brackets: a quoted string such as {@code "charlie"}, or a number
 */
public record Address(String module, String kind, String name, Optional<String> key) implements Comparable<Address> {

    private static final String KEY = "\\[(\"(?:[^\"\\\\]|\\\\.)*\"|\\d+)]";
    private static final Pattern MODULE = Pattern.compile("module\\.([\\w-]+)(?:" + KEY + ")?");
    private static final Pattern ADDRESS =
            Pattern.compile("((?:" + MODULE + "\\.)*)([\\w-]+)\\.([^\\[\\]]+?)(?:" + KEY + ")?");

    /** Returns the address of a single-instance resource in the root module. */
    public static Address of(String kind, String name) {
        return new Address("", kind, name, Optional.empty());
    }

    /** Returns the address of a {@code for_each} instance. */
    public static Address ofKey(String kind, String name, String key) {
        return of(kind, name).instance(key);
    }

    /** Parses the format of {@link #toString}. Throws {@link IllegalArgumentException} for anything else. */
    public static Address parse(String text) {
        Matcher matcher = ADDRESS.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a valid address; expected a form such as host.web or host.web[\"a\"]");
        }
        String modules = matcher.group(1);
        // Group 1 is the module path with a trailing dot. Groups 4 to 6 are the kind, name and key.
        String module = modules.isEmpty() ? "" : modules.substring(0, modules.length() - 1);
        return new Address(
                module, matcher.group(4).intern(), matcher.group(5).intern(), Optional.ofNullable(matcher.group(6)));
    }

    /** Parses the value of a reference field, which omits the kind unless it names a module. */
    public static Address parseReference(String kind, String text) {
        return parse(text.startsWith(kind + ".") || text.startsWith("module.") ? text : kind + "." + text);
    }

    /**
     * Returns a placeholder address that sorts before all addresses of a kind and after those of earlier kinds, for
     * range queries.
     */
    public static Address lowerBound(String kind) {
        return of(kind, "");
    }

    /**
     * Returns a placeholder address that sorts after all addresses of a kind and before those of later kinds, for range
     * queries. No string sorts between the kind and the kind followed by NUL.
     */
    public static Address upperBound(String kind) {
        return lowerBound(kind + '\0');
    }

    /** Returns the resource of each output that the unknown parts of a value wait for. */
    public static Stream<Address> originsOf(Value value) {
        return OpaqueValues.origins(List.of(value)).stream().map(origin -> parse(origin.resource()));
    }

    /** Returns a view of the entries whose addresses have a kind. It does not visit the other entries. */
    public static <V> SortedMap<Address, V> ofKind(SortedMap<Address, V> all, String kind) {
        return all.subMap(lowerBound(kind), upperBound(kind));
    }

    /** Returns a view of the entries of the deposed instances of this address's block. It does not visit the other entries. */
    public <V> SortedMap<Address, V> deposedOfBlock(SortedMap<Address, V> all) {
        return all.subMap(
                new Address(module, kind, name + "~", Optional.empty()),
                new Address(module, kind, name + (char) ('~' + 1), Optional.empty()));
    }

    /**
     * Returns whether this address is inside the given module, at any depth. A path without a key matches all instances
     * of the module.
     */
    public boolean isInModule(String path) {
        return path.startsWith("module.")
                && (module.equals(path) || module.startsWith(path + ".") || module.startsWith(path + "["));
    }

    /**
     * Returns whether this is the address of a module, such as {@code module.shop["a"]}, which parses as a resource of
     * kind {@code module}.
     */
    public boolean isModule() {
        return kind.equals("module");
    }

    /**
     * Returns whether {@code other} is this address or is inside the module that it names. At every level, a missing
     * key in this address matches any key.
     */
    public boolean includes(Address other) {
        List<Address> levels = levels();
        List<Address> others = other.levels();
        return levels.size() <= others.size()
                && IntStream.range(0, levels.size())
                        .allMatch(level -> levels.get(level).equals(others.get(level))
                                || levels.get(level).equals(others.get(level).block()));
    }

    /**
     * Returns whether this resource or an enclosing module is a {@code count} instance. Such an
     * address is not stable: when an earlier element is removed, the same index refers to another
     * element.
     */
    public boolean isCounted() {
        return levels().stream().flatMap(level -> level.key().stream()).anyMatch(text -> !text.startsWith("\""));
    }

    /** Returns the enclosing modules from the outermost inward, then this address, each without its module path. */
    public List<Address> levels() {
        Stream<Address> modules = MODULE.matcher(module)
                .results()
                .map(part -> of("module", part.group(1)).keyed(Optional.ofNullable(part.group(2))));
        return Stream.concat(modules, Stream.of(withModule(""))).toList();
    }

    /**
     * Returns the address that this resource has after {@code fromModule} is moved to {@code toModule}. If neither
     * module address has a key, each module instance keeps its key.
     *
     * @return empty if this address is not in {@code fromModule}, or if the move would merge several module instances
     *     into one
     */
    public Optional<Address> afterModuleMove(Address fromModule, Address toModule) {
        String from = fromModule.toString();
        if (!isInModule(from)) {
            return Optional.empty();
        }
        String rest = module.substring(from.length());
        return rest.startsWith("[") && toModule.key.isPresent()
                ? Optional.empty()
                : Optional.of(withModule(toModule + rest));
    }

    /** Returns a copy with another module path. */
    public Address withModule(String path) {
        return new Address(path, kind, name, key);
    }

    /** Returns the {@code for_each} instance with the given key. */
    public Address instance(String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
        return new Address(module, kind, name, Optional.of('"' + escaped + '"'));
    }

    /** Returns the {@code count} instance with the given index. */
    public Address instance(int index) {
        return new Address(module, kind, name, Optional.of(Integer.toString(index)));
    }

    /**
     * Returns the address with the same name and key but another kind, such as the engine of a host or the node of an
     * engine.
     */
    public Address as(String otherKind) {
        return new Address(module, otherKind, name, key);
    }

    /** Returns whether this is a resource of the given kind. */
    public boolean is(String otherKind) {
        return kind.equals(otherKind);
    }

    /** Returns the host of an engine, a node or another resource that a host block declares. */
    public Address host() {
        return as(Kinds.HOST);
    }

    /** Returns the engine on the same host. */
    public Address engine() {
        return as(Kinds.ENGINE);
    }

    /** Returns the swarm node on the same host. */
    public Address node() {
        return as(Kinds.NODE);
    }

    /** Returns the address of the declaring block, without the instance key. */
    public Address block() {
        return new Address(module, kind, name, Optional.empty());
    }

    /** Returns the key without quotes, such as {@code charlie} or {@code 0}. */
    public Optional<String> unquotedKey() {
        return key.map(Address::unquote);
    }

    /** Returns a copy with another key, in the format of {@link #key}. */
    public Address keyed(Optional<String> otherKey) {
        return new Address(module, kind, name, otherKey);
    }

    /**
     * Returns the address of a deposed instance, such as {@code host.web~1}. The old instance is stored there during a
     * create-before-destroy replacement. Declared names cannot contain a tilde.
     */
    public Address deposed(int number) {
        return new Address(module, kind, name + "~" + number, key);
    }

    /** Returns whether this is the address of a deposed instance. */
    public boolean isDeposed() {
        return name.indexOf('~') >= 0;
    }

    /** Returns the original address of a deposed instance, or this address if it is not deposed. */
    public Address withoutDeposedSuffix() {
        int tilde = name.indexOf('~');
        return tilde < 0 ? this : new Address(module, kind, name.substring(0, tilde), key);
    }

    /**
     * Returns the short name to display: the {@code for_each} key, or else the name followed by any {@code count}
     * index. Module names are prepended.
     */
    public String label() {
        String localName = key.map(rawKey -> rawKey.startsWith("\"") ? unquote(rawKey) : name + "-" + rawKey)
                .orElse(name);
        return modulePrefix() + localName;
    }

    /** Returns the module names, name and key joined with dashes, such as {@code web-a} or {@code shop-web}. */
    public String dashedName() {
        return modulePrefix() + name + unquotedKey().map(rawKey -> "-" + rawKey).orElse("");
    }

    private String modulePrefix() {
        if (module.isEmpty()) {
            return "";
        }
        return MODULE.matcher(module)
                .results()
                .map(part -> part.group(1)
                        + Optional.ofNullable(part.group(2))
                                .map(rawKey -> "-" + unquote(rawKey))
                                .orElse("")
                        + "-")
                .collect(Collectors.joining());
    }

    private static String unquote(String key) {
        return key.startsWith("\"")
                ? key.substring(1, key.length() - 1).replace("\\\"", "\"").replace("\\\\", "\\")
                : key;
    }

    /**
     * Compares two strings, checking identity first. That usually suffices, because the instances of a block share
     * their strings and parsed addresses intern theirs.
     */
    @SuppressWarnings("ReferenceEquality")
    private static int compare(String first, String other) {
        return first == other ? 0 : first.compareTo(other);
    }

    /**
     * Orders a missing key first, then {@code for_each} keys as text, then numbers by value. This is a hot path and
     * does not allocate.
     */
    private static int compareKeys(String first, String other) {
        return first.length() != other.length() && isNumber(first) && isNumber(other)
                ? Integer.compare(first.length(), other.length())
                : first.compareTo(other);
    }

    private static boolean isNumber(String key) {
        return !key.isEmpty() && key.charAt(0) != '"';
    }

    @Override
    public int compareTo(Address other) {
        // Fast path: most map lookups during planning compare an address with the same object.
        if (this == other) {
            return 0;
        }
        int byKind = compare(kind, other.kind);
        int byModule = byKind != 0 ? byKind : compare(module, other.module);
        int byName = byModule != 0 ? byModule : compare(name, other.name);
        return byName != 0 ? byName : compareKeys(key.orElse(""), other.key.orElse(""));
    }

    /**
     * Returns the address as it is written in a topology's expressions. Unlike {@link #toString},
     * it escapes each key as an HCL string.
     */
    public String reference() {
        return levels().stream()
                .map(level -> level.key
                        .filter(rawKey -> rawKey.startsWith("\""))
                        .map(rawKey -> level.block() + "[" + HclLiterals.string(unquote(rawKey)) + "]")
                        .orElseGet(level::toString))
                .collect(Collectors.joining("."));
    }

    // Addresses are the keys of most maps, and the quick compiler does not inline the methods that a record generates.
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof Address that
                        && name.equals(that.name)
                        && key.equals(that.key)
                        && kind.equals(that.kind)
                        && module.equals(that.module));
    }

    @Override
    public int hashCode() {
        return ((module.hashCode() * 31 + kind.hashCode()) * 31 + name.hashCode()) * 31 + key.hashCode();
    }

    @Override
    public String toString() {
        return (module.isEmpty() ? "" : module + ".")
                + kind
                + "."
                + name
                + key.map(rawKey -> "[" + rawKey + "]").orElse("");
    }
}
