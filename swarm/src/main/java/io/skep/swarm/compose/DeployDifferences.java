package io.skep.swarm.compose;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Warns where skep reads a stack differently from {@code docker stack deploy}. Used by one thread. */
public final class DeployDifferences {

    static final String SUMMARY = "Differs from docker stack deploy";

    private final List<String> files;
    private final Diagnostics problems;
    private final Set<Diagnostic> reported = new HashSet<>();
    private final Set<String> mergedServices = new HashSet<>();
    private final Set<SourceRange> overrides = new HashSet<>();
    private boolean dotEnvReported;

    /** @param files the stack's Compose files, in the order in which they are merged */
    public DeployDifferences(List<String> files, Diagnostics problems) {
        this.files = List.copyOf(files);
        this.problems = problems;
    }

    /** Reports a difference once, however many aliases repeat it. */
    public void warn(String detail, SourceRange place) {
        Diagnostic warning = Diagnostic.warning(SUMMARY, detail, place);
        if (reported.add(warning)) {
            problems.add(warning);
        }
    }

    /** Reports the first use of a variable that only {@code .env} sets. */
    public void usedDotEnv(String variable, SourceRange place) {
        if (!dotEnvReported) {
            dotEnvReported = true;
            warn(
                    "skep takes " + variable
                            + " from .env, as docker compose does, while docker stack deploy does not read .env."
                            + " For the same result in both, export the variables of that file.",
                    place);
        }
    }

    /** Records that several files define a service. */
    void merged(String service) {
        mergedServices.add(service);
    }

    public boolean isMerged(String service) {
        return mergedServices.contains(service);
    }

    /** Records that the variable at a place replaces a value of an earlier file. */
    void overrides(SourceRange place) {
        overrides.add(place);
    }

    public boolean isOverride(SourceRange place) {
        return overrides.contains(place);
    }

    /** Whether one place is in a Compose file that is merged over the file of the other. */
    public boolean isInLaterFile(SourceRange one, SourceRange other) {
        return files.contains(other.file()) && files.indexOf(one.file()) > files.indexOf(other.file());
    }
}
