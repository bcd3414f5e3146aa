package io.skep.swarm.stack.compose;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.warning.StackWarnings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Warns where skep reads a stack differently from {@code docker stack deploy}. Not thread-safe. */
public final class DeployDifferences {

    private final List<String> files;
    private final Diagnostics diagnostics;
    private final Set<Diagnostic> reported = new HashSet<>();
    private final Set<String> mergedServices = new HashSet<>();
    private final Set<SourceRange> overrides = new HashSet<>();

    /**
     * Creates a reporter for one stack.
     *
     * @param files the stack's Compose files, in the order in which they are merged
     */
    public DeployDifferences(List<String> files, Diagnostics diagnostics) {
        this.files = List.copyOf(files);
        this.diagnostics = diagnostics;
    }

    /** Reports a difference once, even if YAML aliases repeat the value. */
    public void warn(String detail, SourceRange location) {
        Diagnostic warning = StackWarnings.DIFFERS_FROM_STACK_DEPLOY.at(location, detail);
        if (reported.add(warning)) {
            diagnostics.add(warning);
        }
    }

    /** Records that several files define a service. */
    void recordMerged(String service) {
        mergedServices.add(service);
    }

    public boolean isMerged(String service) {
        return mergedServices.contains(service);
    }

    /** Records that the variable at this location overrides a value from an earlier file. */
    void recordOverride(SourceRange location) {
        overrides.add(location);
    }

    public boolean isOverride(SourceRange location) {
        return overrides.contains(location);
    }

    /** Returns whether {@code location} is in a Compose file that is merged later than the file of {@code other}. */
    public boolean isInLaterFile(SourceRange location, SourceRange other) {
        return files.contains(other.file()) && files.indexOf(location.file()) > files.indexOf(other.file());
    }
}
