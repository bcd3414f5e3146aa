package io.skep.cli.settings;

import io.skep.cli.settings.Topology.Planned;
import io.skep.provision.warning.SettingWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks guarantee 21 by snapshots. It does not wait until every block is removed: after each apply, each fact that is no block's
 * business must be as in the first snapshot, with the hand edits and what the guide says stays.
 */
final class Judge {

    private static final String ANYTHING = "\0";
    private static final List<String> ASPECTS = List.of("type ", "content ", "owner ", "group ", "mode ");

    private final HostSnapshot first;
    private final List<Topology> topologies;
    private final List<String> violations = new ArrayList<>();
    private final Map<Block, Effects> effects = new HashMap<>();

    /** The values that a fact may have once no block covers it, where that is not just its first value. */
    private final Map<String, Set<String>> originals = new HashMap<>();

    /** Blocks that have left a thing that the other topology still has, by slot. What they did may stay until that leaves too. */
    private final Map<String, Set<Block>> lingering = new HashMap<>();

    /** The disk that a mount's device meant when the block first named it. */
    private final Map<String, String> disks = new HashMap<>();

    /** What the plan of a killed apply has announced. The host may still finish or undo it. */
    private Predicate<String> unfinished = _ -> false;

    private HostSnapshot now;

    Judge(HostSnapshot first, List<Topology> topologies) {
        this.first = first;
        this.topologies = topologies;
        this.now = first;
    }

    /** Takes note of what somebody other than skep has changed. */
    void edited(HostSnapshot after) {
        for (String fact : now.differences(after)) {
            List<Block> owners = held().filter(block -> of(block).covers(fact)).toList();
            if (owners.isEmpty()) {
                originals.put(fact, new HashSet<>(Set.of(after.get(fact))));
            } else if (!owners.stream().allMatch(Judge::restoresAfterDrift)) {
                allow(fact, fact.startsWith("text ") ? ANYTHING : after.get(fact));
            }
        }
        now = after;
    }

    /** For other blocks, the guide lets a removal keep or undo a hand edit, depending on what skep had added. */
    private static boolean restoresAfterDrift(Block block) {
        return List.of("file", "download", "link", "sysctl").contains(block.kind())
                && !block.is("create_only")
                && !block.is("absent");
    }

    /** The topology has just been applied, and the host has rebooted. */
    void rebooted(Topology topology, HostSnapshot after) {
        edited(after);
        for (Block block : topology.blocks.values()) {
            checkPromises(block, fact -> !fact.startsWith("running ") || block.is("enabled") == block.is("running"));
            checkDisk(block);
        }
        verdict();
    }

    /** A plan warns of a block that comes to share a thing. Packages may overlap. */
    void planned(Topology topology, String text) {
        other(topology).applied.forEach((slot, theirs) -> {
            Block ours = topology.blocks.get(slot);
            if (ours != null
                    && ours.fields().equals(theirs.fields())
                    && !topology.tried.containsKey(slot)
                    && !ours.kind().equals("package")
                    && !text.contains(SettingWarnings.SETTING_HAS_OTHER_OWNER.label())) {
                violations.add("The plan does not warn that the other topology has " + slot);
            }
        });
        verdict();
    }

    /** Judges an apply of any outcome. */
    void changed(Topology topology, List<Planned> plan, List<String> undone, boolean killed, HostSnapshot after) {
        // A change that is left on trial has a unit that undoes it at the next boot.
        Predicate<String> pending = unfinished.or(fact -> killed && fact.endsWith("/skep-setting-undo.service"));
        Predicate<String> planned = announced(topology, plan).or(pending);
        Predicate<String> mayRemain = announced(
                        topology,
                        plan.stream()
                                .filter(change -> !undone.contains(change.address())
                                        || topology.slotsOf(change.address()).size() > 1)
                                .toList())
                .or(pending);
        // What both topologies have, and this one's block has left.
        Set<String> theirs = new HashSet<>();
        other(topology).applied.forEach((slot, block) -> {
            if (!topology.blocks.containsKey(slot)) {
                theirs.addAll(of(block).promises().keySet());
            }
        });
        for (String fact : now.differences(after)) {
            // A path that becomes something else has new attributes.
            String type = "type " + HostSnapshot.subject(fact);
            String judged = ASPECTS.stream().anyMatch(fact::startsWith)
                            && !now.get(type).equals(after.get(type))
                    ? type
                    : fact;
            String change = "%s: %s -> %s".formatted(fact, show(now.get(fact)), show(after.get(fact)));
            if (!planned.test(judged)) {
                violations.add("The plan did not show " + change);
            } else if (!mayRemain.test(judged) && !fact.startsWith("started ")) {
                violations.add("The change is said to be undone, but " + change);
            } else if (theirs.contains(fact) && !unfinished.test(fact)) {
                violations.add("The other topology still has " + change);
            }
        }
        checkLeavers(after);
        topology.blocks.values().forEach(block -> checkPlace(block, after));
        unfinished = killed ? planned : _ -> false;
        now = after;
        topology.blocks.values().forEach(this::allowWhatStays);
        verdict();
    }

