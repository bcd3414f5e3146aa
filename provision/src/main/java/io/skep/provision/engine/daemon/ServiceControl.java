package io.skep.provision.engine.daemon;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.Command;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.facts.HostFacts;
import java.time.Duration;

/**
 * The commands that control the engine's service under one init system.
 *
 * @param restart starts or restarts the engine and waits until it responds
 * @param reopen like {@code restart}, but also reopens the sockets
 * @param reload reloads {@code daemon.json} and waits for the reload event
 * @param journal prints the last lines of the engine's log
 */
public record ServiceControl(
        @RequiresEffect({Effect.RestartsEngine.class, Effect.StartsEngine.class})
        Command restart,

        @RequiresEffect({Effect.RestartsEngine.class, Effect.StartsEngine.class})
        Command reopen,

        Command reload,

        @RequiresEffect({Effect.StopsEngine.class, Effect.RestartsEngine.class, Effect.StartsEngine.class})
        Command stop,

        Command journal) {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * Reloads the engine with SIGHUP and waits for its reload event. Not every {@code date} prints
     * fractions of a second, so the script first sleeps for a second. Otherwise it could mistake an
     * earlier event for the new one.
     */
    private static final Command RELOAD = Command.mutating("sh", "-c", TimeLimits.scaleScript("""
            sleep 1
            since=$(date +%s)
            kill -HUP "$(cat /var/run/docker.pid)" || exit 1
            for try in $(seq 1 50); do
              [ -z "$(docker events --since "$since" --until "$(date +%s)" --filter type=daemon --filter event=reload)" ] || exit 0
              sleep 0.2
            done
            exit 1
            """));

    private static final Command LOG = Command.readOnly("tail", "-n", "60", "/var/log/docker.log");

    @WithoutEffect("only collects the commands, whose accessors are marked")
    private static final ServiceControl SYSTEMD = new ServiceControl(
            EngineService.RESTART,
            EngineService.REOPEN,
            EngineService.RELOAD,
            EngineService.STOP,
            EngineService.JOURNAL);

    private static final ServiceControl OPENRC = forInitScript("rc-service", "rc-update add docker default");
    private static final ServiceControl SYSVINIT = forInitScript("service", "update-rc.d docker defaults");

    /** Returns the commands for the host's init system. Defaults to systemd. */
    static ServiceControl of(HostFacts facts) {
        return switch (facts.init()) {
            case "openrc" -> OPENRC;
            case "sysvinit" -> SYSVINIT;
            default -> SYSTEMD;
        };
    }

    /**
     * Returns the commands for an init script. A restart is a stop and a start, because a script's "restart" may fail
     * if nothing is running, as Debian's does. Script output is meant for a terminal and is discarded. The restart
     * fails if the old process survives, because it would respond with its old settings.
     */
    @WithoutEffect("only collects the commands, whose accessors are marked")
    private static ServiceControl forInitScript(String program, String enableAtBoot) {
        String script = TimeLimits.scaleScript("""
                %2$s > /dev/null 2>&1
                old=$(cat /var/run/docker.pid 2> /dev/null)
                %1$s stop < /dev/null > /dev/null 2>&1
                [ "$(cat "/proc/$old/comm" 2> /dev/null)" != dockerd ] || exit 1
                %1$s start < /dev/null > /dev/null 2>&1 || exit 1
                for try in $(seq 1 60); do
                  sleep 0.5
                  docker version --format '{{.Server.Version}}' > /dev/null 2>&1 && exit 0
                  pidof dockerd > /dev/null || exit 1
                done
                exit 1
                """).formatted(program + " docker", enableAtBoot);
        Command restart = Command.mutating("sh", "-c", script).withTimeout(TIMEOUT);
        return new ServiceControl(restart, restart, RELOAD, Command.mutating(program, "docker", "stop"), LOG);
    }
}
