package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The criteria of a {@code Match} line. */
record MatchLine(List<Criterion> criteria) {

    /** Whether a block applies. It is unknown if that depends on a criterion that skep does not evaluate, such as {@code exec}. */
    enum MatchOutcome {
        YES,
        NO,
        UNKNOWN
    }

    /** One criterion; {@code argument} is empty for those that take none. */
    record Criterion(String name, boolean negated, String argument) {}

    private static final Set<String> WITHOUT_ARGUMENT = Set.of("all", "canonical", "final");

    static MatchLine parse(SshConfigLine line) {
        List<Criterion> criteria = new ArrayList<>();
        Iterator<String> args = line.args().iterator();
        while (args.hasNext()) {
            String[] parts = args.next().split("=", 2);
            boolean negated = parts[0].startsWith("!");
            String name = parts[0].substring(negated ? 1 : 0).toLowerCase(Locale.ROOT);
            String argument = parts.length > 1 ? parts[1] : "";
            if (parts.length == 1 && !WITHOUT_ARGUMENT.contains(name)) {
                if (!args.hasNext()) {
                    throw new UserError(line.location() + ": Match " + name + " requires an argument");
                }
                argument = args.next();
            }
            criteria.add(new Criterion(name, negated, argument));
        }
        if (criteria.isEmpty()) {
            throw new UserError(line.location() + ": Match requires a criterion");
        }
        return new MatchLine(criteria);
    }

    /** Returns whether this line makes ssh read the configuration a second time. */
    boolean requestsFinalPass() {
        return criteria.stream().anyMatch(criterion -> criterion.name().equals("final"));
    }

    /**
     * Evaluates all criteria.
     *
     * @param subjects the value to match against the patterns of each criterion, by criterion name
     */
    MatchOutcome evaluate(Map<String, String> subjects, boolean finalPass) {
        MatchOutcome result = MatchOutcome.YES;
        for (Criterion criterion : criteria) {
            Optional<Boolean> matched = evaluateCriterion(criterion, subjects, finalPass);
            if (matched.isEmpty()) {
                result = MatchOutcome.UNKNOWN;
            } else if (matched.get() == criterion.negated()) {
                return MatchOutcome.NO;
            }
        }
        return result;
    }

    private static Optional<Boolean> evaluateCriterion(
            Criterion criterion, Map<String, String> subjects, boolean finalPass) {
        if (WITHOUT_ARGUMENT.contains(criterion.name())) {
            return Optional.of(finalPass || criterion.name().equals("all"));
        }
        boolean ignoreCase = criterion.name().endsWith("host");
        String patterns = ignoreCase ? criterion.argument().toLowerCase(Locale.ROOT) : criterion.argument();
        return Optional.ofNullable(subjects.get(criterion.name()))
                .map(subject -> ignoreCase ? subject.toLowerCase(Locale.ROOT) : subject)
                .map(new HostPatterns(List.of(patterns.split(",", -1)))::matchesHost);
    }
}
