package io.skep.swarm.recovery;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The position of the last entry in a manager's Raft log.
 *
 * <p>An engine without a leader starts an election and logs the term and index of its last entry. If the engine's log
 * has no such line, the names of its snapshots and write-ahead log files give a lower bound.
 *
 * @param term the term of the last entry, or 0 if the position was derived from file names
 * @param index the index of the last entry, or a lower bound for it
 */
record RaftPosition(long term, long index) {

    /** Orders exact positions by term and then by index, as a Raft election does. */
    static final Comparator<RaftPosition> BY_TERM =
            Comparator.comparingLong(RaftPosition::term).thenComparingLong(RaftPosition::index);

    /** Orders positions by index alone, for use when a term is unknown. */
    static final Comparator<RaftPosition> BY_INDEX = Comparator.comparingLong(RaftPosition::index);

    static final RaftPosition UNKNOWN = new RaftPosition(0, 0);

    private static final Pattern LOG_POSITION = Pattern.compile("logterm: (\\d+), index: (\\d+)");
    private static final Pattern FILE_NAME = Pattern.compile("[0-9a-f]{16}-([0-9a-f]{16})\\.(snap|wal)");

    /** Parses the first position in a line of the engine's log, which is the engine's own position. */
    static Optional<RaftPosition> parseLogLine(String line) {
        Matcher matcher = LOG_POSITION.matcher(line);
        return matcher.find()
                ? Optional.of(new RaftPosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2))))
                : Optional.empty();
    }

    /**
     * Derives a lower bound from file names of the forms {@code <term>-<index>.snap} and {@code <number>-<first
     * index>.wal}.
     */
    static RaftPosition fromFileNames(String names) {
        long index = 0;
        Matcher matcher = FILE_NAME.matcher(names);
        while (matcher.find()) {
            index = Math.max(index, Long.parseUnsignedLong(matcher.group(1), 16));
        }
        return new RaftPosition(0, index);
    }

    /** Returns whether the position comes from the engine's log, in which case its term is known. */
    boolean isExact() {
        return term > 0;
    }

    /** Describes the position as a clause for use in a message. */
    String describe() {
        return isExact()
                ? "its log ends at index " + index + " of term " + term
                : index > 0 ? "its log reaches at least index " + index : "its log position is unknown";
    }
}
