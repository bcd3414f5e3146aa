package io.skep.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.settings.Slots.Slot;
import io.skep.cli.settings.Topology.Planned;
import io.skep.cli.settings.Topology.Result;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One seed's operations on one host: rounds of hand edits and edits of a topology, each followed by an apply. */
final class SettingsRun {

    private enum Trouble {
        NONE,
        KILL,
        FULL_DISK
    }

    /** Few things, so that each gets a history. */
    private static final int SLOTS = 12;

    private static final int STEPS_FAILED = 6;

    private final Random random;
    private final UntidyHost host;
    private final List<Slot> slots;
    private final List<Topology> topologies;
    private final Judge judge;
    private final List<String> log = new ArrayList<>();
    private int operations;
    private int labels;

    /** Uses only the slots whose names match the filter. */
    SettingsRun(long seed, UntidyHost host, String filter) throws IOException, InterruptedException {
        // The first numbers of neighboring seeds are alike.
        this.random = new Random(new Random(seed).nextLong());
        this.host = host;
        List<Slot> all = new ArrayList<>(Slots.of(random, host));
        all.removeIf(slot -> !slot.name().matches(filter));
        Collections.shuffle(all, random);
        this.slots = all.subList(0, Math.min(SLOTS, all.size()));
        this.topologies = List.of(host.topology("first", "root"), host.topology("second", "admin"));
        this.judge = new Judge(host.snapshot(), topologies);
    }

    /** Performs at least that many operations, and then removes every block. */
    void perform(int count) throws IOException, InterruptedException {
        while (operations < count) {
            Topology topology = topologies.get(random.nextInt(4) == 0 ? 1 : 0);
            editByHand();
            edit(topology);
            converge(
                    topology,
                    switch (random.nextInt(10)) {
                        case 0 -> Trouble.KILL;
                        case 1 -> Trouble.FULL_DISK;
                        default -> Trouble.NONE;
                    });
            if (random.nextInt(host.hasOwnKernel() ? 15 : 10) == 0) {
                boolean swapped = host.hasOwnKernel() && random.nextBoolean();
                note("reboot" + (swapped ? ", and the disks swap names" : ""));
                host.reboot(swapped);
                judge.rebooted(topology, host.snapshot());
            }
        }
        for (Topology topology : random.nextBoolean() ? topologies : topologies.reversed()) {
            note(topology.name() + ": remove every block");
            topology.blocks.clear();
            converge(topology, Trouble.NONE);
        }
    }

    int operations() {
        return operations;
    }

    private void editByHand() throws IOException, InterruptedException {
        StringBuilder script = new StringBuilder();
        for (int count = random.nextInt(4) - 1; count > 0; count--) {
            List<String> edits = pick(slots).handEdits();
            if (!edits.isEmpty()) {
                String edit = pick(edits);
                note("by hand: " + edit);
                script.append(edit).append('\n');
            }
        }
        if (!script.isEmpty()) {
            host.succeed(script + "true");
            judge.edited(host.snapshot());
        }
    }

    private void edit(Topology topology) {
        Topology other = topologies.get(1 - topologies.indexOf(topology));
        for (int count = 2 + random.nextInt(4); count > 0; count--) {
            Slot slot = pick(slots);
            Block present = topology.blocks.get(slot.name());
            Block theirs = other.blocks.get(slot.name());
            Block next = slot.blocks().get();
            int choice = random.nextInt(10);
            if (present != null && choice < 3) {
                note(topology.name() + ": remove " + present.address());
                topology.blocks.remove(slot.name());
            } else if (present != null && choice < 5) {
                put(topology, slot, "rename " + present.address() + " to", present.labeled("b" + ++labels));
            } else if (theirs != null) {
                put(
                        topology,
                        slot,
                        "share",
                        (canShare(theirs, next) && (present != null || choice > 5) ? next : theirs)
                                .labeled(label(present)));
            } else if (present == null && choice == 0) {
                takeOverLabel(topology, slot, next);
            } else {
                put(
                        topology,
                        slot,
                        present == null ? "add" : "change " + present.address() + " to",
                        next.labeled(label(present)));
            }
        }
    }

    /** Topologies may disagree about values, but not about what a thing is. */
    private static boolean canShare(Block theirs, Block ours) {
        boolean isKnownByContent = theirs.kind().equals("line") && !theirs.has("match");
        return !isKnownByContent
                && theirs.kind().equals(ours.kind())
                && List.of("absent", "create_only", "device", "masked").stream()
                        .allMatch(field -> theirs.text(field).equals(ours.text(field)));
    }

