package io.skep.swarm.volume.bind;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.swarm.service.spec.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which of the services' bind sources the hosts have. It costs one command on each node, and none without bind mounts.
 *
 * @param missing the sources that each host does not have; no entry for a host that could not be read
 */
public record BindSurvey(Map<Address, Set<String>> missing) {
    public static final Survey<?> SURVEY =
            Survey.ofRefresh(BindSurvey.class, (context, scope) -> Optional.of(read(context, scope)));

    /** Reads one escaped path a line, and prints 1 or 0 for each. The dot keeps a path's final newlines. */
    private static final String SCRIPT = "while IFS= read -r line; do path=$(printf '%b.' \"$line\");"
            + " if [ -e \"${path%.}\" ]; then echo 1; else echo 0; fi; done";

    /** A path on a file server that is down blocks. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    static final Command PROBE = Command.readOnly("sh", "-c", SCRIPT).withTimeout(TIMEOUT);

    /** The same under a name, by which a simulated host knows that it stands for a machine whose image nobody has seen. */
    private static final Command NEW_MACHINE_PROBE =
            Command.readOnly("sh", "-c", SCRIPT, "new-machine").withTimeout(TIMEOUT);

    private static BindSurvey read(ReadContext context, SurveyScope scope) throws InterruptedException {
        List<String> sources = scope.desired().apply(Kinds.SERVICE).values().stream()
                .flatMap(service -> BindPath.sourcesOf(ServiceSpec.of(service)).stream())
                .map(BindPath::text)
                .distinct()
                .toList();
        Map<Address, Set<String>> missing = new HashMap<>();
        if (!sources.isEmpty()) {
            List<Address> hosts = scope.desired().apply(Kinds.NODE).keySet().stream()
                    .map(Address::host)
                    .filter(host -> context.reachability(host).isReadable())
                    .toList();
            List<Optional<Set<String>>> answers =
                    FanOut.map(hosts, scope.parallelism(), host -> ask(context, host, PROBE, sources));
            for (int index = 0; index < hosts.size(); index++) {
                Address host = hosts.get(index);
                answers.get(index).ifPresent(paths -> missing.put(host, paths));
            }
        }
        return new BindSurvey(missing);
    }

    /** Returns the sources that a machine lacks which the apply has created. Warns if it cannot be read. */
    static Set<String> missingOnNewMachine(ReadContext context, Address host, List<String> sources)
            throws InterruptedException {
        return ask(context, host, NEW_MACHINE_PROBE, sources).orElse(Set.of());
    }

    private static Optional<Set<String>> ask(ReadContext context, Address host, Command probe, List<String> sources)
            throws InterruptedException {
        try {
            return Optional.of(missingIn(context.connectReadOnly(host).query(withSources(probe, sources)), sources));
        } catch (RemoteException | UserError e) {
            context.warnNow(
                    CHECK_SKIPPED, "the bind sources on " + host.label() + " were not checked: " + e.getMessage());
            return Optional.empty();
        }
    }

    static Command withSources(Command probe, List<String> sources) {
        return probe.withInput(sources.stream()
                .map(source -> source.replace("\\", "\\\\").replace("\n", "\\n") + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
    }

    static Set<String> missingIn(CommandResult result, List<String> sources) throws RemoteException {
        List<String> answers =
                result.stdout().lines().filter(line -> line.matches("[01]")).toList();
        if (!result.isSuccess() || answers.size() != sources.size()) {
            throw new RemoteException(
                    ("the command exited with " + result.exitCode() + " after " + Wording.count(answers.size(), "path")
                                    + ". " + result.stderr())
                            .strip(),
                    false);
        }
        return IntStream.range(0, sources.size())
                .filter(index -> answers.get(index).equals("0"))
                .mapToObj(sources::get)
                .collect(Collectors.toSet());
    }

    /** Answers the survey's command as a simulated host would. Returns empty for any other. */
    public static Optional<CommandResult> simulate(
            Command command, Predicate<String> hasPath, Function<String, Optional<byte[]>> readFile) {
        boolean isNew = command.line().equals(NEW_MACHINE_PROBE.line());
        if (!isNew && !command.line().equals(PROBE.line())) {
            return Optional.empty();
        }
        Optional<String> dataRoot = readFile.apply("/etc/docker/daemon.json")
                .flatMap(json -> Pattern.compile("\"data-root\"\\s*:\\s*\"([^\"]+)\"")
                        .matcher(new String(json, StandardCharsets.UTF_8))
                        .results()
                        .findFirst())
                .map(match -> match.group(1));
        String answers = Stream.of(new String(command.input().orElseThrow(), StandardCharsets.UTF_8).split("\n"))
                .map(String::translateEscapes)
                .map(path -> hasPath.test(path)
                                || new BindPath(path).isStandard(dataRoot)
                                || (isNew && mayBeInImage(path, hasPath, dataRoot))
                        ? "1\n"
                        : "0\n")
                .collect(Collectors.joining());
        return Optional.of(new CommandResult(0, answers, ""));
    }

    /** A simulated host knows all that is in a directory only if the topology has created it. A rehearsal must not fail for the rest. */
    private static boolean mayBeInImage(String path, Predicate<String> hasPath, Optional<String> dataRoot) {
        BindPath parent = new BindPath(path + "/..");
        return !hasPath.test(parent.text()) || parent.isStandard(dataRoot);
    }
}
