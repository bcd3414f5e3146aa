package io.skep.cli.health;

import io.skep.plans.core.model.Difference;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.problem.Problem;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.CertificateStatus;
import io.skep.provision.tls.ClientType;
import io.skep.provision.tls.ServerCertificate;
import io.skep.swarm.health.CertificateExpiry;
import io.skep.swarm.health.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A certificate of the swarm or of the TLS resources, with its expiry and its problem, if it has one.
 *
 * @param id the address of its resource; for the swarm's CA, the swarm's ID
 * @param expires empty if the certificate is missing
 */
public record CertificateHealth(
        Purpose kind, String name, String id, Optional<Instant> expires, Optional<Problem> problem) {

    /** What a certificate is for. */
    public enum Purpose {
        SWARM_CA,
        NODE,
        TLS_CA,
        ENGINE,
        CLIENT
    }

    private static final String CHECK = "certificate";
    private static final Duration CA_NOTICE = Duration.ofDays(30);

    /** An engine renews its node certificate by itself, so only the last day is a reason to worry. */
    private static final Duration NODE_NOTICE = Duration.ofDays(1);

    private static final Map<String, Purpose> BY_RESOURCE_KIND =
            Map.of(AuthorityType.KIND, Purpose.TLS_CA, Kinds.ENGINE, Purpose.ENGINE, ClientType.KIND, Purpose.CLIENT);

    static List<CertificateHealth> judgeAll(HealthInputs inputs, Remedies remedies) {
        List<CertificateHealth> all = new ArrayList<>();
        inputs.swarm()
                .ifPresent(swarm -> swarm.caExpiry()
                        .ifPresent(expiry -> all.add(new CertificateHealth(
                                Purpose.SWARM_CA,
                                "swarm",
                                swarm.id(),
                                Optional.of(expiry),
                                ending(
                                        "swarm",
                                        "The swarm CA certificate",
                                        expiry,
                                        inputs.now(),
                                        CA_NOTICE,
                                        Problem.manual("Change rotate.ca in the swarm block.", remedies.apply()))))));
        inputs.cluster().ifPresent(cluster -> {
            cluster.swarm().stream()
                    .flatMap(swarm -> swarm.nodes().stream())
                    .forEach(node ->
                            node.certificateExpiry().ifPresent(expiry -> all.add(ofNode(node, expiry, inputs.now()))));
            cluster.state().resources().keySet().stream()
                    .filter(address -> BY_RESOURCE_KIND.containsKey(address.kind()))
                    .map(address -> ofResource(address, cluster, remedies))
                    .filter(found -> found.expires.isPresent() || found.problem.isPresent())
                    .forEach(all::add);
        });
        return all;
    }

    private static CertificateHealth ofNode(NodeStatus node, Instant expiry, Instant now) {
        return new CertificateHealth(
                Purpose.NODE,
                node.name(),
                node.host().map(host -> host.node().toString()).orElse(node.id()),
                Optional.of(expiry),
                ending(
                        node.name(),
                        "The certificate of node " + node.name(),
                        expiry,
                        now,
                        NODE_NOTICE,
                        Problem.manual("Check that the host can reach a manager, so that its engine can renew it.")));
    }

    /** Returns an error if a certificate has expired, or a warning if it expires within {@code notice}. */
    private static Optional<Problem> ending(
            String name, String title, Instant expiry, Instant now, Duration notice, List<NextStep> steps) {
        boolean expired = !expiry.isAfter(now);
        return Optional.of(problem(expired, name, title + (expired ? " expired at " : " expires at ") + expiry, steps))
                .filter(_ -> expiry.isBefore(now.plus(notice)));
    }

    private static CertificateHealth ofResource(Address address, ClusterReading cluster, Remedies remedies) {
        Purpose kind = Objects.requireNonNull(BY_RESOURCE_KIND.get(address.kind()));
        Entries outputs = cluster.refresh().context().outputs(address);
        return new CertificateHealth(
                kind,
                address.label(),
                address.toString(),
                expiry(outputs)
                        .filter(expiry -> !expiry.isEmpty())
                        .map(Instant::parse)
                        .or(() -> Values.textOf(outputs, ClientType.CERTIFICATE).flatMap(CertificateExpiry::parse)),
                status(address, cluster.observed(address))
                        .filter(status -> !status.equals(ServerCertificate.VALID))
                        .map(status -> problem(
                                /* isError= */ kind == Purpose.ENGINE && !CertificateStatus.EXPIRING.matches(status),
                                address.label(),
                                describe(kind, address, status),
                                remedies.apply())));
    }

    private static Problem problem(boolean isError, String name, String message, List<NextStep> steps) {
        return new Problem(
                isError ? Severity.ERROR : Severity.WARNING,
                CHECK,
                Problem.Subject.of(Problem.SubjectKind.CERTIFICATE, name),
                message,
                /* detail= */ "",
                steps);
    }

    /** Returns the expiry time from a resource's outputs. */
    public static Optional<String> expiry(Entries outputs) {
        return Values.textOf(outputs, "certificate_expires").or(() -> Values.textOf(outputs, "expires"));
    }

    /** Returns the status of a resource's certificate in its stored wording, or empty if it has none. */
    public static Optional<String> status(Address address, Observed observed) {
        return BY_RESOURCE_KIND.containsKey(address.kind())
                        && observed instanceof Observed.Present(Entries values, Entries _)
                ? Values.textOf(address.is(Kinds.ENGINE) ? Values.entriesOf(values, "tls") : values, CHECK)
                : Optional.empty();
    }

    /** Returns whether an attribute is a certificate's status, which changes with time alone and so is not drift. */
    static boolean isStatus(Address address, String path) {
        return BY_RESOURCE_KIND.containsKey(address.kind()) && (path.equals(CHECK) || path.equals("tls." + CHECK));
    }

    /** Returns a difference as a plan shows it: in words, if it is one of a certificate's status. */
    public static Difference inWords(Address address, Difference difference) {
        if (isStatus(address, difference.path()) && difference.before() instanceof Value.Text(String status)) {
            Value words = Values.text(CertificateStatus.describe(status));
            return new Difference(difference.path(), words, difference.after(), difference.forcesReplacement());
        }
        return difference;
    }

    private static String describe(Purpose kind, Address address, String status) {
        String subject = switch (kind) {
            case ENGINE -> "The certificate of the engine on " + address.label();
            case CLIENT -> "The certificate of client " + address.name();
            default -> "The certificate authority";
        };
        if (CertificateStatus.of(status)
                .filter(CertificateStatus::startsWithVerb)
                .isPresent()) {
            return subject + " " + CertificateStatus.describe(status);
        }
        return subject + (kind == Purpose.TLS_CA ? ": " : " is ") + CertificateStatus.describe(status);
    }
}
