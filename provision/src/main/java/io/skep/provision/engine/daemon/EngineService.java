package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import java.time.Duration;
import java.util.List;

/** The engine's service: commands that start, restart and reload it, and tell why it did not start. */
public final class EngineService {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** Checks daemon.json as engines since 23.0 can; succeeds without a look where the engine cannot. */
    public static final Command VALIDATE = Command.changing("sh", "-c", """
            [ -s %1$s ] || exit 0
            dockerd --help | grep -q -- '--validate' || exit 0
            dockerd --validate --config-file %1$s 2>&1
            """.formatted(EngineFiles.DAEMON));

    private static final String RESTARTED = """
            systemctl daemon-reload
            systemctl is-enabled --quiet docker.service || systemctl enable --quiet docker.service
            systemctl reset-failed docker.service docker.socket containerd.service 2> /dev/null
            timeout 180 systemctl restart docker.service || exit 1
            for try in $(seq 1 60); do
              docker version --format '{{.Server.Version}}' > /dev/null 2>&1 && exit 0
              systemctl is-active --quiet docker || exit 1
              sleep 0.5
            done
            exit 1
            """;

    /**
     * Starts or restarts the engine and waits until it answers. It starts with the system from then on, which only Debian's packages see to
     * themselves. The limit on starts, which a bad file uses up, is lifted.
     */
    public static final Command RESTART = Command.changing("sh", "-c", RESTARTED).within(PATIENCE);

    /** The same, with its sockets opened anew where they are said to be now; systemd opens no socket of a service that runs. */
    public static final Command REOPEN = Command.changing("sh", "-c", """
            systemctl daemon-reload
            timeout 180 systemctl stop docker.service docker.socket || exit 1
            if ! systemctl start docker.socket; then
              journalctl -u docker.socket -n 5 --no-pager -o cat
              exit 1
            fi
            """ + RESTARTED).within(PATIENCE);

    /** Has the engine read its file again and waits until it tells of it; fails where it does not. */
    public static final Command RELOAD = reloading("systemctl reload docker.service");

    /** Stops what must not run as it is. */
    public static final Command STOP = Command.changing("systemctl", "stop", "docker.socket", "docker.service");

    /** What the engine said last. */
    public static final Command JOURNAL = Command.reading("journalctl", "-u", "docker", "-n", "60", "--no-pager", "-o", "cat");

    private EngineService() {}

    /** As {@link #RELOAD}, with other lines that tell the engine to. */
    static Command reloading(String telling) {
        return Command.changing("sh", "-c", "since=$(date +%s.%N)\n" + telling + " || exit 1\n" + """
                for try in $(seq 1 50); do
                  [ -z "$(docker events --since "$since" --until "$(date +%s.%N)" --filter type=daemon --filter event=reload)" ] || exit 0
                  sleep 0.2
                done
                exit 1
                """);
    }

    /** The lines of the journal that tell why the engine did not start; at most three. */
    static List<String> reasons(String journal) {
        List<String> told = journal.lines()
                .map(String::strip)
                .filter(line -> line.contains("level=fatal")
                        || line.contains("failed to start daemon")
                        || line.contains("unable to configure the Docker daemon")
                        || line.contains("level=error")
                        || line.startsWith("Status: "))
                .map(line -> line.replaceFirst("^time=\\S+ level=\\S+ (msg=)?", ""))
                .distinct()
                .toList();
        List<String> lines = told.isEmpty()
                ? journal.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .toList()
                : told;
        return lines.subList(Math.max(0, lines.size() - 3), lines.size());
    }
}
