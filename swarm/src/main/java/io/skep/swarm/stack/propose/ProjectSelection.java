package io.skep.swarm.stack.propose;

import io.skep.plans.text.Wording;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.adapt.PublicPort;
import io.skep.swarm.stack.adapt.ServiceNote;
import io.skep.swarm.stack.compose.ComposeDefaults;
import io.skep.swarm.stack.compose.PortRange;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The name, files and profiles that {@code init} found. They go into the topology, so that the stack is the same in
 * every clone and every shell.
 */
record ProjectSelection(ComposeProject project, Optional<List<String>> envFiles) {
    private static final int MAX_LISTED = 20;

    /** Returns the attributes of the {@code stack} block, in the order in which they are written. */
    SequencedMap<String, Value> attributes() {
        SequencedMap<String, Value> attributes = new LinkedHashMap<>();
        attributes.put("name", Values.text(project.name()));
        // Only a list says that the other files are left out on purpose.
        boolean isOnlyFile = project.paths().size() == 1 && unreadFiles().isEmpty();
        attributes.put("compose", isOnlyFile ? Values.text(project.paths().getFirst()) : Values.texts(project.paths()));
        envFiles.ifPresent(paths -> attributes.put("env_files", Values.texts(paths)));
        if (!project.profiles().isEmpty()) {
            attributes.put("profiles", Values.texts(project.profiles()));
        }
        return attributes;
    }

    /** Says what each further file and each profile adds, and which files are left out. */
    List<String> notes(List<PublicPort> ports) {
        List<String> notes = new ArrayList<>();
        for (String path : project.paths().subList(1, project.paths().size())) {
            notes.add(path + " is part of the stack, and opens " + opened(ports, port -> isFrom(path, port)) + ".");
            if (conventionalPaths().indexOf(path) > 0) {
                notes.add("If that file is only for development, delete what init wrote, and run it again with"
                        + " COMPOSE_FILE=" + Path.of(project.paths().getFirst()).getFileName()
                        + " in the environment.");
            }
        }
        unreadFiles()
                .forEach(path -> notes.add(
                        path + " is not part of the stack. To deploy it too, add it to the stack's \"compose\"."));
        project.profiles().forEach(profile -> notes.add(profileNote(profile, ports)));

        return notes;
    }

    private String profileNote(String profile, List<PublicPort> ports) {
        List<String> added =
                new ArrayList<>(project.servicesOf(List.of(profile)).keySet());
        added.removeAll(project.servicesOf(List.of()).keySet());
        return "The profile " + HclLiterals.string(profile) + " adds "
                + (added.isEmpty() ? "no service" : Wording.list(added, MAX_LISTED)) + ", and opens "
                + opened(ports, port -> added.contains(port.service())) + ".";
    }

    List<ServiceNote> skippedServiceNotes() {
        Mapping all = project.model().mapping("services");
        List<String> skipped = new ArrayList<>(all.entries().keySet());
        skipped.removeAll(project.services().keySet());
        return skipped.stream()
                .map(service -> new ServiceNote(
                        service,
                        "It is skipped. To deploy it, add "
                                + HclLiterals.string(
                                        all.mapping(service).texts("profiles").getFirst())
                                + " to the stack's \"profiles\"."))
                .toList();
    }

    private static String opened(List<PublicPort> ports, Predicate<PublicPort> counts) {
        List<String> numbers =
                ports.stream().filter(counts).map(PublicPort::text).distinct().toList();
        return numbers.isEmpty()
                ? "no port"
                : Wording.plural(numbers.size(), "port") + " " + String.join(", ", numbers);
    }

    private boolean isFrom(String path, PublicPort port) {
        return project.model().mapping("services").mapping(port.service()).items("ports").stream()
                .filter(entry -> entry.range().file().equals(path))
                .flatMap(entry -> PortRange.parse(entry).stream())
                .anyMatch(range -> range.published().equals(port.range().published())
                        && range.protocol().equals(port.range().protocol()));
    }

    /** Returns the files that go with the stack's, by their names or by {@code COMPOSE_FILE}. */
    private List<String> unreadFiles() {
        ComposeDefaults compose = new ComposeDefaults(project.files(), project.directory(), project.variables()::text);
        return Stream.of(compose.paths(), conventionalPaths())
                .filter(paths -> paths.contains(project.paths().getFirst()))
                .flatMap(List::stream)
                .filter(path -> !project.paths().contains(path))
                .distinct()
                .toList();
    }

    private List<String> conventionalPaths() {
        return new ComposeDefaults(project.files(), project.directory(), _ -> Optional.empty()).paths();
    }
}
