package io.skep.cli.simulation.releases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * {@code skep status} names the live release. A number is new only when the swarm runs all that the files have, and
 * from then on it stands for those images. The numbers that this check has seen are the targets of the rollbacks.
 */
final class StatusNamesRelease implements ReleaseInvariant {
    private static final int KEPT = 5;

    private final LongSupplier numberInStatus;
    private final TreeMap<Long, List<StackValues>> versions = new TreeMap<>();
    private final Map<Long, Long> predecessors = new HashMap<>();
    private long live;
    private long rollbackTarget;

    /** Whether a rollback has begun since the last release. Edits may then amend the live release. */
    private boolean mayBeHeld;

    /** Whether the last apply succeeded, and no rollback followed it. */
    private boolean isSettled;

    StatusNamesRelease(LongSupplier numberInStatus) {
        this.numberInStatus = numberInStatus;
    }

    boolean isKept(long number) {
        return versions.tailMap(number).size() <= KEPT;
    }

    /** Returns the kept releases, newest first. The live one is among them only if something else was tried since. */
    List<KnownRelease> targets() {
        return versions.reversed().entrySet().stream()
                .limit(KEPT)
                .filter(release -> release.getKey() != live || !isSettled)
                .map(release -> new KnownRelease(
                        release.getKey(),
                        List.copyOf(release.getValue()),
                        isSettled && !mayBeHeld && release.getKey().equals(predecessors.get(live))))
                .toList();
    }

    @Override
    public Optional<String> findViolation(ObservedCommand command) {
        if (!command.isApply() && command.target().isEmpty()) {
            return Optional.empty();
        }
        long named = numberInStatus.getAsLong();
        if (!command.failed()) {
            command.target().ifPresent(target -> {
                rollbackTarget = target.number();
                mayBeHeld = true;
            });
        }
        Optional<String> problem = versions.containsKey(named) ? checkKnown(named, command) : checkNew(named, command);
        live = named;
        isSettled = command.isApply() ? command.succeeded() : isSettled && command.failed();
        return problem.map(text -> "status names release " + named + ", but " + text);
    }

    private Optional<String> checkNew(long named, ObservedCommand command) {
        StackValues values = command.after().values();
        if (named <= (versions.isEmpty() ? 0 : versions.lastKey()) || !command.isApply()) {
            return Optional.of("this command cannot have made it");
        } else if (!values.withoutReplicas().equals(command.files().withoutReplicas())
                || !command.after().isConverged()) {
            return Optional.of("the swarm has " + command.after() + ", and the files have " + command.files());
        } else if (isSettled && !mayBeHeld && values.equals(command.before().values())) {
            return Optional.of("nothing has changed");
        }
        versions.put(named, new ArrayList<>(List.of(values)));
        predecessors.put(named, live);
        mayBeHeld = false;
        rollbackTarget = named;
        return Optional.empty();
    }

    private Optional<String> checkKnown(long named, ObservedCommand command) {
        boolean isRollback = command.target().isPresent() && command.succeeded();
        if (named != rollbackTarget && (named != live || isRollback)) {
            return Optional.of("it should name " + (isRollback ? rollbackTarget : live));
        }
        StackValues values = command.after().values();
        List<StackValues> known = versions.getOrDefault(named, new ArrayList<>());
        if (mayBeHeld && known.getFirst().images().equals(values.images())) {
            known.add(values);
        } else if (command.succeeded() && !known.getLast().withoutReplicas().equals(values.withoutReplicas())) {
            return Optional.of("that is " + known.getLast() + ", and the swarm has " + values);
        }
        return Optional.empty();
    }
}
