package io.skep.plans.hcl.diagnostic;

import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.Optional;

/** Gives {@link DiagnosticRenderer} access to the source files that diagnostics refer to. */
public interface Sources {
    /** An instance without files, with which diagnostics are rendered without source lines. */
    Sources NONE = _ -> Optional.empty();

    /** Returns the file with the given name, if it was read. */
    Optional<SourceFile> file(String name);

    /** Returns sources that search these files first and fall back to the other sources. */
    default Sources or(Sources other) {
        Sources first = this;
        return new Sources() {
            @Override
            public Optional<SourceFile> file(String name) {
                return first.file(name).or(() -> other.file(name));
            }

            @Override
            public Optional<String> context(SourceRange range) {
                return first.context(range).or(() -> other.context(range));
            }
        };
    }

    /**
     * Returns the title of the block that encloses a range, such as {@code host "bravo"}, or empty at the top level.
     */
    default Optional<String> context(SourceRange range) {
        return Optional.empty();
    }
}
