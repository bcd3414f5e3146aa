package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.simulation.releases.ReleaseRun;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates releases of a stack, rollbacks to any kept one and edits during the hold, while images go missing and commands
 * are killed. See {@link ReleaseRun} for the operations. No edit repeats an earlier value.
 */
final class ReleaseScenarios {
    private static final int ROUNDS = 3;

    private final SplittableRandom random;
    private final List<Operation> operations = new ArrayList<>();
    private final List<String> images = new ArrayList<>(List.of("web:1", "worker:1"));
    private int lastValue = 1;

    private ReleaseScenarios(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        return new ReleaseScenarios(seed).generate();
    }

    private Scenario generate() {
        add(
                ReleaseRun.FIRST_VERB,
                "alpha=manager delta=worker echo=worker"
                        + pick("", " :order=start-first")
                        + pick("", "", " :keep_image=true")
                        + pick("", " :migrate=true")
                        + pick("", "", " :agent=true"));
        for (int count = 1 + random.nextInt(5); count > 0; count--) {
            add("release", code("") + pick("", setting()));
        }
        for (int round = 0; round < ROUNDS; round++) {
            takeImagesAway();
            switch (random.nextInt(6)) {
                case 0 -> addMaybeKilled("release", code("") + pick("", setting()));
                case 1 -> releaseCrashingCode();
                case 2 -> moveTasks();
                default -> rollBack();
            }
            if (random.nextInt(3) > 0) {
                add("repair", "");
            }
        }
        return new Scenario(operations);
    }

    private void takeImagesAway() {
        if (random.nextBoolean()) {
            add("prune", "");
        }
        switch (random.nextInt(9)) {
            case 0 -> add("outage", "");
            case 1 -> add("outage", pick("alpha", "delta", "echo"));
            case 2 -> add("delete", images.get(random.nextInt(images.size())));
            case 3 -> add(pick("logout", "expire"), "");
            case 4 -> {
                add("expire", "");
                add("login", "");
            }
            default -> {}
        }
    }

    private void releaseCrashingCode() {
        addMaybeKilled("release", code("-bad") + pick("", setting()));
        if (random.nextBoolean()) {
            rollBack();
        }
        add("release", image("web", "") + image("worker", ""));
    }

    private void moveTasks() {
        String host = pick("delta", "echo");
        switch (random.nextInt(3)) {
            case 0 -> addMaybeKilled("skep", "restart -auto-approve -service=shop_" + pick("web", "worker"));
            case 1 -> add("skep", "restart -auto-approve " + host);
            default -> {
                addMaybeKilled("skep", "drain " + host);
                add("skep", "activate " + host);
            }
        }
    }

    private void rollBack() {
        addMaybeKilled("rollback", random.nextInt(5) + pick("", " apply"));
        for (int edits = random.nextInt(3); edits > 0; edits--) {
            addMaybeKilled("release", pick("", setting(), setting() + setting()));
        }
        switch (random.nextInt(5)) {
            case 0 -> {
                add("skep", "rollback -lift shop");
                add("release", "");
            }
            case 1 -> addMaybeKilled("release", code(""));
            case 2 -> moveTasks();
            default -> {}
        }
    }

    private String code(String suffix) {
        return switch (random.nextInt(4)) {
            case 0 -> image("web", suffix);
            case 1 -> image("worker", suffix);
            case 2 -> image("web", suffix) + image("worker", "");
            default -> image("web", "") + image("worker", suffix);
        };
    }

    private String image(String service, String suffix) {
        String tag = ++lastValue + suffix;
        images.add(service + ":" + tag);
        return " :" + service + "=" + tag;
    }

    private String setting() {
        String name = pick("COLOR", "SIZE", "token", "replicas");
        return " :" + name + "=" + (name.equals("replicas") ? 1 + random.nextInt(4) : ++lastValue);
    }

    private void add(String verb, String argument) {
        operations.add(Operation.event(verb, argument.strip()));
    }

    private void addMaybeKilled(String verb, String argument) {
        operations.add(new Operation(verb, argument.strip(), random.nextInt(3) == 0 ? 1 + random.nextInt(20) : 0, ""));
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
