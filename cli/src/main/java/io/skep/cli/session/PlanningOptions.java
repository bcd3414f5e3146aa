package io.skep.cli.session;

import io.skep.cli.context.LockOptions;
import io.skep.cli.context.VariableOptions;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.core.plan.PlanOptions.Mode;
import io.skep.plans.failure.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code plan}, {@code apply} and {@code destroy} have in common. */
public final class PlanningOptions {
    public static final String PRICES = "Estimate the monthly cost of the hosts from the prices in this file.";

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    @Mixin
    private final VariableOptions variables = new VariableOptions();

    @Mixin
    private final LockOptions lock = new LockOptions();

    @Option(
            names = "--target",
            paramLabel = "ADDRESS",
            description = "Plan only this resource and its dependencies; * is a wildcard. Repeatable.")
    private final List<String> targets = new ArrayList<>();

    @Option(
            names = "--exclude",
            paramLabel = "ADDRESS",
            description = "Leave out this resource and all that depend on it; * is a wildcard. Repeatable.")
    private final List<String> excludes = new ArrayList<>();

    @Option(
            names = "--replace",
            paramLabel = "ADDRESS",
            description = "Force replacement of this resource. Repeatable.")
    private final List<String> replaces = new ArrayList<>();

    @Option(
            names = "--refresh-only",
            description = "Only show drift. Applying such a plan updates the state and changes nothing else.")
    private boolean refreshOnly;

    @Option(names = "--expect-no-changes", description = "If there are any changes, make none and exit with 2.")
    private boolean expectsNothing;

    @Option(
            names = "--refresh",
            arity = "0..1",
            defaultValue = "true",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Whether to read the real resources before planning; false trusts the state.")
    private boolean refresh;

    @Option(
            names = "--parallelism",
            defaultValue = "10",
            paramLabel = "N",
            description = "Limit the number of concurrent operations. Default: 10.")
    private int parallelism;

    @Option(
            names = "--forget-unreachable",
            description = "If a resource to be destroyed is unreachable, only remove it from the state.")
    private boolean forgetsUnreachable;

    @Option(names = "--prices", paramLabel = "FILE", description = PRICES)
    private @Nullable Path prices;

    /** The file of prices; what hosts cost is not told without one. */
    Optional<Path> prices() {
        return Optional.ofNullable(prices);
    }

    /** Whether anything is asked for that a saved plan has decided already. */
    public boolean decides() {
        return !targets.isEmpty() || !excludes.isEmpty() || !replaces.isEmpty() || refreshOnly || forgetsUnreachable;
    }

    /** Whether a plan that changes anything is not to be. */
    public boolean expectsNothing() {
        return expectsNothing;
    }

    VariableOptions variables() {
        return variables;
    }

    public LockOptions lock() {
        return lock;
    }

    public int parallelism() {
        return Math.max(1, parallelism);
    }

    /** What to ask of a plan. */
    PlanOptions toPlan(boolean destroy) {
        if (destroy && refreshOnly) {
            throw new UserError("-refresh-only changes nothing, and -destroy takes everything down: give one of them.");
        }
        Mode mode = destroy ? Mode.DESTROY : refreshOnly ? Mode.REFRESH_ONLY : Mode.USUAL;
        return new PlanOptions(targets, excludes, replaces, mode, forgetsUnreachable, refresh);
    }

    /**
     * The options typed, for typing the command again.
     *
     * @param open the variables whose values are no secret; others are left for the user to fill in
     */
    public String typedAgain(Set<String> open) {
        List<String> words = new ArrayList<>();
        targets.forEach(each -> words.add("-target=" + each));
        excludes.forEach(each -> words.add("-exclude=" + each));
        replaces.forEach(each -> words.add("-replace=" + each));
        if (refreshOnly) {
            words.add("-refresh-only");
        }
        if (!refresh) {
            words.add("-refresh=false");
        }
        if (forgetsUnreachable) {
            words.add("-forget-unreachable");
        }
        return words(words) + typedVariables(open);
    }

    /** The variables typed, which a saved plan may need too. */
    public String typedVariables(Set<String> open) {
        return words(variables.typedAgain(open));
    }

    private static String words(List<String> words) {
        return words.stream().map(word -> " " + quoted(word)).collect(Collectors.joining());
    }

    /** A word as a shell takes it. */
    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
