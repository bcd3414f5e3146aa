package io.skep.plans.backends.local;

import io.skep.plans.core.store.Backend;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the directories in which {@code skep state migrate} and the upgrade from format 1 have left copies of a state. */
public final class LocalCopies {
    private LocalCopies() {}

    public static List<Backend> in(Path dataDirectory) {
        LocalBackend top = new LocalBackend(dataDirectory);
        Stream<Backend> migrated = top.names().stream()
                .filter(name -> name.matches("state-migrated(-\\d+)?"))
                .map(dataDirectory::resolve)
                .filter(Files::isDirectory)
                .map(LocalBackend::new);
        return Stream.concat(Stream.of(top), migrated).toList();
    }
}
