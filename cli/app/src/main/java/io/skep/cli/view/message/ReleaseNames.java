package io.skep.cli.view.message;

import io.skep.cli.health.StackRelease;
import io.skep.cli.impact.ShippedResources;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.local.GitCommit;
import io.skep.plans.release.Release;
import io.skep.plans.text.Wording;
import io.skep.swarm.service.release.ReleaseSubject;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Names releases in {@code status}, a plan and the end of an apply: by number, commit, user and time. */
public final class ReleaseNames {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int MAX_SERVICES = 3;

    private ReleaseNames() {}

    /** A release that a plan makes. Its user and its time are not known before the apply. */
    private record Upcoming(
            ReleaseSubject subject, long number, Optional<GitCommit> commit, Optional<Release> replaced) {}

    /** Returns the lines of {@code status}. */
    public static List<String> of(List<StackRelease> releases) {
        return lines(
                releases,
                StackRelease::subject,
                each -> describe(each.release())
                        + switch (each.standing()) {
                            case LIVE -> "";
                            case HELD -> ", after a rollback";
                            case UNFINISHED -> ", is unfinished";
                            case RESTORING -> ", is not yet restored";
                        });
    }

    /** Returns the lines of a plan. */
    public static List<String> ofPlan(Plan plan) {
        return lines(
                shownIn(plan),
                Upcoming::subject,
                next -> "will be " + Release.title(next.number(), next.commit())
                        + next.replaced()
                                .map(live -> ", after " + describe(live))
                                .orElse(""));
    }

    /** Returns the lines for the releases that an apply has made live. */
    public static List<String> ofApply(Plan plan, State after) {
        return lines(
                madeLive(shownIn(plan), after), StackRelease::subject, each -> describe(each.release()) + ", is live");
    }

    public static List<JsonWriter.Fields> stateJson(State state) {
        return StackRelease.listIn(state).stream().map(ReleaseNames::json).toList();
    }

    public static List<JsonWriter.Fields> planJson(Plan plan) {
        return upcomingIn(plan).stream()
                .map(next -> withName(json(next.subject()), next.number(), next.commit())
                        .with("replaces", next.replaced().map(live -> withRelease(JsonWriter.object(), live))))
                .toList();
    }

    public static List<JsonWriter.Fields> applyJson(Plan plan, State after) {
        return madeLive(upcomingIn(plan), after).stream()
                .map(ReleaseNames::json)
                .toList();
    }

    /** Returns the keys that name a stack's release. */
    public static JsonWriter.Fields json(ReleaseSubject subject, Release release) {
        return withRelease(json(subject), release);
    }

    private static JsonWriter.Fields json(StackRelease each) {
        return json(each.subject(), each.release()).with("state", each.standing());
    }

    private static JsonWriter.Fields json(ReleaseSubject subject) {
        return JsonWriter.object().with("name", subject.name()).with("kind", subject.isStack() ? "stack" : "service");
    }

    private static JsonWriter.Fields withRelease(JsonWriter.Fields fields, Release release) {
        return withName(fields, release.number(), release.commit())
                .with("user", release.origin().map(ReleaseOrigin::user))
                .with("time", release.origin().map(ReleaseOrigin::time));
    }

    private static JsonWriter.Fields withName(JsonWriter.Fields fields, long number, Optional<GitCommit> commit) {
        return fields.with("number", number)
                .with("commit", commit.map(GitCommit::id))
                .with("dirty", commit.map(GitCommit::dirty));
    }

    private static List<Upcoming> upcomingIn(Plan plan) {
        List<Upcoming> upcoming = new ArrayList<>();
        plan.releases()
                .forEach((subject, record) -> record.attempt()
                        .filter(attempt -> attempt.origin().isEmpty())
                        .ifPresent(attempt -> upcoming.add(new Upcoming(
                                ReleaseSubject.parse(subject),
                                attempt.number(),
                                plan.metadata().commit(),
                                record.release(attempt.previous())))));
        return upcoming;
    }

    /** Leaves out a module's helper services, and a first release without a commit, whose name would say nothing. */
    private static List<Upcoming> shownIn(Plan plan) {
        List<Upcoming> named = upcomingIn(plan).stream()
                .filter(next -> next.number() > 1 || next.commit().isPresent())
                .toList();
        Set<String> helpers =
                named.isEmpty() ? Set.of() : ShippedResources.of(plan).helperNames();
        return named.stream()
                .filter(next -> next.subject().isStack()
                        || !helpers.contains(next.subject().name()))
                .toList();
    }

    private static List<StackRelease> madeLive(List<Upcoming> planned, State after) {
        return planned.stream()
                .flatMap(next ->
                        Optional.ofNullable(after.releases().get(next.subject().toString()))
                                .flatMap(record -> record.liveRelease().filter(live -> live.number() == next.number()))
                                .map(live -> new StackRelease(next.subject(), live, StackRelease.Standing.LIVE))
                                .stream())
                .toList();
    }

    private static String describe(Release release) {
        return release.title()
                + release.origin()
                        .map(origin -> " by " + origin.user() + ", " + TIME.format(origin.time()))
                        .orElse("");
    }

    /** Gives each stack a line. Services outside stacks share one if their releases have the same name. */
    private static <T> List<String> lines(
            List<T> releases, Function<T, ReleaseSubject> subject, Function<T, String> text) {
        List<String> lines = new ArrayList<>();
        Map<String, List<String>> services = new LinkedHashMap<>();
        for (T release : releases) {
            ReleaseSubject of = subject.apply(release);
            if (of.isStack()) {
                lines.add(of.name() + ": " + text.apply(release));
            } else {
                services.computeIfAbsent(text.apply(release), _ -> new ArrayList<>())
                        .add(of.name());
            }
        }
        services.forEach((name, members) -> lines.add(Wording.list(members, MAX_SERVICES, ", ") + ": " + name));
        return lines.stream().map(ControlCharacters::escapeName).toList();
    }
}