    /** Gives a block of the same kind another path or name, if there is one. */
    private void takeOverLabel(Topology topology, Slot slot, Block next) {
        for (Map.Entry<String, Block> entry : topology.blocks.entrySet()) {
            Block block = entry.getValue();
            if (block.kind().equals(next.kind())) {
                topology.blocks.remove(entry.getKey());
                put(topology, slot, "change " + block.address() + " to", next.labeled(block.label()));
                return;
            }
        }
        put(topology, slot, "add", next.labeled(label(null)));
    }

    private String label(@Nullable Block present) {
        return present == null ? "b" + ++labels : present.label();
    }

    private void put(Topology topology, Slot slot, String verb, Block block) {
        if (!block.equals(topology.blocks.put(slot.name(), block))) {
            note(topology.name() + ": " + verb + " " + block.toString().replaceAll("(skep\\\\n){9,}", "skep..."));
        }
    }

    /** Applies until that succeeds. After a failure, the user takes the mistakes back, and after a kill often edits on. */
    private void converge(Topology topology, Trouble trouble) throws IOException, InterruptedException {
        List<String> faulty = topology.blocks.entrySet().stream()
                .filter(slot -> slot.getValue().faulty())
                .map(Map.Entry::getKey)
                .toList();
        if (trouble != Trouble.NONE || !faulty.isEmpty()) {
            apply(topology, trouble, true);
            Map<String, Block> applied = new TreeMap<>(topology.applied);
            for (String slot : faulty) {
                log.add(topology.name() + ": take back the mistake in " + slot);
                topology.blocks.compute(
                        slot,
                        (_, block) -> applied.containsKey(slot) && block != null
                                ? applied.get(slot).labeled(block.label())
                                : null);
            }
            if (trouble != Trouble.NONE && random.nextBoolean()) {
                edit(topology);
            }
            converge(topology, Trouble.NONE);
            return;
        }
        apply(topology, trouble, false);
        judge.converged(topology);
        topology.succeed("plan", "-detailed-exitcode");
    }

    private void apply(Topology topology, Trouble trouble, boolean mayFail) throws IOException, InterruptedException {
        // Drawn first, so that the next operations do not depend on what skep does.
        String directory = pick(List.of("/srv/site", "/srv/site", "/var/lib/skep", "/home"));
        int amount = random.nextInt(4);
        int milliseconds = random.nextInt(200);
        // The random blocks take these risks on purpose.
        Result planned = topology.run(
                "plan",
                "-accept=setting-has-other-owner",
                "-accept=setting-overridden",
                "-accept=user-inherits-access",
                "-out=" + Topology.PLAN);
        if (planned.exitCode() != 0) {
            log.add(topology.name() + ": the plan is refused");
            assertThat(topology.blocks.values())
                    .withFailMessage("The plan is refused:%n%s", planned.text())
                    .anyMatch(Block::faulty);
            return;
        }
        judge.planned(topology, planned.text());
        List<Planned> plan = topology.savedPlan();
        topology.trying();
        Result result = new Result(0, "");
        switch (trouble) {
            case NONE -> {
                log.add(topology.name() + ": apply");
                result = topology.run("apply", "-json", Topology.PLAN);
            }
            case KILL -> {
                note(topology.name() + ": apply, killed " + milliseconds + " ms into step " + (amount + 1));
                topology.applyAndKill(Math.min(amount + 1, plan.size()), milliseconds);
                Await.that("the host has ended the killed apply's work").untilAsserted(() -> host.succeed("is_quiet"));
            }
            case FULL_DISK -> {
                note(topology.name() + ": apply with " + amount * 2 + " pages left in " + directory);
                host.succeed("fill " + directory + " " + amount * 2);
                result = topology.run("apply", "-json", Topology.PLAN);
                host.succeed("free " + directory);
            }
        }
        assertThat(result.exitCode())
                .withFailMessage("The apply failed:%n%s", result.errors())
                .isIn(0, mayFail ? STEPS_FAILED : 0);
        judge.changed(topology, plan, result.undone(), trouble == Trouble.KILL, host.snapshot());
    }

    private void note(String operation) {
        operations++;
        log.add(operation);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return String.join("\n", log) + "\n\n" + topologies.getFirst() + "\n" + topologies.getLast();
    }
}
