package io.skep.provision.engine.step;

import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.HostSetup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * A change of an engine's files, and what can be concluded about it before it is made. Pure.
 *
 * @param host the host's name
 */
public record SettingsChange(String host, EngineStatus status, HostSetup setup, EngineFiles before, EngineFiles after) {

    private static final String LIVE_RESTORE = "live-restore";

    /** Whether a reload is enough for the running engine. */
    public boolean reloads() {
        Set<String> keys = DaemonSettings.changed(before.daemon(), after.daemon());
        keys.removeIf(this::alreadyInEffect);
        return status.works()
                && !status.pending()
                && before.dropIn().equals(after.dropIn())
                && before.tls().equals(after.tls())
                && DaemonSettings.reloadable(keys);
    }

    /** A plan shows no difference for these, so they must not cause a restart. */
    private boolean alreadyInEffect(String key) {
        JsonNode value = after.daemon().path(key);
        return switch (key) {
            case "data-root" ->
                status.answers()
                        .filter(running -> running.root().equals(value.asString("")))
                        .isPresent();
            case "storage-driver" ->
                status.answers()
                        .filter(running -> running.driver().equals(value.asString("")))
                        .isPresent();
            default -> !before.daemon().has(key) && value.isContainer() && value.isEmpty();
        };
    }

    /** dockerd neither starts nor reloads when a flag and the file set the same thing, even to the same value. */
    public List<EngineProblem> flagConflicts() {
        return setup.flags(after).stream()
                .filter(flag -> after.daemon().has(flag.key()))
                .map(flag -> new EngineProblem(
                        true,
                        host,
                        "dockerd is started with the flag " + flag.name() + " (" + flag.file()
                                + "), which conflicts with \"" + flag.key() + "\" in " + EngineFiles.DAEMON,
                        "Remove the flag and restart the engine, or remove the setting, then run skep apply"))
                .distinct()
                .toList();
    }

    /** The problem that {@code live-restore} is for an engine in a swarm. */
    public Optional<EngineProblem> liveRestore() {
        String what = ", and an engine with live-restore cannot start in or join a swarm";
        if (after.daemon().path(LIVE_RESTORE).asBoolean(false)) {
            return Optional.of(new EngineProblem(
                    true,
                    host,
                    EngineFiles.DAEMON + " enables live-restore" + what,
                    "Set options = { live-restore = false } in the engine block, then run skep apply"));
        }
        return setup.flags(after).stream()
                .filter(flag -> status.installed()
                        && flag.key().equals(LIVE_RESTORE)
                        && !flag.value().equals("false"))
                .findFirst()
                .map(flag -> new EngineProblem(
                        true,
                        host,
                        "dockerd is started with the flag --live-restore (" + flag.file() + ")" + what,
                        "Remove the flag and restart the engine, then run skep apply"));
    }

    /** The problem that a masked unit is for a start or restart. A masked socket matters only if dockerd takes its sockets from systemd. */
    public Optional<EngineProblem> masked() {
        List<String> units = setup.masked();
        boolean blocks = units.contains("docker.service")
                || (!units.isEmpty()
                        && setup.flags(after).stream()
                                .anyMatch(flag -> flag.value().startsWith("fd://")));
        return Optional.of(String.join(" ", units))
                .filter(_ -> blocks)
                .map(names -> new EngineProblem(
                        true,
                        host,
                        "systemd cannot start Docker Engine, because these units are masked: " + names,
                        "Run `sudo systemctl unmask " + names + "` on the host, then run skep apply"));
    }
}
