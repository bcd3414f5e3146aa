package io.skep.cli.init;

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
 * An Ansible inventory: hosts in groups, groups in groups, and variables of both, with Ansible's precedence. What is not used is
 * remarked on, with its place. Used by one thread.
 */
public final class Inventory {

    /** The group of every host. */
    static final String ALL = "all";

    /** The group of hosts that are in no other. */
    static final String UNGROUPED = "ungrouped";

    private static final Pattern MANAGERS = Pattern.compile("(?i)(docker[-_]?)?(swarm[-_]?)?managers?");

    /** A name with any ranges, or an IPv6 address in brackets, followed by a port. */
    private static final Pattern WITH_PORT =
            Pattern.compile("(?:\\[(?=[^]]*:[^]]*:)(.+)]|((?:[^:\\[\\]]++|\\[[^]]*+])++)):(\\d+)");

    /**
     * What a variable is set to.
     *
     * @param opaque whether it is encrypted or a collection, so that {@code value} is empty
     */
    record Setting(String value, String place, boolean opaque) {

        Setting(String value, String place) {
            this(value, place, false);
        }

        /** The text without one pair of enclosing quotes. */
        static String unquoted(String text) {
            boolean quoted = text.length() > 1
                    && (text.startsWith("\"") || text.startsWith("'"))
                    && text.endsWith(text.substring(0, 1));
            return quoted ? text.substring(1, text.length() - 1) : text;
        }
    }

    /** A host or a group. */
    private static final class Member {
        private final Set<String> parents = new LinkedHashSet<>();
        private final Map<String, Setting> variables = new LinkedHashMap<>();

        /** From group_vars or host_vars. */
        private final Map<String, Setting> fromFiles = new LinkedHashMap<>();
    }

    private final Map<String, Member> groups = new LinkedHashMap<>(Map.of(ALL, new Member()));
    private final Map<String, Member> hosts = new LinkedHashMap<>();
    private final Map<String, Setting> fallbacks = new LinkedHashMap<>();
    private final Set<String> remarks = new LinkedHashSet<>();

    void host(String group, String pattern, Map<String, Setting> variables, String place) {
        Matcher port = WITH_PORT.matcher(pattern);
        boolean hasPort = port.matches();
        String names = !hasPort ? pattern : port.group(1) == null ? port.group(2) : port.group(1);
        if (names.isBlank() || (names.endsWith(":") && !names.endsWith("::"))) {
            throw new UserError(place + ": \"" + pattern + "\" is not a host; write NAME or NAME:PORT.");
        }
        group(group);
        for (String name : HostRange.names(names, place)) {
            // As in Ansible, a port counts only where the host is first named.
            boolean first = !hosts.containsKey(name);
            Member host = hosts.computeIfAbsent(name, _ -> new Member());
            if (hasPort && first) {
                host.variables.put("ansible_port", new Setting(port.group(3), place));
            } else if (hasPort && !sets(host, "ansible_port", port.group(3))) {
                remark(place + ": the port of " + name
                        + " is ignored, as in Ansible, because the host is named earlier.");
            }
            host.variables.putAll(variables);
            host.parents.add(group);
        }
        HostRange.checkCount(hosts.size(), place);
    }

    private static boolean sets(Member member, String name, String value) {
        Setting setting = member.variables.get(name);
        return setting != null && setting.value().equals(value);
    }

    void child(String group, String child) {
        group(group);
        group(child).parents.add(group);
    }

    void variable(String group, String name, Setting setting) {
        group(group).variables.put(name, setting);
    }

    void groupFile(String group, Map<String, Setting> variables) {
        group(group).fromFiles.putAll(variables);
    }

    void hostFile(String host, Map<String, Setting> variables) {
        hosts.computeIfAbsent(host, _ -> new Member()).fromFiles.putAll(variables);
    }

    /** A value of ansible.cfg, which counts where no variable is set. */
    void fallback(String name, Setting setting) {
        fallbacks.put(name, setting);
    }

    List<String> groupNames() {
        group(UNGROUPED);
        return List.copyOf(groups.keySet());
    }

    List<String> hostNames() {
        return List.copyOf(hosts.keySet());
    }

    void remark(String text) {
        remarks.add(text);
    }

    private Member group(String name) {
        return groups.computeIfAbsent(name, _ -> new Member());
    }

    /** What was read and is not in the topology, as sentences with their places; asked for after {@link #machines}. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** The machines, in the order in which they are written. */
    public List<InventoryHost> machines() {
        List<InventoryHost> machines = new ArrayList<>();
        hosts.forEach((name, host) -> machine(name, host).ifPresent(machines::add));
        return machines;
    }

    /** The names of the hosts in a group such as {@code managers} or {@code swarm_managers}. */
    public Set<String> managers() {
        Set<String> managers = new LinkedHashSet<>();
        hosts.forEach((name, host) -> {
            if (ancestors(host).stream().anyMatch(MANAGERS.asMatchPredicate())) {
                managers.add(name);
            }
        });
        return managers;
    }

    private Optional<InventoryHost> machine(String name, Member host) {
        InventoryVariables known = new InventoryVariables(merged(host));
        Optional<String> excluded = known.exclusion();
        if (excluded.isPresent()) {
            remark("The host " + name + " " + excluded.get() + " and is left out.");
            return Optional.empty();
        }
        known.unused().forEach(this::remark);
        return Optional.of(new InventoryHost(
                name,
                known.address().orElse(name),
                known.user(),
                known.key(),
                known.port().orElse(22),
                Optional.empty()));
    }

    private Map<String, Setting> merged(Member host) {
        List<Member> ancestors = ancestors(host).stream().map(this::group).toList();
        Map<String, Setting> merged = new LinkedHashMap<>(fallbacks);
        ancestors.forEach(group -> merged.putAll(group.variables));
        ancestors.forEach(group -> merged.putAll(group.fromFiles));
        merged.putAll(host.variables);
        merged.putAll(host.fromFiles);
        return merged;
    }

    /** The groups of a host, the one with the lowest precedence first: by depth, priority and name. */
    private List<String> ancestors(Member host) {
        Map<String, Integer> depths = new HashMap<>(Map.of(ALL, 0));
        List<String> named = host.parents.stream()
                .filter(name -> !name.equals(ALL) && !name.equals(UNGROUPED))
                .toList();
        (named.isEmpty() ? List.of(UNGROUPED) : named).forEach(name -> depth(name, depths, new ArrayList<>()));
        return depths.entrySet().stream()
                .sorted(Comparator.<Map.Entry<String, Integer>>comparingInt(Map.Entry::getValue)
                        .thenComparingInt(entry -> priority(entry.getKey()))
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }

    private int priority(String group) {
        Setting setting = group(group).variables.get(InventoryVariables.PRIORITY);
        return setting != null && setting.value().matches("-?\\d{1,9}") ? Integer.parseInt(setting.value()) : 1;
    }

    /** How deep a group is below {@code all}; its parents are noted on the way. */
    private int depth(String name, Map<String, Integer> depths, List<String> below) {
        Integer known = depths.get(name);
        if (known != null) {
            return known;
        }
        if (below.contains(name)) {
            throw new UserError("The groups " + String.join(", ", below) + " of the inventory hold each other.");
        }
        if (below.size() > YamlValue.DEEPEST) {
            throw YamlValue.tooDeep("The group " + name);
        }
        below.add(name);
        int depth = 1;
        for (String parent : group(name).parents) {
            depth = Math.max(depth, depth(parent, depths, below) + 1);
        }
        below.removeLast();
        depths.put(name, depth);
        return depth;
    }
}
