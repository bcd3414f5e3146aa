package io.skep.swarm.service.release;

import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/**
 * What the state notes of a service when an apply has sent it a release, or a rollback has taken it back. A release may take
 * several applies, called its attempts. The mark with the highest number in a stack says where that stack stands.
 *
 * @param number counts the attempts and rollbacks of the stack; 0 if the service has had neither
 * @param since the number of the release's first attempt
 * @param awaited the addresses of the services that the attempt changes. After a rollback, those that it never reached.
 * @param awaitedIds the IDs that those services had before the attempt. One that has been created since has another ID, and no
 *     mark, although it has nothing older than this attempt.
 * @param rolledBack whether a rollback has taken the service back
 * @param lifted whether the user has lifted that rollback's hold
 * @param restoring the addresses of the services whose tasks the rollback replaces. A service leaves the list of its own mark when
 *     it has converged, so the marks tell a rollback that has ended from one that was interrupted.
 */
public record ReleaseMark(
        long number,
        long since,
        List<String> awaited,
        List<String> awaitedIds,
        boolean rolledBack,
        boolean lifted,
        List<String> restoring) {
    private static final String OUTPUT = "release";
    private static final SpecReader<ReleaseMark> READER = SpecReader.of(ReleaseMark.class);

    /** Reads the mark from a service's outputs. */
    public static ReleaseMark of(Entries outputs) {
        return READER.read(outputs.get(OUTPUT) instanceof Entries mark ? mark : Entries.NONE);
    }

    /** Returns the output that holds this mark. */
    public Entries toOutputs() {
        Entries mark = Entries.NONE
                .with("number", Values.number(number))
                .with("since", Values.number(since))
                .with("awaited", Values.texts(awaited))
                .with("awaited_ids", Values.texts(awaitedIds))
                .with("rolled_back", Values.bool(rolledBack))
                .with("lifted", Values.bool(lifted))
                .with("restoring", Values.texts(restoring));
        return Entries.NONE.with(OUTPUT, mark);
    }

    /** Returns whether this attempt follows a release that ran whole, which is then the one to keep. */
    boolean beginsRelease() {
        return number == since;
    }

    /** Returns whether a plain apply leaves the stack as a rollback has left it. */
    boolean isHold() {
        return rolledBack && !lifted;
    }

    ReleaseMark withLifted() {
        return new ReleaseMark(number, since, awaited, awaitedIds, rolledBack, /* lifted= */ true, restoring);
    }

    ReleaseMark withRestoring(List<String> services) {
        return new ReleaseMark(number, since, awaited, awaitedIds, rolledBack, lifted, services);
    }

    /** Returns the mark of a service that has converged with the earlier release. */
    ReleaseMark withRestored(Address service) {
        return withRestoring(restoring.stream()
                .filter(address -> !address.equals(service.toString()))
                .toList());
    }

    /** Returns whether this mark of a service says that the given rollback has taken it all the way back. */
    boolean endsRollback(long rollback, Address service) {
        return number == rollback && isHold() && !restoring.contains(service.toString());
    }
}
