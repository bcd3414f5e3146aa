package io.skep.cli.health;

import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that needs attention.
 *
 * @param severity an error if a host or the swarm is broken, and a warning for everything else, including services
 * @param check the kind of problem, as {@code docs/guides/doctor.md} lists them
 * @param message what is wrong, without a final period. It does not name the subject if that is a host.
 * @param detail the cause or the figures; may be empty
 * @param nextSteps what to do, in order; never empty
 */
public record Problem(
        Severity severity, String check, Subject subject, String message, String detail, List<NextStep> nextSteps) {

    /** What a problem can be about. */
    public enum SubjectKind {
        HOST,
        /** A node that skep does not manage. */
        NODE,
        SWARM,
        SERVICE,
        NETWORK,
        VOLUME,
        CERTIFICATE,
        RESOURCE,
        TOPOLOGY
    }

    /**
     * What a problem is about.
     *
     * @param name the name that commands accept; empty for the swarm and the topology
     * @param id the address of a host, or the ID of a node; otherwise the name
     */
    public record Subject(SubjectKind kind, String name, String id) {
        public static final Subject SWARM = of(SubjectKind.SWARM, "");
        public static final Subject TOPOLOGY = of(SubjectKind.TOPOLOGY, "");

        public static Subject of(SubjectKind kind, String name) {
            return new Subject(kind, name, name);
        }

        static Subject of(Address resource) {
            return of(SubjectKind.RESOURCE, resource.toString());
        }
    }

    public Problem {
        nextSteps = List.copyOf(nextSteps);
        if (nextSteps.isEmpty()) {
            throw new IllegalArgumentException("a problem needs a next step: " + message);
        }
    }

    public static Problem error(String check, Subject subject, String message, String detail, List<NextStep> steps) {
        return new Problem(Severity.ERROR, check, subject, message, detail, steps);
    }

    public static Problem warning(String check, Subject subject, String message, String detail, List<NextStep> steps) {
        return new Problem(Severity.WARNING, check, subject, message, detail, steps);
    }

    static List<NextStep> manual(String instruction) {
        return List.of(new NextStep.Manual(instruction));
    }

    /** Returns an instruction, followed by the steps that complete it. */
    static List<NextStep> manual(String instruction, List<NextStep> then) {
        return Stream.concat(manual(instruction).stream(), then.stream()).toList();
    }

    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /** Returns the name of the host that this is about, or an empty string. */
    public String host() {
        return subject.kind() == SubjectKind.HOST ? subject.name() : "";
    }

    /** Returns the message with its detail, without a final period. */
    public String description() {
        return (detail.isEmpty() ? message : message + ": " + detail).replaceFirst("\\.$", "");
    }

    /** Returns a sentence that names the subject and says what is wrong. */
    public String sentence() {
        return (host().isEmpty() ? description().replaceFirst("^the ", "The ") : host() + ": " + description()) + ".";
    }
}
