package io.skep.cli.acceptance.random;

import io.skep.cli.acceptance.harness.BalancedClients;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.RandomLab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.VolumeMonitor;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.testing.Await;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Performs a scenario's operations on lab hosts, under load. After each apply that is not killed, it ends all faults,
 * expects the swarm to converge, and has the {@link Inspector} check what happened since it last did. While a host
 * stays silent, the {@link OutageInspector} checks each apply instead.
 */
final class RealRun implements AutoCloseable {

    private static final int MAX_ATTEMPTS = 3;
    private static final String REPLACE = "-replace=volume.data";
    private static final String WAIT_FOR_ELECTION = "Wait, because an election may be in progress";
    private static final String NO_CAPACITY = ServiceWarnings.START_FIRST_BLOCKED.id();
    private static final String STALLED = "An engine that could not record a task";
    private static final Pattern FORCE =
            Pattern.compile("(?:docker service update --force |skep restart -service=)(\\w+)");
    private static final Pattern RESTART = Pattern.compile("has lost a task of [^`]*`skep restart (\\w+)`");
    private static final Duration TIME_LIMIT = Duration.ofMinutes(20);
    private static final Pattern TAG = Pattern.compile("(?<=:tag-(db|web)=)\\d+");
    private static final Pattern STEP = Pattern.compile("\"state\":\"(started|done)\"");

    /** The real fault for each of the simulated fleet's that has another name. */
    private static final Map<String, String> FAULTS = Map.of("cut", "drop", "gone", "vanish");

    private final RandomLab lab;
    private final Path directory;
    private final Path project;
    private final Path outputs;
    private final EngineEvents events;
    private final BalancedClients clients;
    private final LabFaults faults;
    private final Inspector inspector;
    private final List<String> violations = new ArrayList<>();
    private final Set<String> volumes = new TreeSet<>();
    private final Map<String, String> environment = new HashMap<>(TopologyShape.ENVIRONMENT);
    private TopologyShape shape = TopologyShape.parse("");
    private Episode episode = new Episode(shape, SwarmSnapshot.empty());
    private Optional<OutageInspector> outage = Optional.empty();
    private boolean hasReturned;
    private boolean advisedToReplace;
    private int commands;
    private int reported;

    /** Creates a run that keeps its topology, skep's outputs and, after a violation, the journals in a new directory. */
    RealRun(RandomLab lab, Path directory) throws IOException {
        this.lab = lab;
        this.directory = directory;
        project = Files.createDirectories(directory.resolve("project"));
        outputs = Files.createDirectories(directory.resolve("outputs"));
        events = new EngineEvents(lab);
        clients = new BalancedClients(lab, events::hosts);
        faults = new LabFaults(lab, events);
        inspector = new Inspector(lab, events, clients, this::violated);
    }

    /** Returns the violations so far. Each starts with the name of its guarantee. */
    List<String> violations() {
        return List.copyOf(violations);
    }

    BalancedClients clients() {
        return clients;
    }

    Inspector inspector() {
        return inspector;
    }

    /** Performs an operation. Returns false if the swarm did not converge, which leaves nothing to go on with. */
    boolean perform(Operation operation) throws Exception {
        log("> " + operation);
        switch (operation.verb()) {
            case "apply" -> {
                shape = shapeOf(operation);
                Optional<Result> result = apply(operation);
                faults.repair();
                if (result.isPresent() && result.get().text().contains(STALLED)) {
                    forceAsAdvised(result.get());
                }
                if (result.isPresent() && outage.isPresent()) {
                    return checkOutage(outage.get(), result.get());
                }
                return result.isEmpty() || converge(result.get().exitCode() == 0);
            }
            case "edit" ->
                Files.writeString(
                        project.resolve("main.hcl"), shapeOf(operation).toHcl(lab));
            case "skep" -> {
                return runCommand(operation.words());
            }
            case "down", "isolate" -> {
                String host = operation.argument();
                episode.struck().add(host);
                outage = Optional.of(new OutageInspector(lab, events, clients, this::violated, host, shape));
                hasReturned = false;
                faults.silence(host, operation.verb().equals("down"));
            }
            case "return" -> {
                faults.bringBack(operation.argument());
                hasReturned = true;
                outage.orElseThrow().checkReconnected();
            }
            case "repair" -> faults.repair();
            // Every other partition leaves the host reachable for skep.
            case "cut" -> strike(commands % 2 == 0 ? "cut" : "split", operation.argument(), false);
            default -> strike(operation.verb(), operation.argument(), false);
        }
        return true;
    }

