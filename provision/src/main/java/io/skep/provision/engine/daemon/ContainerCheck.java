package io.skep.provision.engine.daemon;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies that an engine works by starting a test container. The image is built from the host's own shell, so no
 * registry is needed. The container and the image are removed afterwards, and also beforehand, in case an earlier check
 * was killed.
 */
public final class ContainerCheck {

    /** The exit status if the check could not run, which says nothing about the engine. */
    private static final int INCONCLUSIVE = 3;

    /** How long the script gives each of its two steps. */
    private static final Duration STEP_LIMIT = Duration.ofSeconds(60);

    /** What the script prints last if {@code timeout} ended a step that had said nothing. */
    private static final String TIMED_OUT = "timed out with exit status 124";

    private static final String SCRIPT = TimeLimits.scaleScript("""
            name=skep-container-check
            export DOCKER_CONTENT_TRUST=0
            for program in tar ldd; do
              command -v $program > /dev/null || { echo "the host has no $program"; exit 3; }
            done
            clean() {
              timeout 30 docker rm -fv $name
              timeout 30 docker rmi -f $name
            } > /dev/null 2>&1
            trap clean EXIT
            trap 'exit 1' HUP INT TERM PIPE
            clean
            files=$(ldd /bin/sh 2> /dev/null | grep -o '/[^ ]*' | grep -v ':$' | sort -u)
            said=$(tar -chf - /bin/sh $files 2> /dev/null | timeout %1$d docker import - $name 2>&1) &&
              said=$(timeout %1$d docker run --name $name "$@" $name /bin/sh -c : 2>&1 < /dev/null) && exit 0
            echo "${said:-the container failed or timed out with exit status $?}"
            case $said in *'authorization denied by plugin'*) exit 3 ;; esac
            exit 1
            """.formatted(STEP_LIMIT.toSeconds()));

    public static final Command COMMAND = command(List.of());

    private ContainerCheck() {}

    /** Returns the check command with additional options for {@code docker run}. */
    static Command command(List<String> options) {
        Stream<String> args = Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh"), options.stream());
        return Command.mutating(args.toArray(String[]::new)).withTimeout(Duration.ofMinutes(5));
    }

    /**
     * Runs the check and returns why the container did not start. Returns empty if it started or the check was
     * inconclusive.
     */
    public static Optional<String> findFailure(EngineHost host, List<String> options)
            throws RemoteException, InterruptedException {
        CommandResult output = host.connection().run(command(options));
        String reason = output.stdout()
                .lines()
                .filter(line -> !line.isBlank() && !line.contains("docker run --help") && !line.contains("level=error"))
                .map(line -> line.replaceFirst("^(docker: )?(Error response from daemon: )?", "")
                        .replaceFirst("\\.$", ""))
                .collect(Collectors.joining("; "));
        if (output.exitCode() == INCONCLUSIVE) {
            host.context().warnNow(CHECK_SKIPPED, "cannot check that " + host.name() + " starts containers: " + reason);
            return Optional.empty();
        }
        if (output.isSuccess()) {
            return Optional.empty();
        }
        return Optional.of(
                reason.endsWith(TIMED_OUT)
                        ? "the test container did not finish " + TimeLimits.within(STEP_LIMIT)
                        : reason);
    }
}
