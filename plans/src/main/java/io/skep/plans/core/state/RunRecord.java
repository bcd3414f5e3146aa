package io.skep.plans.core.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.resource.Address;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The history's entry for one run of a command that changed the state or the cluster.
 *
 * @param serial the serial of the state that the run wrote
 * @param locked whether the run held the state lock
 * @param ended empty if the run did not record its end
 * @param omittedChanges the number of changes beyond {@link #MAX_CHANGES}
 * @param findings what the run found by reading the cluster before and after its steps, the most pressing first; at
 *     most {@link #MAX_CHANGES}
 */
public record RunRecord(
        long serial,
        RunOrigin origin,
        long pid,
        boolean locked,
        Instant started,
        Optional<Instant> ended,
        Outcome outcome,
        List<RunChange> changes,
        int omittedChanges,
        List<RunFinding> findings,
        List<RunRelease> releases) {

    /** Bounds the size of a record. A new swarm of 500 hosts has about 1,500 changes. */
    public static final int MAX_CHANGES = 2000;

    /** How a run ended. */
    public enum Outcome {
        @JsonProperty("running")
        RUNNING,
        @JsonProperty("succeeded")
        SUCCEEDED,
        @JsonProperty("failed")
        FAILED,
        /** The user stopped it, and it ended in an orderly way. */
        @JsonProperty("interrupted")
        INTERRUPTED,
        /** It ended without recording a result. */
        @JsonProperty("killed")
        KILLED,
        /** It has not recorded a result, and took no lock that would show whether it is still running. */
        @JsonProperty("unknown")
        UNKNOWN
    }

    public RunRecord {
        omittedChanges += Math.max(0, changes.size() - MAX_CHANGES);
        changes = List.copyOf(changes.subList(0, Math.min(changes.size(), MAX_CHANGES)));
        findings = List.copyOf(findings.subList(0, Math.min(findings.size(), MAX_CHANGES)));
        releases = List.copyOf(releases.subList(0, Math.min(releases.size(), MAX_CHANGES)));
    }

    /** Returns the record of a run that has just opened its journal. */
    public static RunRecord begin(long serial, RunOrigin origin, boolean locked, JournalEntry.Opened opened) {
        return new RunRecord(
                serial,
                origin,
                opened.pid(),
                locked,
                opened.at(),
                Optional.empty(),
                Outcome.RUNNING,
                List.of(),
                /* omittedChanges= */ 0,
                List.of(),
                List.of());
    }

    public RunRecord withChanges(List<RunChange> planned) {
        return new RunRecord(
                serial,
                origin,
                pid,
                locked,
                started,
                ended,
                outcome,
                planned,
                /* omittedChanges= */ 0,
                findings,
                releases);
    }

    /** Returns a copy in which the change that creates or updates a service, or a command's last step for it, has this image. */
    public RunRecord withImage(Address service, String image) {
        Set<RunChange.Action> deploying = Set.of(
                RunChange.Action.CREATE, RunChange.Action.UPDATE, RunChange.Action.REPLACE, RunChange.Action.STEP);
        List<RunChange> known = new ArrayList<>(changes);
        for (int index = known.size() - 1; index >= 0; index--) {
            RunChange change = known.get(index);
            if (change.address().equals(service) && deploying.contains(change.action())) {
                known.set(index, change.withImage(image));
                break;
            }
        }
        return new RunRecord(
                serial, origin, pid, locked, started, ended, outcome, known, omittedChanges, findings, releases);
    }

    public RunRecord withFindings(List<RunFinding> found) {
        return new RunRecord(
                serial, origin, pid, locked, started, ended, outcome, changes, omittedChanges, found, releases);
    }

    public RunRecord withOutcome(Outcome newOutcome) {
        return new RunRecord(
                serial, origin, pid, locked, started, ended, newOutcome, changes, omittedChanges, findings, releases);
    }

    /** Returns a copy with the outcome and the progress that the run's journal shows. */
    public RunRecord withProgress(RunProgress progress, Optional<Instant> end) {
        return new RunRecord(
                serial,
                origin,
                pid,
                locked,
                started,
                end,
                progress.outcome(),
                progress.applyTo(changes),
                omittedChanges,
                findings,
                progress.releases());
    }
}