    private static TopologyShape shapeOf(Operation operation) {
        return TopologyShape.parse(TAG.matcher(operation.argument())
                .replaceAll(tag -> Integer.toString(1 + Integer.parseInt(tag.group()) % RandomLab.IMAGES)));
    }

    /**
     * Runs a command line. Once no host is meant to be out of service, the swarm must match the last topology that was applied,
     * whatever edits are pending.
     */
    private boolean runCommand(List<String> words) throws Exception {
        execute(words);
        return words.getFirst().equals("drain") || words.getFirst().equals("stop") || inspect(false);
    }

    private void execute(List<String> words) throws Exception {
        String name = words.getFirst();
        if (name.equals("stop") || name.equals("restart")) {
            faults.keepDiskAtShutdown(words.get(1));
        }
        Instant start = Instant.now();
        String[] arguments = Stream.concat(words.stream(), Stream.of("-json")).toArray(String[]::new);
        Result result = finished(skep().start(arguments), name);
        episode.applies().add(new Episode.Apply(start, shape, impact(result.text())));
        inspector.checkExit(result);
        if (result.exitCode() != 0 && result.exitCode() != ExitCode.REFUSED.number()) {
            violated("RefusedEarly", name + " failed without a fault");
        }
    }

    /** Checks an apply of an outage. The swarm must converge once the host has returned or is gone. */
    private boolean checkOutage(OutageInspector inspector, Result result) throws Exception {
        if (hasReturned) {
            inspector.checkTakenBack(result, finished(skep().start("volume", "list", "-no-color"), "volume list"));
        } else {
            inspector.checkApply(shape, result);
            if (shape.hosts().containsKey(inspector.host())) {
                return true;
            }
        }
        outage = Optional.empty();
        shape = shape.with("lost", "").with("replace", "");
        return converge(result.exitCode() == 0);
    }

    /** Converges if the last apply was killed, and destroys the lab. */
    void finish() throws Exception {
        if (episode.applies().isEmpty() || converge(false)) {
            Result result = finished(skep().start("destroy", "-auto-approve", "-json"), "destroy");
            inspector.checkExit(result);
            inspector.checkDestroyed(volumes);
            inspector.checkSecrets(outputs, project);
            log("destroyed after %d requests and %d acknowledged writes"
                    .formatted(clients.requests(), clients.writes().size()));
        }
    }

    private void strike(String verb, String host, boolean surprise) throws InterruptedException {
        Optional<String> victim = faults.victim(verb, host);
        log(victim.map(name -> "fault " + verb + " " + name).orElse("no host can be spared for " + verb));
        if (victim.isEmpty()) {
            return;
        }
        if (!verb.equals("drop")) {
            episode.struck().add(victim.get());
            if (surprise) {
                episode.surprised().add(victim.get());
            }
        }
        if (verb.equals("vanish")) {
            episode.vanished().add(victim.get());
        }
        faults.strike(verb, victim.get());
    }

    /** Returns the result of an apply, or nothing if it was killed. Kills and faults are timed by its steps. */
    private Optional<Result> apply(Operation operation) throws Exception {
        Files.writeString(project.resolve("main.hcl"), shape.toHcl(lab));
        Instant start = Instant.now();
        // The user gives up the writes that only a lost host has, as if it had vanished.
        operation.lostHosts().forEach(host -> episode.vanished().add(host.label()));
        RunningProcess apply = skep().start(applyArguments());
        try {
            if (!operation.faults().isEmpty()) {
                SplittableRandom random =
                        new SplittableRandom(operation.faults().hashCode());
                String verb = operation.faults().split("=", 2)[0];
                List<String> hosts = List.copyOf(shape.hosts().keySet());
                if (reaches(apply, 1 + random.nextInt(2))) {
                    for (String host : verb.equals("cut") ? hosts : List.of(hosts.get(random.nextInt(hosts.size())))) {
                        strike(FAULTS.getOrDefault(verb, verb), host, true);
                    }
                }
            }
            boolean kill = operation.kill() != 0 && reaches(apply, Math.abs(operation.kill()));
            if (kill) {
                apply.process().destroyForcibly();
            }
            Result result = finished(apply, kill ? "killed apply" : "apply");
            episode.applies().add(new Episode.Apply(start, shape, impact(result.text())));
            advisedToReplace =
                    result.text().contains(VolumeMonitor.LOST) && result.text().contains(REPLACE);
            if (kill) {
                return Optional.empty();
            }
            inspector.checkExit(result);
            return Optional.of(result);
        } finally {
            apply.process().destroyForcibly();
        }
    }

