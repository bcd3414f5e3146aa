package io.skep.provision.engine.daemon;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * How much containers may log: json-file, the engine's usual log driver, knows no limit, and its files grow until the disk is full. An engine that
 * skep installs begins with this one where nobody wrote anything of logs. It is in no spec: nobody looks after it later.
 */
public final class LogLimit {

    private static final String DRIVER = "log-driver";
    private static final String OPTIONS = "log-opts";
    private static final String USUAL = "json-file";
    private static final Entries LIMIT = Values.textEntries(Map.of("max-size", "10m", "max-file", "3"));

    private LogLimit() {}

    /**
     * The spec that the first settings of an engine are made from.
     *
     * @param file its settings as they are: somebody may have written them before it is there
     */
    public static Entries first(Entries spec, ObjectNode file) {
        boolean written = spec.entries().containsKey("log_driver")
                || spec.entries().containsKey("log_opts")
                || file.has(DRIVER)
                || file.has(OPTIONS);
        return written ? spec : spec.with("log_opts", LIMIT);
    }

    /** Whether dockerd's flags already decide on logging, so that the limit would keep the engine from starting. */
    public static boolean overriddenBy(List<HostSetup.Flag> flags) {
        return flags.stream()
                .anyMatch(flag -> flag.key().equals(OPTIONS)
                        || (flag.key().equals(DRIVER) && !flag.value().equals(USUAL)));
    }

    /** Takes the limit out of settings in which another driver follows the usual one, since most others refuse these options. */
    static void follow(ObjectNode before, ObjectNode after, Entries spec) {
        boolean another = usual(before) && !usual(after);
        if (another
                && !spec.entries().containsKey("log_opts")
                && after.path(OPTIONS).equals(JsonValues.of(LIMIT))) {
            after.remove(OPTIONS);
        }
    }

    private static boolean usual(ObjectNode file) {
        return !file.has(DRIVER) || file.path(DRIVER).asString("").equals(USUAL);
    }
}
