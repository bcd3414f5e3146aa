package io.skep.provision.tls.topology;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.tls.AuthoritySpec;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.ClientType;
import io.skep.provision.tls.ServerCertificate;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Rejects a plan that must sign certificates while the CA's private key is not on this machine. Without this rule, the
 * apply would fail only at the step that signs, after it had made other changes.
 */
public final class SigningKeyRule implements OrderRule {

    private static final String TLS = "tls";
    private static final String CERTIFICATE_STATUS_PATH = "tls.certificate";

    @Override
    public Stage stage() {
        return Stage.CHECKS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext planContext) {
        if (AuthorityType.canSignAfter(
                planContext.observed(CertificateAuthority.ADDRESS), planContext.change(CertificateAuthority.ADDRESS))) {
            return List.of();
        }
        SortedSet<Address> toSign = graph.steps().stream()
                .map(node -> node.step().address())
                .filter(address -> needsSignature(planContext.change(address)))
                .collect(Collectors.toCollection(TreeSet::new));
        return toSign.isEmpty()
                ? List.of()
                : List.of(Diagnostic.error(
                                "Missing CA private key",
                                "The plan must sign a certificate for "
                                        + toSign.stream().map(Address::toString).collect(Collectors.joining(", "))
                                        + ", but the private key of the certificate authority is not on this machine.")
                        .withHint(CertificateAuthority.MISSING_KEY_HINT + "."));
    }

    private static boolean needsSignature(Change change) {
        return switch (change.address().kind()) {
            case ClientType.KIND ->
                change instanceof Change.Create
                        || change instanceof Change.Replace
                        || (change instanceof Change.Update update
                                && update.differences().stream().anyMatch(SigningKeyRule::requiresNewCertificate));
            case Kinds.ENGINE ->
                switch (change) {
                    case Change.Create create -> create.after().get(TLS) instanceof Entries;
                    case Change.Replace replace -> replace.after().get(TLS) instanceof Entries;
                    case Change.Update update ->
                        update.differences().stream()
                                .filter(difference -> difference.path().equals(CERTIFICATE_STATUS_PATH)
                                        || difference.path().equals("tls." + AuthoritySpec.ROTATION))
                                .anyMatch(SigningKeyRule::requiresNewCertificate);
                    case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
                };
            default -> false;
        };
    }

    /** Returns whether a difference requires a new certificate. A change to the CA bundle alone does not. */
    private static boolean requiresNewCertificate(Difference difference) {
        return !difference.before().equals(Values.text(ServerCertificate.CA_BUNDLE_DIFFERS))
                && !difference.before().equals(Values.text(ClientType.CA_BUNDLE_DIFFERS));
    }
}
