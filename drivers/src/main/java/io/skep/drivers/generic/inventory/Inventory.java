package io.skep.drivers.generic.inventory;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Ansible inventory: hosts, nested groups and their variables, with Ansible's precedence rules. Everything that is
 * ignored produces a note with its location. Not thread-safe.
 */
public final class Inventory {

    /** The group that contains every host. */
    static final String ALL = "all";

    /** The group of the hosts that are in no other group. */
    static final String UNGROUPED = "ungrouped";

    private static final Pattern MANAGER_GROUP_NAME = Pattern.compile("(?i)(docker[-_]?)?(swarm[-_]?)?managers?");

    /** A name with any ranges, or an IPv6 address in brackets, followed by a port. */
    private static final Pattern WITH_PORT =
            Pattern.compile("(?:\\[(?=[^]]*:[^]]*:)(.+)]|((?:[^:\\[\\]]++|\\[[^]]*+])++)):(\\d+)");

    /**
     * The value of a variable, with the location where it is set.
     *
     * @param opaque whether the value is encrypted or a collection, in which case {@code value} is empty
     */
    record AnsibleVariable(String value, String location, boolean opaque) {

        AnsibleVariable(String value, String location) {
            this(value, location, false);
        }

        /** Returns the text without one pair of enclosing quotes. */
        static String unquote(String text) {
            boolean quoted = text.length() > 1
                    && (text.startsWith("\"") || text.startsWith("'"))
                    && text.endsWith(text.substring(0, 1));
            return quoted ? text.substring(1, text.length() - 1) : text;
        }
    }

    /** A host or a group. */
    private static final class Member {
        private final Set<String> parents = new LinkedHashSet<>();
        private final Map<String, AnsibleVariable> variables = new LinkedHashMap<>();

        /** The variables from group_vars or host_vars. */
        private final Map<String, AnsibleVariable> fromFiles = new LinkedHashMap<>();
    }

    private final Map<String, Member> groups = new LinkedHashMap<>(Map.of(ALL, new Member()));
    private final Map<String, Member> hosts = new LinkedHashMap<>();
    private final Map<String, AnsibleVariable> defaults = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    void addHost(String group, String pattern, Map<String, AnsibleVariable> variables, String location) {
        Matcher portMatcher = WITH_PORT.matcher(pattern);
        boolean hasPort = portMatcher.matches();
        String names = !hasPort ? pattern : portMatcher.group(1) == null ? portMatcher.group(2) : portMatcher.group(1);
        if (names.isBlank() || (names.endsWith(":") && !names.endsWith("::"))) {
            throw new UserError(location + ": \"" + pattern + "\" is not a valid host. Expected NAME or NAME:PORT.");
        }
        getOrCreateGroup(group);
        for (String name : HostRange.expand(names, location)) {
            // As in Ansible, a port applies only where the host is first listed.
            boolean first = !hosts.containsKey(name);
            Member host = hosts.computeIfAbsent(name, _ -> new Member());
            if (hasPort && first) {
                host.variables.put("ansible_port", new AnsibleVariable(portMatcher.group(3), location));
            } else if (hasPort && !hasValue(host, "ansible_port", portMatcher.group(3))) {
                addNote(location + ": the port of " + name
                        + " is ignored, as in Ansible, because the host is named earlier.");
            }
            host.variables.putAll(variables);
            host.parents.add(group);
        }
        HostRange.checkCount(hosts.size(), location);
    }

    private static boolean hasValue(Member member, String name, String value) {
        AnsibleVariable variable = member.variables.get(name);
        return variable != null && variable.value().equals(value);
    }

    void addChild(String group, String child) {
        getOrCreateGroup(group);
        getOrCreateGroup(child).parents.add(group);
    }

    void setGroupVariable(String group, String name, AnsibleVariable variable) {
        getOrCreateGroup(group).variables.put(name, variable);
    }

    void addGroupFileVariables(String group, Map<String, AnsibleVariable> variables) {
        getOrCreateGroup(group).fromFiles.putAll(variables);
    }

    void addHostFileVariables(String host, Map<String, AnsibleVariable> variables) {
        hosts.computeIfAbsent(host, _ -> new Member()).fromFiles.putAll(variables);
    }

    /** Adds a default from ansible.cfg, which applies if the variable is not set. */
    void setDefault(String name, AnsibleVariable variable) {
        defaults.put(name, variable);
    }

    List<String> groupNames() {
        getOrCreateGroup(UNGROUPED);
        return List.copyOf(groups.keySet());
    }

    List<String> hostNames() {
        return List.copyOf(hosts.keySet());
    }

    void addNote(String text) {
        notes.add(text);
    }

    private Member getOrCreateGroup(String name) {
        return groups.computeIfAbsent(name, _ -> new Member());
    }

    /**
     * Returns notes, with locations, about input that is not reflected in the topology. Call this after {@link
     * #machines}.
     */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the hosts in the order in which the inventory lists them. */
    public List<InventoryHost> machines() {
        List<InventoryHost> machines = new ArrayList<>();
        hosts.forEach((name, host) -> toHost(name, host).ifPresent(machines::add));
        return machines;
    }

    /** Returns the names of the hosts in a group such as {@code managers} or {@code swarm_managers}. */
    public Set<String> managers() {
        Set<String> managers = new LinkedHashSet<>();
        hosts.forEach((name, host) -> {
            if (ancestors(host).stream().anyMatch(MANAGER_GROUP_NAME.asMatchPredicate())) {
                managers.add(name);
            }
        });
        return managers;
    }

