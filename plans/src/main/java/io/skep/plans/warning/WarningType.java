package io.skep.plans.warning;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Risk;
import io.skep.plans.hcl.diagnostic.WarningTag;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The declaration of one kind of warning. {@code skep explain} and the reference page show it, and it creates the
 * occurrences. Declare it as a public constant of a class that the catalog lists.
 *
 * @param id lowercase words joined by dashes. Topologies accept the warning by it, so a released ID never changes.
 * @param title the summary of an occurrence, without a period
 * @param cause full sentences on when skep warns, and on what happens if nothing is done
 * @param remedy full sentences on what to do, and on when to accept the warning instead
 * @param refuses whether an occurrence stops a run unless the user accepts it. See {@link Diagnostic#withoutRefusal}.
 * @param raisedByPlans whether reading the topology or planning raises it, as opposed to an apply or another command
 * @param remainingWork see {@link #leaving}
 */
public record WarningType(
        String id,
        Risk risk,
        String title,
        String cause,
        String remedy,
        boolean refuses,
        boolean raisedByPlans,
        Optional<String> remainingWork) {
    /** Declares a warning about data, exposure, an outage, a lock-out or an apply that will fail. */
    public static WarningType hazard(Risk risk, String id, String title, String cause, String remedy) {
        if (!risk.isHazard()) {
            throw new IllegalArgumentException("a hazard needs a risk: " + id);
        }
        return new WarningType(id, risk, title, cause, remedy, risk.needsConsent(), true, Optional.empty());
    }

    /** Declares a warning that endangers nothing. */
    public static WarningType notice(String id, String title, String cause, String remedy) {
        return new WarningType(id, Risk.NONE, title, cause, remedy, false, true, Optional.empty());
    }

    /**
     * Returns this declaration for a warning that an apply or another command raises. No command holds it back, and a
     * plan does not report its acceptance as unused.
     */
    public WarningType outsidePlans() {
        return new WarningType(id, risk, title, cause, remedy, refuses, false, remainingWork);
    }

    /** Returns this declaration for a hazard that lets a run go on, because the user has asked for it or skep cannot change it. */
    public WarningType withoutRefusal() {
        return new WarningType(id, risk, title, cause, remedy, false, raisedByPlans, remainingWork);
    }

    /** Returns this declaration for an outage that needs consent, because the run is known not to achieve what it should. */
    public WarningType refusing() {
        return new WarningType(id, risk, title, cause, remedy, true, raisedByPlans, remainingWork);
    }

    /**
     * Returns this declaration for a warning after which the cluster may not match the topology, although the apply succeeds.
     * The apply then ends by saying so.
     *
     * @param work full sentences on what is left, and on how to finish it
     */
    public WarningType leaving(String work) {
        return new WarningType(id, risk, title, cause, remedy, refuses, raisedByPlans, Optional.of(work));
    }

    /** Creates an occurrence that is about no resource, so that only the whole topology can accept it. */
    public Diagnostic of(String detail) {
        return about(List.of(), detail);
    }

    /** Creates an occurrence at a place in a file. The block around that place can accept it. */
    public Diagnostic at(SourceRange subject, String detail) {
        return of(detail).at(subject);
    }

    /** Creates an occurrence that the block of a resource can accept. */
    public Diagnostic about(Address resource, String detail) {
        return about(List.of(resource), detail);
    }

    /** Creates an occurrence that the block of any of these resources can accept. */
    public Diagnostic about(Collection<Address> resources, String detail) {
        return insteadOf(Diagnostic.error(title, detail), resources);
    }

    /** Returns an error as a warning of this kind, with the error's own summary and texts. */
    public Diagnostic insteadOf(Diagnostic error, Address... resources) {
        return insteadOf(error, List.of(resources));
    }

    /** Returns an error as a warning of this kind, with the error's own summary and texts. */
    public Diagnostic insteadOf(Diagnostic error, Collection<Address> resources) {
        List<String> addresses =
                resources.stream().distinct().sorted().map(Address::toString).toList();
        return error.asWarning(new WarningTag(id, risk, addresses, refuses));
    }

    /** Returns whether a diagnostic is an occurrence of this warning. */
    public boolean matches(Diagnostic diagnostic) {
        return diagnostic.tag().filter(tag -> tag.id().equals(id)).isPresent();
    }

    /** Returns the text that follows the summary of each occurrence, such as {@code [hazard: public-port]}. */
    public String label() {
        return new WarningTag(id, risk, List.of()).label();
    }
}
