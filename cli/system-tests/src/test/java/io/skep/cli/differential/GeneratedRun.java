package io.skep.cli.differential;

import io.skep.cli.differential.Comparison.Stage;
import io.skep.cli.differential.GeneratedConfiguration.ExtraProvider;
import io.skep.cli.differential.Tool.Result;
import io.skep.cli.differential.Tool.Saved;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the configuration of one seed through its edits with both tools, and stops at the first difference that is not meant. */
final class GeneratedRun {

    private static final int STEPS = 4;

    /** Why a tool refuses a plan, in the words of either. */
    private static final Map<String, Pattern> REASONS = Map.of(
            "a condition", Pattern.compile("(?m)Rule\\sbroken\\.$"),
            "prevent_destroy", Pattern.compile("prevent_destroy"),
            "unknown instances",
                    Pattern.compile("(?s)(count|for_each).*(until apply|after apply|during apply|plan time)"));

    private final Grammar grammar;
    private final long seed;
    private final Path directory;
    private final Consumer<String> tally;
    private final RandomGenerator random;
    private final Tool openTofu;
    private final Tool skep;
    private final List<String> history = new ArrayList<>();
    private SortedMap<String, Value> state = new TreeMap<>();

    private GeneratedConfiguration configuration;
    private List<String> currentOptions = List.of();
    private boolean destroys;

    private enum Outcome {
        APPLIED,
        REFUSED,
        FAILED,
        /** The states differ in a way that is meant, so later plans cannot be compared. */
        PARTED
    }

    /** The tally is told of each step, action, refusal and meant difference. */
    GeneratedRun(Grammar grammar, long seed, Path directory, Consumer<String> tally) throws IOException {
        this.grammar = grammar;
        this.seed = seed;
        this.directory = directory;
        this.tally = tally;
        random = new SplittableRandom(seed).split();
        configuration = new GeneratedConfiguration(grammar, new Revisions(seed));
        openTofu = new OpenTofu(Files.createDirectories(directory.resolve("opentofu")), Map.of());
        skep = new InProcessSkep(
                Files.createDirectories(directory.resolve("skep")),
                Map.of(),
                configuration.provider == ExtraProvider.TLS);
    }

    void run() throws IOException, InterruptedException {
        Revisions working = new Revisions(seed);
        Revisions current = working;
        Outcome outcome = step(current, List.of(), List.of());
        for (int step = 1; step < STEPS && outcome != Outcome.PARTED; step++) {
            List<String> edits = new ArrayList<>();
            working = outcome == Outcome.APPLIED
                    ? current
                    : outcome == Outcome.FAILED ? withMovesOf(current, working) : working;
            if (outcome == Outcome.REFUSED || (outcome == Outcome.FAILED && random.nextInt(3) > 0)) {
                edits.add("undo");
                current = working;
            }
            int count = outcome == Outcome.FAILED ? random.nextInt(2) : 2 + random.nextInt(4);
            for (int edit = 0; edit < count; edit++) {
                edits.add(new GeneratedConfiguration(grammar, current).pickSlot(random));
                current = current.edit(edits.getLast());
            }
            outcome = step(current, edits, options(step == STEPS - 1, edits));
        }
        if (history.size() < STEPS) {
            tally.accept("seeds that end early");
        }
    }

    /** A failed apply has already moved its objects, so undoing its edits keeps the new names. */
    private static Revisions withMovesOf(Revisions failed, Revisions working) {
        Map<String, Integer> slots = new TreeMap<>(working.bySlot());
        failed.bySlot().keySet().stream()
                .filter(GeneratedRun::isMove)
                .forEach(slot -> slots.put(slot, failed.of(slot)));
        return new Revisions(working.seed(), slots);
    }

    private static boolean isMove(String slot) {
        return slot.endsWith(" name") || slot.endsWith(" keys");
    }

    private List<String> options(boolean last, List<String> edits) {
        List<String> addresses = state.keySet().stream()
                .filter(address ->
                        !address.matches("output\\..*|(.*\\.)?data\\.local_file.*") && !address.endsWith(Tool.DEPOSED))
                .toList();
        List<String> options = new ArrayList<>();
        if (last && random.nextInt(3) == 0 && !addresses.isEmpty()) {
            options.add("-destroy");
        }
        // The addresses are those from before the moves.
        if (addresses.isEmpty() || edits.stream().anyMatch(GeneratedRun::isMove)) {
            return options;
        }
        String address = Grammar.pick(addresses, random);
        int choice = random.nextInt(10);
        if (choice < 2 && options.isEmpty()) {
            options.add("-replace=" + address);
        } else if (choice == 2) {
            options.add("-target=" + address);
        } else if (choice == 3) {
            options.add("-target=" + address.replaceFirst("^(module\\.\\w+).*|\\[[^]]*]$", "$1"));
        }
        return options;
    }

