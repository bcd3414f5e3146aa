package io.skep.provision.tls;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What is to be signed can be signed: where the authority's key is on another machine the plan is refused before anything is touched. */
public final class SigningKeyRule implements OrderRule {

    private static final String TLS = "tls";
    private static final String STANDING = "tls.certificate";

    @Override
    public String name() {
        return "KeysAreHere";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        if (AuthorityType.signs(planned.seen(CertificateAuthority.ADDRESS), planned.change(CertificateAuthority.ADDRESS))) {
            return List.of();
        }
        SortedSet<Address> unsigned = graph.steps().stream()
                .map(node -> node.step().address())
                .filter(address -> needsSignature(planned.change(address)))
                .collect(Collectors.toCollection(TreeSet::new));
        return unsigned.isEmpty()
                ? List.of()
                : List.of(Diagnostic.error(
                                "The authority's key is not here",
                                "A certificate is to be signed for "
                                        + unsigned.stream()
                                                .map(Address::toString)
                                                .collect(Collectors.joining(", "))
                                        + ", and the private key of the certificate authority is not on this machine.")
                        .withHint(SigningAuthority.ELSEWHERE + "."));
    }

    private static boolean needsSignature(Change change) {
        return switch (change.address().kind()) {
            case ClientType.KIND ->
                change instanceof Change.Create
                        || change instanceof Change.Replace
                        || (change instanceof Change.Update update
                                && update.differences().stream().anyMatch(SigningKeyRule::signed));
            case "engine" ->
                switch (change) {
                    case Change.Create create -> create.after().get(TLS) instanceof Entries;
                    case Change.Replace replace -> replace.after().get(TLS) instanceof Entries;
                    case Change.Update update ->
                        update.differences().stream()
                                .filter(each -> each.path().equals(STANDING)
                                        || each.path().equals("tls." + AuthoritySpec.ROTATION))
                                .anyMatch(SigningKeyRule::signed);
                    case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
                };
            default -> false;
        };
    }

    /** Where only the trusted authorities are others nothing is signed. */
    private static boolean signed(Difference difference) {
        return !difference.before().equals(Values.text(ServerCertificate.TRUSTS_OTHERS))
                && !difference.before().equals(Values.text(ClientType.TRUSTS_OTHERS));
    }
}
