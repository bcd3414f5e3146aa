package io.skep.cli.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** skep or OpenTofu in a directory of its own. Both take the same commands, and describe their results in the same terms. */
interface Tool {
    Path MIRROR = Path.of(System.getProperty("skep.home"), "target/providers/plugins");
    String PLAN_FILE = "saved.plan";
    String DEPOSED = " (deposed)";
    Value UNKNOWN = Values.text("(known after apply)");

    record Result(int exit, String output) {}

    /**
     * What a plan does to a resource or an output.
     *
     * @param actions in Terraform's words, such as {@code delete, create}
     * @param after the planned values, with secrets revealed
     * @param forcing the attributes that force a replacement
     * @param hidden the attributes that the plan shows as sensitive
     */
    record Planned(String actions, Value after, SortedSet<String> forcing, SortedSet<String> hidden) {
        static Planned of(String actions, Value after) {
            return new Planned(actions, after, new TreeSet<>(), new TreeSet<>());
        }
    }

    /**
     * A saved plan, by address.
     *
     * @param drift the attributes that have drifted, or {@code deleted}
     * @param moves the former address of each moved resource
     */
    record Saved(
            Map<String, Planned> changes,
            Map<String, Set<String>> drift,
            Map<String, String> moves,
            Set<String> imports) {}

    /** Replaces the root module. */
    void write(String text) throws IOException;

    Result run(List<String> arguments) throws IOException, InterruptedException;

    /** Reads {@link #PLAN_FILE}. */
    Saved savedPlan() throws IOException, InterruptedException;

    /** Returns the real values of the resources, data sources and outputs in the state. */
    SortedMap<String, Value> state() throws IOException, InterruptedException;

    /** Runs a command that must succeed, and returns its output. */
    default String succeed(List<String> arguments) throws IOException, InterruptedException {
        Result result = run(arguments);
        assertThat(result.exit())
                .as("%s %s:%n%s", getClass().getSimpleName(), arguments.getFirst(), result.output())
                .isZero();
        return result.output();
    }
}
