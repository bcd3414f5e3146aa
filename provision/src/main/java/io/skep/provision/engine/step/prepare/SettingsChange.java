package io.skep.provision.engine.step.prepare;

import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.spec.FirewallBackend;
import io.skep.provision.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A change to an engine's files, with the problems that can be predicted before it is applied. Has no side effects.
 *
 * @param host the host's name
 */
public record SettingsChange(String host, EngineStatus status, HostSetup setup, EngineFiles before, EngineFiles after) {

    private static final String LIVE_RESTORE = "live-restore";

    /**
     * Returns whether the running engine can apply this change with a reload instead of a restart.
     * An earlier, interrupted change may still require a restart; {@link EngineFiles#awaitRestart}
     * checks that.
     */
    public boolean isReloadable() {
        Set<String> keys = DaemonSettings.changedKeys(before.daemonJson(), after.daemonJson());
        keys.removeIf(this::isAlreadyInEffect);
        return status.isOperational()
                && before.environmentFile().equals(after.environmentFile())
                && before.tls().equals(after.tls())
                && DaemonSettings.isReloadable(keys);
    }

    /**
     * Returns whether the key's new value is already in effect. A plan shows no difference for such a key, so it must
     * not cause a restart.
     */
    private boolean isAlreadyInEffect(String key) {
        JsonNode value = after.daemonJson().path(key);
        return switch (key) {
            case "data-root" ->
                status.daemon()
                        .filter(running -> running.dataRoot().equals(value.asString("")))
                        .isPresent();
            case "storage-driver" ->
                status.daemon()
                        .filter(running -> running.storageDriver().equals(value.asString("")))
                        .isPresent();
            // Adding an empty list or object changes nothing.
            default -> !before.daemonJson().has(key) && value.isContainer() && value.isEmpty();
        };
    }

    /**
     * Returns a problem for each flag that duplicates a key of the file. dockerd then neither starts nor reloads, even
     * if both have the same value.
     */
    public List<Problem> flagConflicts() {
        return setup.flags(after).stream()
                .filter(flag -> after.daemonJson().has(flag.key()))
                .map(flag -> Problem.error(
                        "engine",
                        host,
                        "dockerd is started with the flag " + flag.name() + " (" + flag.file()
                                + "), which conflicts with \"" + flag.key() + "\" in " + EngineFiles.DAEMON_JSON,
                        "Remove the flag and restart the engine, or remove the setting, then run `skep apply`"))
                .distinct()
                .toList();
    }

    /**
     * Returns a problem if the settings are incompatible with swarm mode.
     *
     * @param version the version of the engine that will run with them, or a constraint; empty if it is not known
     */
    public Optional<Problem> swarmProblem(String version) {
        return liveRestoreProblem().or(() -> firewallBackendProblem(version));
    }

    private Optional<Problem> firewallBackendProblem(String version) {
        if (!FirewallBackend.isRefusedInSwarm(this::setting, version)) {
            return Optional.empty();
        }
        Optional<HostSetup.Flag> flag =
                flags().filter(each -> each.key().equals(FirewallBackend.KEY)).findFirst();
        return Optional.of(Problem.error(
                "engine",
                host,
                flag.map(each -> "the flag " + each.name() + " (" + each.file() + ")")
                                .orElse(EngineFiles.DAEMON_JSON)
                        + " selects the nftables firewall backend, which does not work in a swarm",
                (flag.isPresent() ? "Remove the flag and restart the engine" : FirewallBackend.REMEDY)
                        + ", then run `skep apply`"));
    }

    /** Returns the value of a key such as {@code features.cdi}, whether a flag or the file sets it. */
    private String setting(String key) {
        for (HostSetup.Flag flag : flags().toList()) {
            // The flag --feature has the value NAME=VALUE. A flag without a value means true.
            String[] assignment = (flag.key().equals("features")
                            ? "features." + flag.value()
                            : flag.key() + "=" + flag.value())
                    .split("=", 2);
            if (assignment[0].equals(key)) {
                return assignment.length == 1 || assignment[1].isEmpty() ? "true" : assignment[1];
            }
        }
        JsonNode value = after.daemonJson().at("/" + key.replace('.', '/'));
        return value.isValueNode() ? value.asString("") : "";
    }

    private Stream<HostSetup.Flag> flags() {
        return status.installed() ? setup.flags(after).stream() : Stream.empty();
    }

    private Optional<Problem> liveRestoreProblem() {
        String consequence = ", and an engine with live-restore cannot start in or join a swarm";
        if (after.daemonJson().path(LIVE_RESTORE).asBoolean(false)) {
            return Optional.of(Problem.error(
                    "engine",
                    host,
                    EngineFiles.DAEMON_JSON + " enables live-restore" + consequence,
                    "Set options = { live-restore = false } in the engine block, then run `skep apply`"));
        }
        return flags().filter(
                        flag -> flag.key().equals(LIVE_RESTORE) && !flag.value().equals("false"))
                .findFirst()
                .map(flag -> Problem.error(
                        "engine",
                        host,
                        "dockerd is started with the flag --live-restore (" + flag.file() + ")" + consequence,
                        "Remove the flag and restart the engine, then run `skep apply`"));
    }

    /**
     * Returns a problem if a masked unit prevents a start or restart. A masked socket matters only if dockerd uses
     * socket activation.
     */
    public Optional<Problem> maskedUnitProblem() {
        List<String> units = setup.maskedUnits();
        boolean blocks = units.contains("docker.service")
                || (!units.isEmpty()
                        && setup.flags(after).stream()
                                .anyMatch(flag -> flag.value().startsWith("fd://")));
        return Optional.of(String.join(" ", units))
                .filter(_ -> blocks)
                .map(names -> Problem.error(
                        "engine",
                        host,
                        "systemd cannot start Docker Engine, because these units are masked: " + names,
                        "Run `sudo systemctl unmask " + names + "` on the host, then run `skep apply`"));
    }
}