    /** Judges an apply that has succeeded, after {@link #changed}. */
    void converged(Topology topology) {
        disks.keySet()
                .removeIf(key -> topology.applied.values().stream()
                                .anyMatch(block -> diskKey(block).equals(key))
                        && topology.blocks.values().stream()
                                .noneMatch(block -> diskKey(block).equals(key)));
        topology.blocks.forEach((slot, block) -> {
            checkPromises(block, _ -> true);
            checkDisk(block);
            checkRevoked(
                    topology.applied.getOrDefault(slot, block),
                    block,
                    other(topology).applied.containsKey(slot));
        });
        for (String slot : other(topology).applied.keySet()) {
            lingering.computeIfAbsent(slot, _ -> new HashSet<>()).addAll(topology.tried.getOrDefault(slot, Set.of()));
        }
        topology.converged();
        lingering.keySet().removeIf(slot -> topologies.stream().noneMatch(each -> each.applied.containsKey(slot)));
        checkOriginals();
        verdict();
    }

    private void checkOriginals() {
        Set<String> facts = new TreeSet<>(now.differences(first));
        facts.addAll(originals.keySet());
        for (String fact : facts) {
            if (!fact.startsWith("started ")
                    && held().noneMatch(block -> of(block).covers(fact))) {
                Set<String> allowed = originalsOf(fact);
                if (!allowed.contains(now.get(fact)) && !allowed.contains(ANYTHING) && !stays(fact)) {
                    violations.add("No block has %s, which is %s instead of %s"
                            .formatted(
                                    fact,
                                    show(now.get(fact)),
                                    allowed.stream().map(Judge::show).toList()));
                }
                originals.put(fact, new HashSet<>(Set.of(now.get(fact))));
            }
        }
    }

    /** The guide's list of what stays after a removal. */
    private boolean stays(String fact) {
        String subject = HostSnapshot.subject(fact);
        boolean inCreatedHome = subject.matches("/home/(ann|ben|docker|olga)(/.*)?");
        boolean isNewDirectoryInUse = first.get("type " + subject).isEmpty()
                && !now.under("type " + subject + "/").isEmpty();
        return !now.get(fact).isEmpty()
                && (inCreatedHome || isNewDirectoryInUse || subject.equals("s-lib") || subject.equals("blank"));
    }

    /** What stays because of the way in which a block was used. */
    private void allowWhatStays(Block block) {
        String path = block.text("path");
        if (block.is("create_only")
                && Slots.CONTENTS.stream().map(Slots::digest).noneMatch(now.get("content " + path)::equals)) {
            ASPECTS.forEach(aspect -> allow(aspect + path, now.get(aspect + path)));
        }
        if (block.kind().equals("user") && block.is("absent")) {
            // A deleted account never comes back, so it is gone from the host's original state.
            first.differences(now).stream().filter(of(block)::covers).forEach(fact -> allow(fact, now.get(fact)));
        }
        held().filter(earlier -> earlier.kind().equals("user")
                        && block.kind().equals("user")
                        && earlier.text("name").equals(block.text("name")))
                .flatMap(earlier -> revoked(earlier, block).stream())
                .forEach(fact -> {
                    allow(fact, "");
                    if (fact.startsWith("login ")) {
                        String keys = "/home/" + block.text("name") + "/.ssh/authorized_keys";
                        allow("line " + keys + fact.substring(fact.lastIndexOf(' ')), "");
                        allow("text " + keys, ANYTHING);
                    }
                });
    }

    /** Returns the keys and memberships that one block of a user lists and the next does not. */
    private List<String> revoked(Block earlier, Block later) {
        return of(earlier).promises().keySet().stream()
                .filter(fact -> fact.matches("(login|member) .*")
                        && !later.is("absent")
                        && !of(later).promises().containsKey(fact))
                .toList();
    }

