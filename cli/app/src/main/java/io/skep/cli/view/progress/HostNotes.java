package io.skep.cli.view.progress;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the notes of hosts, so that one which many hosts share is printed once. Not thread-safe. */
final class HostNotes {

    /** A key is the text of a note, split at its host's name. */
    private final Map<List<String>, SortedSet<ProgressSubject>> hostsByNote = new LinkedHashMap<>();

    void add(ProgressSubject host, String note) {
        // Only in these places is the word certainly the host, and not a volume or a container of the same name.
        String name = "(?<= (?:on|from|rebooting) )" + Pattern.quote(host.name()) + "(?=$|[ ,:])";
        hostsByNote
                .computeIfAbsent(List.of(note.split(name, -1)), _ -> new TreeSet<>())
                .add(host);
    }

    List<String> lines() {
        return hostsByNote.entrySet().stream()
                .map(note -> line(note.getKey(), note.getValue()))
                .toList();
    }

    private static String line(List<String> parts, SortedSet<ProgressSubject> hosts) {
        if (hosts.size() == 1) {
            return hosts.first().label() + ": " + String.join(hosts.first().name(), parts);
        }
        String names = hosts.stream().map(ProgressSubject::name).collect(Collectors.joining(", "));
        return "hosts " + names + ": " + String.join("each host", parts);
    }

    void clear() {
        hostsByNote.clear();
    }
}