    private Outcome step(Revisions revisions, List<String> edits, List<String> options)
            throws IOException, InterruptedException {
        history.add("step %d: edit %s, plan %s".formatted(history.size() + 1, edits, options));
        tally.accept("steps");
        options.forEach(option -> tally.accept("option " + option.split("=", 2)[0]));
        configuration = new GeneratedConfiguration(grammar, revisions);
        currentOptions = options;
        write();
        List<String> plan = command(options, "plan", "-no-color", "-out=" + Tool.PLAN_FILE);
        Result expected = openTofu.run(plan);
        Result actual = skep.run(plan);
        if (expected.exit() != 0 || actual.exit() != 0) {
            reasons(expected).forEach(reason -> tally.accept("refused for " + reason));
            if (expected.exit() != actual.exit() || Collections.disjoint(reasons(expected), reasons(actual))) {
                judge(Stage.EXIT, List.of(ofResults("plan", expected, actual)));
            }
            return Outcome.REFUSED;
        }
        Saved saved = openTofu.savedPlan();
        destroys = saved.changes().values().stream()
                .anyMatch(planned -> planned.actions().equals("delete"));
        saved.changes().values().forEach(planned -> tally.accept("action " + planned.actions()));
        saved.moves().forEach((_, _) -> tally.accept("action move"));
        List<Mismatch> mismatches = Mismatch.ofPlans(saved, skep.savedPlan());
        judge(Stage.PLAN, mismatches);
        if (mismatches.stream().noneMatch(Mismatch::isAction)) {
            return apply(options, true);
        }
        // Other actions must still lead to the same state, but what they leave in files may differ.
        if (options.stream().noneMatch(option -> option.startsWith("-target="))) {
            apply(options, false);
        }

        return Outcome.PARTED;
    }

    private Outcome apply(List<String> options, boolean sameActions) throws IOException, InterruptedException {
        List<String> saved = List.of("apply", "-no-color", Tool.PLAN_FILE);
        Result expected = openTofu.run(saved);
        Result actual =
                skep.run(random.nextInt(4) > 0 ? saved : command(options, "apply", "-no-color", "-auto-approve"));
        boolean failed = expected.exit() != 0;
        if (failed != (actual.exit() != 0)) {
            judge(Stage.EXIT, List.of(ofResults("apply", expected, actual)));
            return Outcome.PARTED;
        }
        history.add(history.removeLast() + (failed ? ", failed apply" : ", apply"));
        reasons(expected).forEach(reason -> tally.accept("failed for " + reason));
        state = openTofu.state();
        if (failed && !sameActions) {
            return Outcome.PARTED;
        }
        List<Mismatch> mismatches = Mismatch.ofStates(state, skep.state());
        judge(failed ? Stage.FAILED_STATE : Stage.STATE, mismatches);
        if (!failed && options.stream().allMatch(option -> option.startsWith("-replace"))) {
            checkNextPlan();
        }
        return !mismatches.stream().allMatch(Mismatch::isOutput)
                ? Outcome.PARTED
                : failed ? Outcome.FAILED : Outcome.APPLIED;
    }

    /** Some configurations settle in neither tool, such as a file that its deposed predecessor deletes. */
    private void checkNextPlan() throws IOException, InterruptedException {
        List<String> plan = List.of("plan", "-no-color", "-detailed-exitcode");
        Result actual = skep.run(plan);
        if (actual.exit() != 0) {
            Result expected = openTofu.run(plan);
            tally.accept("next plans with changes");
            if (expected.exit() != actual.exit()) {
                judge(Stage.EXIT, List.of(ofResults("next plan", expected, actual)));
            }
        }
    }

    private void write() throws IOException {
        for (Map.Entry<String, String> file : configuration.files().entrySet()) {
            for (String tool : List.of("opentofu", "skep")) {
                Path path = directory.resolve(tool).resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
            }
        }
        openTofu.write(configuration.root());
        skep.write(configuration.root());
    }

    private static List<String> command(List<String> options, String... words) {
        return Stream.concat(Stream.of(words), options.stream()).toList();
    }

    private static List<String> reasons(Result result) {
        List<String> reasons = REASONS.keySet().stream()
                .filter(reason -> result.exit() != 0
                        && REASONS.get(reason).matcher(result.output()).find())
                .toList();
        return reasons.isEmpty() && result.exit() != 0 ? List.of("another error") : reasons;
    }

    private static Mismatch ofResults(String command, Result openTofu, Result skep) {
        return new Mismatch(command, describe(openTofu), describe(skep));
    }

    private static Value describe(Result result) {
        int error = result.output().indexOf("Error");
        return result.exit() == 0
                ? Values.text("succeeds")
                : Values.text(
                        "exits with " + result.exit() + "\n" + result.output().substring(Math.max(error, 0)));
    }

    private void judge(Stage stage, List<Mismatch> all) {
        Comparison comparison = new Comparison(stage, all, configuration, currentOptions, destroys);
        all.stream()
                .flatMap(mismatch -> MeantDifference.explaining(mismatch, comparison).stream())
                .distinct()
                .forEach(meant -> tally.accept("meant: " + meant));
        List<Mismatch> mismatches = all.stream()
                .filter(mismatch ->
                        MeantDifference.explaining(mismatch, comparison).isEmpty())
                .toList();
        if (!mismatches.isEmpty()) {
            throw new AssertionError(
                    "Seed %d differs. Replay it with -Dskep.seed=%d -Dskep.runs=1. Its files are in %s.%n%s%n%s"
                            .formatted(
                                    seed,
                                    seed,
                                    directory,
                                    String.join("\n", history),
                                    mismatches.stream().map(Mismatch::toString).collect(Collectors.joining("\n"))));
        }
    }
}
