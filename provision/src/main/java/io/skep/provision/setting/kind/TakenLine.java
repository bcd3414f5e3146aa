package io.skep.provision.setting.kind;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.skep.provision.setting.core.HostText;
import io.skep.provision.setting.core.SettingScript;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A line that a {@link LineSetting} removed from a file, saved so that it can be put back. Its
 * neighbors identify its position even after other lines were added or deleted. They are saved as
 * digests, because they may be secret.
 *
 * @param index the line's index when it was removed
 * @param previous the digest of the line before it
 * @param next the digest of the line after it
 */
record TakenLine(int index, String previous, String next, String raw) {

    static TakenLine at(List<String> lines, int index) {
        return new TakenLine(index, digestAt(lines, index - 1), digestAt(lines, index + 1), lines.get(index));
    }

    static TakenLine parse(String note) {
        String[] fields = note.split(":", -1);
        return new TakenLine(
                Integer.parseInt(fields[0]),
                fields[1],
                fields[2],
                new String(Base64.getDecoder().decode(fields[3]), ISO_8859_1));
    }

    String note() {
        return index + ":" + previous + ":" + next + ":" + Base64.getEncoder().encodeToString(raw.getBytes(ISO_8859_1));
    }

    /** Returns the index at which the line has most of its former neighbors, and of those the nearest to where it was. */
    int placeIn(List<String> lines) {
        Comparator<Integer> bestFirst = Comparator.comparingInt((Integer gap) -> missingNeighbors(lines, gap))
                .thenComparingInt(gap -> Math.abs(gap - index));
        return IntStream.rangeClosed(0, lines.size()).boxed().min(bestFirst).orElseThrow();
    }

    private int missingNeighbors(List<String> lines, int gap) {
        return (digestAt(lines, gap - 1).equals(previous) ? 0 : 1)
                + (digestAt(lines, gap).equals(next) ? 0 : 1);
    }

    private static String digestAt(List<String> lines, int index) {
        return index < 0 || index >= lines.size() ? "" : SettingScript.digest(HostText.decode(lines.get(index)));
    }
}
