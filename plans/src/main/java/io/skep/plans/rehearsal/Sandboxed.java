package io.skep.plans.rehearsal;

import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A kind that must not run its commands, or read its local files, in {@code skep test} or a simulated rehearsal. */
public interface Sandboxed {

    /**
     * Returns the spec to use in the sandbox.
     *
     * @param topologyDirectory the directory of the real topology; the sandbox resolves relative paths against another
     * @param emptyArchive creates an image archive without images at a path in the sandbox
     */
    Entries forSandbox(Entries spec, Path topologyDirectory, Consumer<String> emptyArchive);
}