    private String[] applyArguments() {
        List<String> arguments = new ArrayList<>(List.of("apply", "-auto-approve", "-json"));
        for (String flag : List.of("target", "exclude", "replace", "lost")) {
            if (!shape.setting(flag).isEmpty()) {
                arguments.add("-" + flag + "=" + shape.setting(flag));
            }
        }
        if (advisedToReplace) {
            arguments.add(REPLACE);
        }
        return arguments.toArray(String[]::new);
    }

    /** Waits until steps have started or ended that many times. Returns false if the apply ends first. */
    private static boolean reaches(RunningProcess apply, int count) throws InterruptedException {
        Instant deadline = Instant.now().plus(TIME_LIMIT);
        while (!apply.process().waitFor(50, TimeUnit.MILLISECONDS)
                && Instant.now().isBefore(deadline)) {
            if (STEP.matcher(apply.text()).results().count() >= count) {
                return true;
            }
        }
        return false;
    }

    private static JsonNode impact(String output) {
        return output.lines()
                .filter(line -> line.contains("\"impact\":"))
                .map(line -> JsonMapper.shared().readTree(line).path("impact"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private boolean converge(boolean applied) throws Exception {
        // A fault that an apply did not notice may leave work for the next.
        boolean done = applied && (episode.struck().isEmpty() || plan().exitCode() == 0);
        boolean planned = done && !episode.struck().isEmpty();
        for (int attempt = 0; attempt < MAX_ATTEMPTS && !done; attempt++) {
            Result result = apply(Operation.apply(shape)).orElseThrow();
            Matcher restart = RESTART.matcher(result.text());
            if (result.exitCode() != 0 && restart.find()) {
                log("restarting " + restart.group(1) + ", as advised");
                execute(List.of("restart", restart.group(1), "-auto-approve"));
            } else if (result.exitCode() != 0 && result.text().contains(NO_CAPACITY)) {
                result = applyOnceWithStopFirst();
            } else if (result.exitCode() != 0 && result.text().contains(WAIT_FOR_ELECTION)) {
                awaitLeader();
            } else if (result.exitCode() != 0) {
                forceAsAdvised(result);
            }
            done = result.exitCode() == 0;
        }
        if (!done) {
            violated("GoalReached", MAX_ATTEMPTS + " applies failed without a fault");
        }
        return inspect(done && !planned) && done;
    }

    /** Follows the advice to wait. A manager that returns from a partition deposes the leader, and elections can take 40 seconds. */
    private void awaitLeader() throws InterruptedException {
        Await.that("the managers have elected a leader").untilAsserted(() -> {
            for (String manager : events.managers()) {
                lab.lab().exec(manager, "docker", "node", "ls");
            }
        });
    }

    /** Replaces the tasks of a service, if a command has advised that. That advice announces a restart. */
    private void forceAsAdvised(Result result) throws InterruptedException {
        for (String service : FORCE.matcher(result.text())
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList()) {
            log("forcing an update of " + service + ", as advised");
            awaitLeader();
            episode.applies()
                    .add(new Episode.Apply(
                            Instant.now(), shape, JsonMapper.shared().readTree("""
                    {"services": [{"address": "service.%s", "effects": ["restart"]}]}""".formatted(service))));
            lab.lab().exec(events.managers().getFirst(), "docker", "service", "update", "--force", "-d", service);
        }
    }

    /** Follows the plan's advice for an update that the tasks of a failed one block. */
    private Result applyOnceWithStopFirst() throws Exception {
        TopologyShape goal = shape;
        shape = goal.with("order-web", "stop-first");
        apply(Operation.apply(shape));
        shape = goal;
        return apply(Operation.apply(shape)).orElseThrow();
    }

    /** Ends the episode with its checks. Returns whether the swarm matches the topology. */
    boolean inspect(boolean expectEmptyPlan) throws Exception {
        if (expectEmptyPlan && plan().exitCode() != 0) {
            violated("NothingMoreToDo", "the plan after a successful apply is not empty");
        }
        SwarmSnapshot after = awaitTopology();
        if (!inspector.differences(after, shape).isEmpty() && !episode.struck().isEmpty()) {
            // A fault can strand a task of a service that the apply did not change, so that only status tells of it.
            Result status = finished(skep().start("status", "-json"), "status");
            if (status.text().contains(STALLED)) {
                forceAsAdvised(status);
                after = awaitTopology();
            }
        }
        List<String> differences = inspector.differences(after, shape);
        if (!differences.isEmpty()) {
            violated("Converged", differences.toString());
        }
        Set<String> evicted = inspector.check(episode, after);
        if (!evicted.isEmpty()) {
            log("the swarm took " + evicted + " for dead without a fault");
        }
        inspector.checkSecrets(outputs, project);
        if (!after.machines().equals(episode.before().machines())) {
            volumes.addAll(lab.lab().volumes());
        }
        if (violations.size() > reported) {
            keepJournals();
        }
        if (differences.isEmpty()) {
            actAsOperator(after);
        }
        episode = new Episode(shape, after);
        return differences.isEmpty();
    }

    /** Returns the swarm once it matches the topology, or as it is after a minute. */
    private SwarmSnapshot awaitTopology() throws Exception {
        return RetryPolicy.ofTimeout(Duration.ofMinutes(1), Duration.ofSeconds(2))
                .last(
                        () -> SwarmSnapshot.take(lab, events.managers()),
                        taken -> inspector.differences(taken, shape).isEmpty());
    }

    /** Creates an object of the operator's own, and keeps a copy of the unlock key where the manual demands one. */
    private void actAsOperator(SwarmSnapshot snapshot) throws InterruptedException {
        String manager = events.managers().getFirst();
        if (snapshot.foreign().isEmpty()) {
            lab.lab().exec(manager, "sh", "-c", "echo mine | docker config create " + SwarmSnapshot.FOREIGN + " -");
        }
        environment.remove("SKEP_UNLOCK_KEY");
        if (shape.setting("autolock").equals("true") && events.managers().size() == 1) {
            environment.put(
                    "SKEP_UNLOCK_KEY",
                    lab.lab()
                            .exec(manager, "docker", "swarm", "unlock-key", "-q")
                            .getFirst());
        }
    }

    private Result plan() throws IOException, InterruptedException {
        return finished(skep().start("plan", "-detailed-exitcode", "-no-color"), "plan");
    }

    private Skep skep() {
        return new Skep(project, Map.copyOf(environment));
    }

    private Result finished(RunningProcess process, String what) throws IOException, InterruptedException {
        Result result = process.await(TIME_LIMIT);
        String file = "%03d-%s.txt".formatted(++commands, what.replace(' ', '-'));
        Files.writeString(outputs.resolve(file), result.text());
        log(what + " exited with " + result.exitCode() + ": " + file);
        return result;
    }

    private void violated(String guarantee, String detail) {
        String violation = guarantee + ": " + detail;
        if (violations.stream().noneMatch(known -> known.startsWith(violation + " (after"))) {
            violations.add(violation + " (after command " + commands + ")");
            log("VIOLATED " + violation);
        }
    }

    /** Saves the journal of each host and the engines' events. */
    void keepJournals() throws IOException, InterruptedException {
        reported = violations.size();
        Path kept = Files.createDirectories(directory.resolve("journals-%03d".formatted(commands)));
        for (String host : events.hosts()) {
            Files.writeString(
                    kept.resolve(host + ".log"),
                    lab.attempt(host, "journalctl --no-pager -o short-iso-precise")
                            .text());
        }
        Files.write(
                kept.resolve("events.log"),
                events.since(Instant.EPOCH).stream().map(Object::toString).toList());
    }

    private void log(String line) {
        System.out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + lab.name() + " " + line);
    }

    @Override
    public void close() {
        clients.close();
        events.close();
    }
}
