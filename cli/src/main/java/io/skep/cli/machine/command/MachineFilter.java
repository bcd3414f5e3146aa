package io.skep.cli.machine.command;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineState;
import io.skep.cli.machine.store.MachineConfig;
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

    static MachineFilter of(List<String> typed) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (String each : typed) {
            int equals = each.indexOf('=');
            if (equals < 0) {
                throw MachineError.failed("Unsupported filter syntax");
            }
            String key = each.substring(0, equals).toLowerCase(Locale.ROOT);
            if (!KEYS.contains(key)) {
                throw MachineError.failed("Unsupported filter key '" + key + "'");
            }
            values.computeIfAbsent(key, _ -> new ArrayList<>()).add(each.substring(equals + 1));
        }
        return new MachineFilter(values);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    boolean fits(MachineConfig machine, Map<String, String> masters, MachineInvocation call) {
        return any(
                        "swarm",
                        name -> name.equalsIgnoreCase(
                                masters.getOrDefault(machine.text("HostOptions", "SwarmOptions", "Discovery"), "")))
                && any("driver", machine.driverName()::equalsIgnoreCase)
                && any("name", name -> pattern(name).matcher(machine.name()).find())
                && any("label", label -> labels(machine).stream().anyMatch(label::equalsIgnoreCase))
                && any("state", wanted -> wanted.equalsIgnoreCase(state(machine, call)));
    }

    /**
     * Returns the machine's state. If the query fails, warns and returns the error state, so that the other machines
     * are still listed.
     */
    private static String state(MachineConfig machine, MachineInvocation call) {
        try {
            return call.drivers().of(machine).state(machine).toString();
        } catch (MachineError unasked) {
            call.err().println("WARNING: \"" + machine.name() + "\": " + unasked.getMessage());
            return MachineState.ERROR.toString();
        }
    }

    private boolean any(String key, Predicate<String> fits) {
        return !values.containsKey(key) || values.get(key).stream().anyMatch(fits);
    }

    private static List<String> labels(MachineConfig machine) {
        return machine.list("HostOptions", "EngineOptions", "Labels");
    }

    private static Pattern pattern(String text) {
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException wrong) {
            throw MachineError.failed("error parsing regexp: " + wrong.getMessage());
        }
    }
}
