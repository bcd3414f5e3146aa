package io.skep.cli.simulated;

import io.skep.cli.simulated.promises.Promise;
import io.skep.cli.simulation.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The operations of one simulated run, written one per line. After the last operation, all faults are cleared, the last
 * desired topology must be reached, and a destroy must then remove everything.
 */
record Scenario(List<Operation> operations) {

    private static final int PATIENCE = 4;

    /** An invariant that did not hold. */
    record Violation(String promise, String what, Operation operation) {}

    Scenario {
        operations = List.copyOf(operations);
    }

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario random(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Operation> operations = new ArrayList<>();
        Shape shape = Shape.random(random);
        int length = 1 + random.nextInt(3);
        for (int index = 0; index < length; index++) {
            operations.add(Operation.random(random, shape));
            shape = shape.changed(random);
        }
        return new Scenario(operations);
    }

    /** Runs the scenario and returns the first invariant violation, if any. */
    Optional<Violation> play(String name) throws InterruptedException {
        return play(name, () -> {});
    }

    /** Runs the scenario like {@link #play(String)}, and calls {@code onKill} after each operation that was killed. */
    Optional<Violation> play(String name, Runnable onKill) throws InterruptedException {
        try (Trial trial = new Trial(name)) {
            List<Promise> promises = Promise.all();
            Shape desired = new Shape(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
            for (Operation operation : operations) {
                Trial.Ending ending = trial.perform(operation);
                if (trial.killed()) {
                    onKill.run();
                }
                Optional<Violation> violation = checked(promises, trial, ending);
                if (violation.isPresent()) {
                    return violation;
                }
                desired = operation.verb().equals("apply") ? Shape.of(operation.what()) : desired;
            }
            trial.world().mend();
            Optional<Violation> violation = reach(promises, trial, Operation.apply(desired));
            return violation.isPresent()
                    ? violation
                    : reach(promises, trial, new Operation("destroy", "", 0, ""))
                            .or(() -> trial.machines().isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(new Violation(
                                            "NothingLeaks", "left behind " + trial.machines(), operations.getLast())));
        }
    }

    private static Optional<Violation> reach(List<Promise> promises, Trial trial, Operation operation)
            throws InterruptedException {
        Trial.Ending ending = trial.perform(operation);
        for (int tries = 1; tries < PATIENCE && !ending.complete(); tries++) {
            Optional<Violation> violation = checked(promises, trial, ending);
            if (violation.isPresent()) {
                return violation;
            }
            ending = trial.perform(operation);
        }
        return checked(promises, trial, ending.asGoal());
    }

    private static Optional<Violation> checked(List<Promise> promises, Trial trial, Trial.Ending ending)
            throws InterruptedException {
        for (Promise promise : promises) {
            Optional<String> broken = promise.broken(trial, ending);
            if (broken.isPresent()) {
                return Optional.of(new Violation(promise.name(), broken.get(), ending.operation()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the smallest scenario that violates the same invariant, found by repeatedly dropping operations, faults
     * and kills.
     */
    Scenario shrunk(String name, String promise) throws InterruptedException {
        Scenario best = this;
        for (boolean better = true; better; ) {
            better = false;
            for (Scenario smaller : best.smaller()) {
                Optional<Violation> violation = smaller.play(name);
                if (violation.filter(each -> each.promise().equals(promise)).isPresent()) {
                    best = smaller;
                    better = true;
                    break;
                }
            }
        }
        return best;
    }

    private List<Scenario> smaller() {
        List<Scenario> smaller = new ArrayList<>();
        for (int index = 0; index < operations.size(); index++) {
            if (operations.size() > 1) {
                List<Operation> fewer = new ArrayList<>(operations);
                fewer.remove(index);
                smaller.add(new Scenario(fewer));
            }
            Operation operation = operations.get(index);
            for (Operation simpler : List.of(operation.calm(), operation.unkilled())) {
                if (!simpler.equals(operation)) {
                    List<Operation> others = new ArrayList<>(operations);
                    others.set(index, simpler);
                    smaller.add(new Scenario(others));
                }
            }
        }
        return smaller;
    }

    @Override
    public String toString() {
        return operations.stream().map(each -> each + "\n").collect(Collectors.joining());
    }

    /**
     * Parses the format of {@link #toString}. Lines that start with {@code #} are comments that say why the scenario is
     * kept.
     */
    static Scenario of(String text) {
        return new Scenario(text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Operation::of)
                .toList());
    }
}
