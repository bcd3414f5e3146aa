package io.skep.provision.firewall.owner;

import io.skep.provision.firewall.owner.FilterRule.Condition;
import io.skep.provision.firewall.owner.FilterRule.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the tables for IPv4 in the output of {@code nft -j list ruleset}. See libnftables-json(5). */
final class NftListing {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Map<String, Integer> PROTOCOLS = Map.of("tcp", 6, "udp", 17, "sctp", 132);

    private final Map<String, FilterTable> tables = new TreeMap<>();

    /** The elements of the named sets and maps, by table and name. */
    private final Map<String, JsonNode> sets = new HashMap<>();

    private NftListing() {}

    static List<FilterTable> parse(String text) {
        NftListing listing = new NftListing();
        JsonNode objects = JSON.readTree(text).path("nftables");
        for (JsonNode object : objects) {
            JsonNode set = object.has("map") ? object.path("map") : object.path("set");
            listing.sets.put(tableOf(set) + "@" + set.path("name").asString(""), set.path("elem"));
        }
        for (JsonNode object : objects) {
            JsonNode chain = object.path("chain");
            if (isForIpv4(chain) && chain.path("hook").asString("").equals("input")) {
                Verdict policy = chain.path("policy").asString("").equals("drop") ? Verdict.DENY : Verdict.ACCEPT;
                listing.table(chain).inputs().put(chain.path("name").asString(""), policy);
            } else if (isForIpv4(object.path("rule"))) {
                listing.add(object.path("rule"));
            }
        }
        return List.copyOf(listing.tables.values());
    }

    private static boolean isForIpv4(JsonNode object) {
        return object.path("family").asString("").matches("ip|inet");
    }

    private static String tableOf(JsonNode object) {
        return object.path("family").asString("") + " " + object.path("table").asString("");
    }

    private FilterTable table(JsonNode object) {
        return tables.computeIfAbsent(tableOf(object), FilterTable::new);
    }

    /** A verdict map becomes a rule for each of its entries. */
    private void add(JsonNode rule) {
        List<Condition> conditions = new ArrayList<>();
        for (JsonNode statement : rule.path("expr")) {
            if (statement.has("match")) {
                JsonNode match = statement.path("match");
                conditions.add(condition(
                        match.path("left"), match.path("op").asString(""), elements(rule, match.path("right"))));
            } else if (statement.has("vmap")) {
                JsonNode map = statement.path("vmap");
                for (JsonNode entry : elements(rule, map.path("data"))) {
                    List<Condition> keyed = new ArrayList<>(conditions);
                    keyed.add(condition(map.path("key"), "==", elements(rule, entry.path(0))));
                    addVerdict(rule, keyed, entry.path(1));
                }
            } else if (Stream.of("limit", "meter", "xt", "quota", "ct count", "set")
                    .anyMatch(statement::has)) {
                conditions.add(new Condition.Unknown());
            } else {
                addVerdict(rule, conditions, statement);
            }
        }
    }

    private void addVerdict(JsonNode rule, List<Condition> conditions, JsonNode statement) {
        String name = statement.propertyNames().stream().findFirst().orElse("");
        Verdict verdict = switch (name) {
            case "accept" -> Verdict.ACCEPT;
            case "drop", "reject" -> Verdict.DENY;
            case "return" -> Verdict.RETURN;
            case "jump" -> Verdict.JUMP;
            case "goto" -> Verdict.GOTO;
            default -> Verdict.NONE;
        };
        table(rule)
                .add(
                        rule.path("chain").asString(""),
                        new FilterRule(
                                List.copyOf(conditions),
                                verdict,
                                statement.path(name).path("target").asString("")));
    }

    /** Returns the elements of a set, which may be named, or else the one value. */
    private List<JsonNode> elements(JsonNode rule, JsonNode value) {
        JsonNode set = value.isString() && value.asString().startsWith("@")
                ? sets.getOrDefault(tableOf(rule) + value.asString(), JSON.createArrayNode())
                : value.has("set") ? value.path("set") : value;
        return set.isArray() || set.isMissingNode()
                ? set.valueStream()
                        .map(element -> element.has("elem") ? element.at("/elem/val") : element)
                        .toList()
                : List.of(set);
    }

    private static Condition condition(JsonNode left, String operator, List<JsonNode> right) {
        boolean wanted = !operator.equals("!=");
        if (left.has("concat")) {
            return concatenation(left.path("concat"), right, wanted);
        }
        String protocol = left.at("/payload/protocol").asString("");
        String key = Stream.of("/payload/field", "/meta/key", "/ct/key", "/fib/result")
                .map(pointer -> left.at(pointer).asString(""))
                .collect(Collectors.joining());
        if (protocol.matches("ip6|icmp|icmpv6")) {
            return Condition.NEVER;
        }
        return switch (key) {
            case "dport" ->
                new Condition.OnPort(packet -> (protocol.equals("th") || protocol.equals(packet.protocol()))
                        && compares(packet.port(), operator, right));
            case "l4proto", "protocol" ->
                new Condition.Test(packet -> wanted
                        == (has(right, packet.protocol())
                                || has(right, "ip")
                                || has(right, String.valueOf(PROTOCOLS.get(packet.protocol())))));
            case "iif", "iifname" ->
                new Condition.Test(packet -> wanted
                        == right.stream().anyMatch(name -> FilterRule.isDevice(name.asString(""), packet.device())));
            case "state" -> Condition.constant(has(right, "new") == wanted);
            case "nfproto" -> Condition.constant(has(right, "ipv4") == wanted);
            case "pkttype" -> Condition.constant((has(right, "host") || has(right, "unicast")) == wanted);
            case "saddr" ->
                Condition.constant(
                        right.stream().anyMatch(range -> range.at("/prefix/len").asInt(-1) == 0) == wanted);
            case "sport", "status" -> Condition.constant(!wanted);
            case "daddr" -> new Condition.OnDestination();
            default -> new Condition.Unknown();
        };
    }

    /** Handles a match such as {@code meta l4proto . th dport { tcp . 80 }}. */
    private static Condition concatenation(JsonNode keys, List<JsonNode> tuples, boolean wanted) {
        List<FilterRule> alternatives = tuples.stream()
                .map(tuple -> new FilterRule(
                        IntStream.range(0, keys.size())
                                .mapToObj(index -> condition(
                                        keys.path(index),
                                        "==",
                                        List.of(tuple.path("concat").path(index))))
                                .toList(),
                        Verdict.NONE,
                        ""))
                .toList();
        return new Condition.Test(packet -> alternatives.stream().anyMatch(rule -> rule.matches(packet)) == wanted);
    }

    private static boolean compares(int port, String operator, List<JsonNode> right) {
        int bound = right.isEmpty() ? 0 : right.getFirst().asInt(0);
        boolean isListed = right.stream()
                .anyMatch(item -> item.has("range")
                        ? item.at("/range/0").asInt(0) <= port
                                && port <= item.at("/range/1").asInt(0)
                        : item.asInt(-1) == port);
        return switch (operator) {
            case "<" -> port < bound;
            case "<=" -> port <= bound;
            case ">" -> port > bound;
            case ">=" -> port >= bound;
            case "!=" -> !isListed;
            default -> isListed;
        };
    }

    private static boolean has(List<JsonNode> values, String text) {
        return values.stream().anyMatch(value -> value.asString("").equals(text));
    }
}
