package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.provision.facts.HostFacts;
import java.time.Duration;

/**
 * How the engine's service is told what to do, which depends on what starts services on its host.
 *
 * @param restart starts or restarts it and waits until it answers
 * @param reopen the same with its sockets opened anew
 * @param reload has it read its file again and waits until it tells of it
 * @param journal what it said last
 */
public record ServiceControl(Command restart, Command reopen, Command reload, Command stop, Command journal) {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Times are whole seconds, since not every date knows smaller ones: what was told in the second before must not count. */
    private static final Command RELOAD = Command.changing("sh", "-c", """
            sleep 1
            since=$(date +%s)
            kill -HUP "$(cat /var/run/docker.pid)" || exit 1
            for try in $(seq 1 50); do
              [ -z "$(docker events --since "$since" --until "$(date +%s)" --filter type=daemon --filter event=reload)" ] || exit 0
              sleep 0.2
            done
            exit 1
            """);

    private static final Command LOG = Command.reading("tail", "-n", "60", "/var/log/docker.log");

    private static final ServiceControl SYSTEMD = new ServiceControl(
            EngineService.RESTART,
            EngineService.REOPEN,
            EngineService.RELOAD,
            EngineService.STOP,
            EngineService.JOURNAL);
    private static final ServiceControl OPENRC = scripts("rc-service", "rc-update add docker default");
    private static final ServiceControl SYSVINIT = scripts("service", "update-rc.d docker defaults");

    /** The one for a host; systemd's where nothing else is known to start its services. */
    static ServiceControl of(HostFacts facts) {
        return switch (facts.init()) {
            case "openrc" -> OPENRC;
            case "sysvinit" -> SYSVINIT;
            default -> SYSTEMD;
        };
    }

    /**
     * A script's "restart" may fail where nothing runs, as Debian's does. What scripts print is for people at a terminal. An engine that does not stop
     * would answer with its old settings.
     */
    private static ServiceControl scripts(String program, String enabling) {
        String script = """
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
                """.formatted(program + " docker", enabling);
        Command restart = Command.changing("sh", "-c", script).within(PATIENCE);
        return new ServiceControl(restart, restart, RELOAD, Command.changing(program, "docker", "stop"), LOG);
    }
}
