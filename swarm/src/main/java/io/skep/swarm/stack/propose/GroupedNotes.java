package io.skep.swarm.stack.propose;

import io.skep.swarm.stack.adapt.ServiceNote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The notes that hold for exactly these services.
 *
 * @param services empty if the notes are about the whole project
 */
public record GroupedNotes(List<String> services, List<String> texts) {

    /**
     * Groups notes so that each text occurs once. Single services come first, then what several of them share.
     *
     * @param order all services, as the files list them
     */
    static List<GroupedNotes> of(List<ServiceNote> notes, List<String> order) {
        Map<List<String>, List<String>> groups = new LinkedHashMap<>();
        order.forEach(service -> groups.put(List.of(service), new ArrayList<>()));
        notes.stream()
                .collect(Collectors.groupingBy(
                        ServiceNote::text,
                        LinkedHashMap::new,
                        Collectors.mapping(ServiceNote::service, Collectors.toSet())))
                .forEach((text, services) -> groups.computeIfAbsent(
                                order.stream().filter(services::contains).toList(), _ -> new ArrayList<>())
                        .add(text));
        return groups.entrySet().stream()
                .filter(group -> !group.getValue().isEmpty())
                .map(group -> new GroupedNotes(group.getKey(), List.copyOf(group.getValue())))
                .toList();
    }

    public static GroupedNotes aboutProject(String text) {
        return new GroupedNotes(List.of(), List.of(text));
    }
}
