package io.skep.cli.machine.command;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin.MachineState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The filter of {@code ls --filter}. A machine passes if it matches at least one value of every key.
 *
 * @param values the accepted values by filter key
 */
record MachineFilter(Map<String, List<String>> values) {
    private static final List<String> KEYS = List.of("swarm", "driver", "state", "name", "label");

    static MachineFilter parse(List<String> filters) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (String filter : filters) {
            int equalsIndex = filter.indexOf('=');
            if (equalsIndex < 0) {
                throw MachineError.failed("Unsupported filter syntax");
            }
            String key = filter.substring(0, equalsIndex).toLowerCase(Locale.ROOT);
            if (!KEYS.contains(key)) {
                throw MachineError.failed("Unsupported filter key '" + key + "'");
            }
            values.computeIfAbsent(key, _ -> new ArrayList<>()).add(filter.substring(equalsIndex + 1));
        }
        return new MachineFilter(values);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    boolean matches(MachineConfig machine, Map<String, String> mastersByDiscoveryUrl, MachineInvocation invocation) {
        return matchesAny(
                        "swarm",
                        name -> name.equalsIgnoreCase(mastersByDiscoveryUrl.getOrDefault(
                                machine.text("HostOptions", "SwarmOptions", "Discovery"), "")))
                && matchesAny("driver", machine.driverName()::equalsIgnoreCase)
                && matchesAny(
                        "name",
                        name -> compilePattern(name).matcher(machine.name()).find())
                && matchesAny("label", label -> labels(machine).stream().anyMatch(label::equalsIgnoreCase))
                && matchesAny("state", expected -> expected.equalsIgnoreCase(queryState(machine, invocation)));
    }

    /**
     * Returns the machine's state. If the query fails, warns and returns the error state, so that the other machines
     * are still listed.
     */
    private static String queryState(MachineConfig machine, MachineInvocation invocation) {
        try {
            return invocation.drivers().reader(machine).state(machine).toString();
        } catch (MachineError e) {
            invocation.err().println("WARNING: \"" + machine.name() + "\": " + e.getMessage());
            return MachineState.ERROR.toString();
        }
    }

    private boolean matchesAny(String key, Predicate<String> predicate) {
        return !values.containsKey(key) || values.get(key).stream().anyMatch(predicate);
    }

    private static List<String> labels(MachineConfig machine) {
        return machine.list("HostOptions", "EngineOptions", "Labels");
    }

    private static Pattern compilePattern(String text) {
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw MachineError.failed("error parsing regexp: " + e.getMessage());
        }
    }
}