    private void checkRevoked(Block earlier, Block later, boolean shared) {
        for (String fact : revoked(earlier, later)) {
            if (!shared
                    && earlier.label().equals(later.label())
                    && !now.get(fact).isEmpty()) {
                violations.add(later.address() + " no longer lists " + fact + ", which is still there");
            }
        }
    }

    private void checkPromises(Block block, Predicate<String> relevant) {
        of(block).promises().forEach((fact, expected) -> {
            if (relevant.test(fact)
                    && !Pattern.compile(expected, Pattern.DOTALL)
                            .matcher(now.get(fact))
                            .matches()) {
                violations.add("%s: %s is %s instead of %s"
                        .formatted(block.address(), fact, show(now.get(fact)), show(expected)));
            }
        });
    }

    /** A line that replaces none goes where its block says. */
    private void checkPlace(Block block, HostSnapshot after) {
        for (String fact : of(block).promises().keySet()) {
            boolean isNew = now.get(fact).isEmpty()
                    && !after.get(fact).isEmpty()
                    && originalsOf(fact).equals(Set.of(""));
            if (block.kind().equals("line")
                    && isNew
                    && held().filter(each -> of(each).covers(fact)).count() == 1) {
                List<String> lines =
                        after.get("text " + block.text("path")).lines().toList();
                int place = lines.indexOf(block.text("content"));
                boolean isBeforeEnd = place > lines.indexOf("Start") && place < lines.indexOf("End");
                if (isBeforeEnd != (block.has("after") || block.has("before"))) {
                    violations.add(block.address() + " has put its line in the wrong place: " + lines);
                }
            }
        }
    }

    private void checkDisk(Block block) {
        if (block.text("device").startsWith("/dev/")) {
            String expected = disks.computeIfAbsent(diskKey(block), _ -> now.get("device " + block.text("device")));
            String mounted = now.get("disk " + block.text("path"));
            if (!mounted.equals(expected)) {
                violations.add(block.address() + " has the disk " + show(mounted) + " instead of " + show(expected));
            }
        }
    }

    private static String diskKey(Block block) {
        return block.text("path") + " " + block.text("device");
    }

    /** The files in a home, and those that hand edits leave in /srv/left, are named after their user. */
    private void checkLeavers(HostSnapshot after) {
        for (String fact : now.differences(after)) {
            if (fact.matches("[ug]id .*") && now.get(fact).isEmpty()) {
                String name = HostSnapshot.subject(fact);
                now.under(fact.startsWith("uid") ? "owner /" : "group /").forEach((file, id) -> {
                    if (id.equals(after.get(fact))
                            && id.equals(after.get(file))
                            && file.matches("\\w+ /(home|srv/left)/(?!" + name + "\\b).*")) {
                        violations.add("The new " + fact + " is the " + file);
                    }
                });
            }
        }
    }

    /** Returns the facts that a plan's changes concern. A change of a block may undo what earlier blocks of its slot did. */
    private Predicate<String> announced(Topology topology, List<Planned> plan) {
        Predicate<String> announced = _ -> false;
        for (Planned change : plan) {
            for (String slot : topology.slotsOf(change.address())) {
                List<Effects> all = Stream.concat(
                                topology.tried.getOrDefault(slot, Set.of()).stream(),
                                lingering.getOrDefault(slot, Set.of()).stream())
                        .map(this::of)
                        .toList();
                announced = announced.or(fact -> all.stream().anyMatch(each -> each.covers(fact, change.fields())));
            }
        }
        return announced;
    }

    /** Returns the blocks whose effects the host may have. */
    private Stream<Block> held() {
        return Stream.concat(
                        topologies.stream().flatMap(topology -> topology.tried.values().stream()),
                        lingering.values().stream())
                .flatMap(Collection::stream);
    }

    private Topology other(Topology topology) {
        return topologies.get(1 - topologies.indexOf(topology));
    }

    private Effects of(Block block) {
        return effects.computeIfAbsent(block, _ -> new Effects(block, first));
    }

    private Set<String> originalsOf(String fact) {
        return originals.computeIfAbsent(fact, _ -> new HashSet<>(Set.of(first.get(fact))));
    }

    private void allow(String fact, String value) {
        originalsOf(fact).add(value);
    }

    private static String show(String value) {
        return '"' + value.replace("\n", "\\n") + '"';
    }

    private void verdict() {
        if (!violations.isEmpty()) {
            throw new AssertionError(String.join("\n", violations));
        }
    }
}
