package io.skep.cli.view.diff;

import io.skep.plans.core.model.Difference;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Puts into words why a resource changes along with another one. The planner records such a cause as a difference, as
 * in {@code needs = "host.a" -> "host.a (replaced)"}, although the user has written no such value. Saved plans and the
 * JSON output fix that form, so it is recognized here. A difference that is not recognized is shown as it is.
 */
public final class InducedDifferences {
    private static final String NEEDS = "needs";
    private static final String WHICH = ", which ";

    /** None of these holds free text, so a user's edit cannot be taken for a cause. */
    private static final Set<String> PATHS = Set.of(
            "host",
            "engine",
            "volume",
            "networks",
            "config",
            "secret",
            "preload",
            "restarts_for",
            "settings[\"resource\"]");

    /** What happens to the other resource, by the text that follows its name. */
    private static final Map<String, String> EVENTS = Map.of(
            " (replaced)", "is replaced",
            " (recreated)", "is recreated",
            " (rebuilt)", "is rebuilt",
            " (changed)", "changes",
            " (updated)", "changes",
            ", changed", "changes",
            " (joins the swarm)", "joins the swarm");

    private InducedDifferences() {}

    /** Returns a clause such as "its host is replaced", or empty if an attribute of the resource itself changes. */
    public static Optional<String> cause(Address address, Difference difference) {
        if (!(difference.before() instanceof Value.Text(String before))
                || !(difference.after() instanceof Value.Text(String after))) {
            return Optional.empty();
        }
        String path = difference.path();
        boolean mayBeInduced = path.equals(NEEDS) || (PATHS.contains(path) && !Kinds.isFromProvider(address.kind()));
        if (!mayBeInduced || !after.startsWith(before)) {
            return Optional.empty();
        }
        return event(after.substring(before.length())).map(event -> subject(address, before) + " " + event);
    }

    private static Optional<String> event(String suffix) {
        if (suffix.startsWith(WHICH)) {
            // The whole cause is shown in parentheses.
            return Optional.of(suffix.substring(WHICH.length()).replaceFirst(" \\((the node .*)\\)$", "; $1"));
        }
        return Optional.ofNullable(EVENTS.get(suffix));
    }

    private static String subject(Address address, String other) {
        for (String kind : List.of(Kinds.HOST, Kinds.ENGINE, Kinds.NODE)) {
            if (!Kinds.isFromProvider(address.kind())
                    && address.as(kind).toString().equals(other)) {
                return "its " + kind;
            }
        }
        return other;
    }
}
