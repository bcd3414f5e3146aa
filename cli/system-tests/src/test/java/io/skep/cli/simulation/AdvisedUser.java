package io.skep.cli.simulation;

import io.skep.cli.scenarios.invariants.AdviceWorks;
import io.skep.cli.scenarios.invariants.AdviceWorks.Violated;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.terminal.ExitCode;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Autolock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A user who knows nothing but the {@code next_steps} of {@code -json}, and does what they say. An instruction that this
 * class cannot carry out is a violation. The user brings absent hosts back only when skep offers no other way, so
 * managers return after a recovery.
 */
final class AdvisedUser {
    private static final int MAX_COMMANDS = 18;
    private static final Pattern RESTORE_HOST = Pattern.compile("swarm restore FILE -host=(\\w+)");

    private final SimulatedSkep skep;
    private final SimulatedWorld world;
    private final AdviceWorks invariant;
    private final Runnable disableAutolock;
    private final Map<String, String> environment = new TreeMap<>();
    private final StringBuilder transcript = new StringBuilder();
    private final Deque<JsonNode> steps = new ArrayDeque<>();
    private List<String> failedCommand = List.of();
    private String savedKey = "";
    private int backups;
    private int commandCount;

    AdvisedUser(SimulatedSkep skep, SimulatedWorld world, AdviceWorks invariant, Runnable disableAutolock) {
        this.disableAutolock = disableAutolock;
        this.skep = skep;
        this.world = world;
        this.invariant = invariant;
    }

    /** Runs a command, and follows the advice until it succeeds. */
    void achieve(List<String> goal) throws Violated {
        steps.clear();
        for (int end = commandCount + MAX_COMMANDS; commandCount < end; ) {
            Optional<List<String>> command = steps.isEmpty() ? Optional.of(goal) : perform(steps.removeFirst());
            invariant.checkNothingErased();
            if (command.isPresent() && run(command.get()) && command.get().equals(goal)) {
                return;
            }
        }
        throw new Violated("the advice did not lead to a successful " + goal);
    }

    /** Checks that a plan is empty, after one more apply if the last one asked for it. */
    void checkNothingLeftToDo() throws Violated {
        if (transcript.indexOf("Resource not refreshed", transcript.lastIndexOf("$ skep")) >= 0) {
            achieve(List.of("apply"));
        }
        if (!run(List.of("plan", "-detailed-exitcode"))) {
            throw new Violated("the plan after a successful apply is not empty:\n"
                    + skep.with(environment).run("plan").out());
        }
    }

    void backUp(String host) throws Violated {
        achieve(List.of("swarm", "backup", "-out=" + ++backups + ".backup", "-host=" + host, "-without-majority"));
    }

    boolean hasBackup() {
        return backups > 0;
    }

    List<String> restoreCommand(String host) {
        invariant.expectSecret();
        return List.of("swarm", "restore", backups + ".backup", "-host=" + host, "-disaster");
    }

    int commandCount() {
        return commandCount;
    }

    String transcript() {
        return transcript.toString();
    }

    /** Does a step, or returns the command that it asks for. */
    private Optional<List<String>> perform(JsonNode step) throws Violated {
        switch (step.path("type").asString()) {
            case "run_skep" -> {
                return Optional.of(step.path("arguments")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList());
            }
            case "run_on_host" ->
                runOnHost(step.path("host").asString(), step.path("command").asString());
            default -> {
                return follow(step.path("instruction").asString());
            }
        }
        return Optional.empty();
    }

    private Optional<List<String>> follow(String instruction) throws Violated {
        Matcher restore = RESTORE_HOST.matcher(instruction);
        if (instruction.endsWith("un the command again.")) {
            return Optional.of(failedCommand);
        } else if (instruction.contains("unless skep has the current one")) {
            environment.remove(Autolock.KEY_VARIABLE);
        } else if (instruction.toLowerCase(Locale.ROOT).contains("set skep_unlock_key to")) {
            environment.put(Autolock.KEY_VARIABLE, savedKey);
        } else if (instruction.startsWith("Set autolock = false")) {
            disableAutolock.run();
        } else if (restore.find()) {
            if (hasBackup()) {
                steps.clear();
                return Optional.of(restoreCommand(restore.group(1)));
            }
        } else if (Stream.of("Fix the connection", "Bring ", "Make sure that the other managers", "Wait")
                .anyMatch(instruction::startsWith)) {
            if (steps.stream()
                            .noneMatch(
                                    later -> later.path("arguments").toString().contains("recover"))
                    && world.names().stream()
                            .anyMatch(host -> world.engine(host).silenced())) {
                world.repair();
                steps.clear();
            }
        } else if (Stream.of("Continue only", "Otherwise, continue", "must stay a worker")
                .noneMatch(instruction::contains)) {
            throw new Violated("the user cannot follow: " + instruction);
        }
        return Optional.empty();
    }

    private void runOnHost(String host, String command) throws Violated {
        if (command.contains("mv /var/lib/docker/swarm /var/lib/docker/swarm-before-")) {
            world.engine(host).directory().setAside();
        } else if (command.startsWith("docker swarm unlock-key")) {
            savedKey = Objects.requireNonNull(world.engine(host).swarm()).unlockKey();
        } else if (command.startsWith("docker swarm leave")) {
            world.engine(host).member().setMembership("inactive", "", null);
        } else {
            throw new Violated("the user cannot run: " + command);
        }
    }

    /** Runs a command and approves what it asks. If it fails, its next steps replace those that were left. */
    private boolean run(List<String> command) throws Violated {
        commandCount++;
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of("-json", "-parallelism=1"));
        if (List.of("apply", "destroy").contains(command.getFirst()) || command.contains("-disaster")) {
            arguments.add("-auto-approve");
        }
        RunResult result = skep.with(environment).run(arguments.toArray(String[]::new));
        List<JsonNode> events = result.out().lines().map(EngineJson::parse).toList();
        transcript
                .append("$ skep ")
                .append(String.join(" ", command))
                .append(": exit ")
                .append(result.exit())
                .append('\n');
        events.forEach(this::read);
        invariant.checkNothingErased();
        if (result.exit() == ExitCode.SUCCESS.number() || result.exit() == ExitCode.CHANGES.number()) {
            return result.exit() == ExitCode.SUCCESS.number();
        }
        failedCommand = command;
        steps.clear();
        events.forEach(
                event -> steps.addAll(event.path("next_steps").valueStream().toList()));
        if (steps.isEmpty()) {
            throw new Violated(command + " failed without a next step: " + result.err());
        }
        return false;
    }

    private void read(JsonNode event) {
        String type = event.path("type").asString();
        if (List.of("diagnostic", "apply_errored", "next_steps", "planned_change")
                .contains(type)) {
            transcript
                    .append("  ")
                    .append(event.path("@message").asString())
                    .append(' ')
                    .append(event.at("/diagnostic/detail").asString(""))
                    .append(event.path("next_steps"))
                    .append('\n');
        }
    }
}