    private Optional<InventoryHost> toHost(String name, Member host) {
        InventoryVariables variables = new InventoryVariables(mergeVariables(host));
        Optional<String> exclusion = variables.exclusionReason();
        if (exclusion.isPresent()) {
            addNote("The host " + name + " " + exclusion.get() + " and is skipped.");
            return Optional.empty();
        }
        variables.ignoredVariableNotes().forEach(this::addNote);
        return Optional.of(new InventoryHost(
                name,
                variables.address().orElse(name),
                variables.user(),
                variables.key(),
                variables.port().orElse(22),
                Optional.empty()));
    }

    private Map<String, AnsibleVariable> mergeVariables(Member host) {
        List<Member> ancestors =
                ancestors(host).stream().map(this::getOrCreateGroup).toList();
        Map<String, AnsibleVariable> merged = new LinkedHashMap<>(defaults);
        ancestors.forEach(group -> merged.putAll(group.variables));
        ancestors.forEach(group -> merged.putAll(group.fromFiles));
        merged.putAll(host.variables);
        merged.putAll(host.fromFiles);
        return merged;
    }

    /** Returns a host's groups in ascending precedence: by depth, then priority, then name. */
    private List<String> ancestors(Member host) {
        Map<String, Integer> depths = new HashMap<>(Map.of(ALL, 0));
        List<String> explicitGroups = host.parents.stream()
                .filter(name -> !name.equals(ALL) && !name.equals(UNGROUPED))
                .toList();
        (explicitGroups.isEmpty() ? List.of(UNGROUPED) : explicitGroups)
                .forEach(name -> depth(name, depths, new ArrayList<>()));
        return depths.entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, Integer>>comparingInt(Map.Entry::getValue)
                        .thenComparingInt(entry -> priority(entry.getKey()))
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    private int priority(String group) {
        AnsibleVariable variable = getOrCreateGroup(group).variables.get(InventoryVariables.PRIORITY);
        return variable != null && variable.value().matches("-?\\d{1,9}") ? Integer.parseInt(variable.value()) : 1;
    }

    /** Returns a group's depth below {@code all}, and records the depths of its ancestors. */
    private int depth(String name, Map<String, Integer> depths, List<String> descendants) {
        Integer cached = depths.get(name);
        if (cached != null) {
            return cached;
        }
        if (descendants.contains(name)) {
            throw new UserError(
                    "The inventory groups " + String.join(", ", descendants) + " contain each other in a cycle.");
        }
        if (descendants.size() > YamlValue.MAX_DEPTH) {
            throw YamlValue.nestingTooDeepError("The group " + name);
        }
        descendants.add(name);
        int depth = 1;
        for (String parent : getOrCreateGroup(name).parents) {
            depth = Math.max(depth, depth(parent, depths, descendants) + 1);
        }
        descendants.removeLast();
        depths.put(name, depth);
        return depth;
    }

    /**
     * Expands Ansible host patterns with ranges, such as {@code web[01:03].example.org}, {@code db-[a:c]} and {@code
     * n[1:9:2]}.
     */
    private static final class HostRange {

        private static final Pattern RANGE = Pattern.compile("\\[(\\d+|[a-zA-Z]):(\\d+|[a-zA-Z])(?::(\\d{1,9}))?]");
        private static final int MAX_HOSTS = 10_000;
        private static final int MAX_NAME_LENGTH = 1000;

        private HostRange() {}

        /** Returns all host names that the pattern expands to. */
        static List<String> expand(String pattern, String location) {
            if (pattern.length() > MAX_NAME_LENGTH) {
                throw new UserError(location + ": a host name may have at most " + MAX_NAME_LENGTH + " characters.");
            }
            Matcher matcher = RANGE.matcher(pattern);
            if (!matcher.find()) {
                if (pattern.indexOf('[') >= 0) {
                    throw new UserError(location + ": \"" + pattern
                            + "\" has an invalid range. Expected a range such as [1:3] or [a:c].");
                }
                return List.of(pattern);
            }
            List<String> names = new ArrayList<>();
            List<String> suffixes = expand(pattern.substring(matcher.end()), location);
            for (String member : expandRange(matcher, location)) {
                for (String suffix : suffixes) {
                    names.add(pattern.substring(0, matcher.start()) + member + suffix);
                }
                checkCount(names.size(), location);
            }
            return names;
        }

        static void checkCount(int hostCount, String location) {
            if (hostCount > MAX_HOSTS) {
                throw new UserError(location + ": an inventory may have at most " + MAX_HOSTS + " hosts.");
            }
        }

        private static List<String> expandRange(Matcher range, String location) {
            String from = range.group(1);
            String to = range.group(2);
            int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
            boolean isNumeric = Character.isDigit(from.charAt(0));
            boolean isValid =
                    isNumeric == Character.isDigit(to.charAt(0)) && step > 0 && from.length() < 9 && to.length() < 9;
            int first = isNumeric && isValid ? Integer.parseInt(from) : from.charAt(0);
            int last = isNumeric && isValid ? Integer.parseInt(to) : to.charAt(0);
            if (!isValid || first > last || (last - first) / step > MAX_HOSTS) {
                throw new UserError(location + ": the range " + range.group() + " is empty or too large.");
            }
            boolean padded = isNumeric && from.length() > 1 && from.startsWith("0");
            List<String> members = new ArrayList<>();
            for (int value = first; value <= last; value += step) {
                String number = Integer.toString(value);
                members.add(
                        !isNumeric
                                ? Character.toString(value)
                                : "0".repeat(padded ? Math.max(0, from.length() - number.length()) : 0) + number);
            }
            return members;
        }
    }
}
