package io.skep.plans.provider.install;

import io.skep.plans.failure.UserError;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Conditions on the version of a provider or module, in Terraform's syntax. A pre-release is allowed only if it is named exactly. */
public final class VersionConstraint {

    /**
     * The operators, in the order in which a lock file lists conditions on the same version.
     * {@code ~> 3.5.1} is {@code SAME_MINOR}, and {@code ~> 3.5} is {@code SAME_MAJOR}.
     */
    private enum Operator {
        ABOVE("> "),
        AT_LEAST(">= "),
        EXACTLY(""),
        SAME_MINOR("~> "),
        SAME_MAJOR("~> "),
        AT_MOST("<= "),
        BELOW("< "),
        NOT("!= ");

        private final String prefix;

        Operator(String prefix) {
            this.prefix = prefix;
        }
    }

    private record Term(Operator operator, ProviderVersion bound) {
        boolean allows(ProviderVersion version) {
            int order = version.compareTo(bound);
            return switch (operator) {
                case ABOVE -> order > 0;
                case AT_LEAST -> order >= 0;
                case EXACTLY -> order == 0;
                case SAME_MINOR -> order >= 0 && version.major() == bound.major() && version.minor() == bound.minor();
                case SAME_MAJOR -> order >= 0 && version.major() == bound.major();
                case AT_MOST -> order <= 0;
                case BELOW -> order < 0;
                case NOT -> order != 0;
            };
        }

        @Override
        public String toString() {
            return operator.prefix + (operator == Operator.SAME_MAJOR ? bound.major() + "." + bound.minor() : bound);
        }
    }

    private static final Pattern TERM = Pattern.compile("(>=|<=|~>|!=|[=<>]?)\\s*(.*)", Pattern.DOTALL);

    private final List<Term> terms;

    private VersionConstraint(Stream<Term> terms) {
        this.terms = terms.distinct()
                .sorted(Comparator.comparing(Term::bound).thenComparing(Term::operator))
                .toList();
    }

    /**
     * Parses conditions that are separated by commas. Blank text allows every release.
     *
     * @throws UserError if the text is not a version constraint
     */
    public static VersionConstraint parse(String text) {
        return allOf(List.of(text));
    }

    /** Parses several constraints, such as those of all modules, into one that requires each of them. */
    public static VersionConstraint allOf(Collection<String> texts) {
        return new VersionConstraint(texts.stream()
                .filter(text -> !text.isBlank())
                .flatMap(text -> Stream.of(text.split(",", -1)).map(term -> parseTerm(term.strip(), text))));
    }

    private static Term parseTerm(String term, String text) {
        Matcher parts = TERM.matcher(term);
        ProviderVersion bound = ProviderVersion.parse(parts.matches() ? parts.group(2) : "")
                .orElseThrow(() -> new UserError("Invalid version constraint \"" + text
                        + "\". Write conditions such as \"3.5.0\", \"~> 3.5\" or \">= 3.0, < 4.0\"."));
        return new Term(
                switch (parts.group(1)) {
                    case ">" -> Operator.ABOVE;
                    case ">=" -> Operator.AT_LEAST;
                    case "~>" -> parts.group(2).matches("\\d+\\.\\d+\\..*") ? Operator.SAME_MINOR : Operator.SAME_MAJOR;
                    case "<=" -> Operator.AT_MOST;
                    case "<" -> Operator.BELOW;
                    case "!=" -> Operator.NOT;
                    default -> Operator.EXACTLY;
                },
                bound);
    }

    /** Returns whether the text is a version that meets every condition. */
    public boolean allows(String version) {
        return ProviderVersion.parse(version).filter(this::allows).isPresent();
    }

    boolean allows(ProviderVersion version) {
        return terms.stream().allMatch(term -> term.allows(version))
                && (version.preRelease().isEmpty() || exact().isPresent());
    }

    /**
     * Returns whether some condition sets an upper limit that excludes the given version and all
     * later ones. The implicit limit of {@code ~>} does not count.
     */
    public boolean allowsOnlyBelow(String version) {
        ProviderVersion limit = ProviderVersion.parse(version).orElseThrow();
        return terms.stream().anyMatch(term -> switch (term.operator) {
            case BELOW -> term.bound.compareTo(limit) <= 0;
            case AT_MOST, EXACTLY -> term.bound.compareTo(limit) < 0;
            case ABOVE, AT_LEAST, SAME_MINOR, SAME_MAJOR, NOT -> false;
        });
    }

    /** Returns the only version that can meet the constraint, if it names one. */
    Optional<ProviderVersion> exact() {
        return terms.stream()
                .filter(term -> term.operator == Operator.EXACTLY)
                .map(Term::bound)
                .findFirst();
    }

    Optional<ProviderVersion> newestOf(Collection<ProviderVersion> versions) {
        return versions.stream().filter(this::allows).max(Comparator.naturalOrder());
    }

    /** Returns the normal form, which is the only one that Terraform and OpenTofu accept in a lock file. */
    @Override
    public String toString() {
        return terms.stream().map(Term::toString).collect(Collectors.joining(", "));
    }
}
