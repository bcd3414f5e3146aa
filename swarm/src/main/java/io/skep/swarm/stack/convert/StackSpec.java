package io.skep.swarm.stack.convert;

import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The attributes of a {@code stack} block. Those of type {@link Value} are passed on, or may be unknown or sensitive. */
public record StackSpec(
        Value name,
        Value compose,
        Value envFiles,
        Value environment,
        Value sensitive,
        Value publicFiles,
        Value publicVariables,
        PartlyKnown<List<String>> profiles,
        MaybeKnown<Boolean> strict,
        MaybeKnown<Boolean> build,
        Value buildHost,
        Value buildPreload,
        Value resolveImage,
        Value update,
        Value adapt,
        @Named("wait") Value progressTimeout) {

    /** Returns the names of the variables that are passwords. */
    public List<String> sensitiveNames() {
        return OpaqueValues.texts(Values.revealed(sensitive)).toList();
    }

    /** Returns the names of the variables from outside that plans show. */
    public Set<String> publicNames() {
        return OpaqueValues.texts(publicVariables).collect(Collectors.toSet());
    }

    /** Returns whether {@code public_files} lists a file, or a directory above it. */
    boolean isPublic(String file, Beside files) {
        Path path = files.path(file).toAbsolutePath().normalize();
        return OpaqueValues.texts(publicFiles)
                // An empty entry, as from an unset variable, must not publish the topology's whole directory.
                .filter(entry -> !entry.isEmpty())
                .anyMatch(entry ->
                        path.startsWith(files.path(entry).toAbsolutePath().normalize()));
    }
}
