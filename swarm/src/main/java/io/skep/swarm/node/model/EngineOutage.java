package io.skep.swarm.node.model;

import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What of a plan takes the engine from under a node for a while, and its tasks with it: another version, settings that an engine reads only when it
 * starts, a host that starts again. Other rooms change engines and hosts: what they call their settings is all that is known of them here. Pure.
 */
public final class EngineOutage {

    public static final String ENGINE = "engine";
    public static final String HOST = "host";

    /** Differences of an engine that are ones of its programs, which are exchanged. */
    private static final Set<String> PROGRAMS = Set.of("version", "source", "archive.sha256", "bundle.sha256");

    /** What is changed while an engine runs; anything else is taken to restart it. */
    private static final List<String> WHILE_IT_RUNS = List.of(
            "labels",
            "registry_mirrors",
            "insecure_registries",
            "options[\"debug\"]",
            "options[\"live-restore\"]",
            "preload",
            "on_destroy",
            "users");

    /** What a look tells of a host that runs: the settings for which its driver starts it again. */
    private static final String RESTARTED_BY = "restarted_by";

    private static final String RESTARTS = "which restarts: drained before, checked after";

    private EngineOutage() {}

    /** Whether a plan takes the engine of a node away. */
    public static boolean comes(PlanContext planned, Address node) {
        return of(planned.change(node.as(ENGINE))).isPresent()
                || of(planned.change(node.as(HOST))).isPresent();
    }

    /** Whether a change is an update of an engine that runs. */
    public static boolean runs(Change need) {
        return need.address().kind().equals(ENGINE)
                && need instanceof Change.Update engine
                && !Values.boolOf(engine.before(), "running").equals(Optional.of(false));
    }

    /** What a change of something that a node needs means for it, as the end of a sentence; empty where its engine goes on. */
    public static Optional<String> of(Change need) {
        if (!(need instanceof Change.Update update)) {
            return Optional.empty();
        }
        return switch (need.address().kind()) {
            case ENGINE -> ofEngine(update);
            case HOST -> restartsHost(update) ? Optional.of(RESTARTS) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<String> ofEngine(Change.Update engine) {
        List<String> paths = engine.differences().stream().map(Difference::path).toList();
        if (paths.stream().anyMatch(PROGRAMS::contains)) {
            return Optional.of("of another version: drained before, checked after");
        }
        boolean restarts = paths.stream()
                .anyMatch(path -> WHILE_IT_RUNS.stream().noneMatch(setting -> IgnoreChanges.under(path, setting)));
        return runs(engine) && restarts ? Optional.of(RESTARTS) : Optional.empty();
    }

    private static boolean restartsHost(Change.Update host) {
        boolean runs = !Values.boolOf(host.before(), "ready").equals(Optional.of(false));
        List<String> settings = Values.textsOf(host.before(), RESTARTED_BY);
        return runs
                && host.differences().stream()
                        .anyMatch(each -> settings.stream()
                                .anyMatch(setting -> each.path().endsWith("[\"" + setting + "\"]")));
    }
}
