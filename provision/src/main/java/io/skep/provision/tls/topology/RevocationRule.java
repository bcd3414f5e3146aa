package io.skep.provision.tls.topology;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.Revocation;
import io.skep.provision.tls.ServerCertificate;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps a removed client in the state until every engine rejects its certificate, and refuses a plan that cannot achieve that. */
public final class RevocationRule implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public Map<Address, String> defers(StepGraph graph, PlanContext plan) {
        List<Address> clients = Revocation.in(plan).clients();
        List<Address> engines = enginesWithTls(plan);
        Optional<Address> behind = engines.stream()
                .filter(engine -> plan.isDeferred(engine) || plan.awaitedHosts().contains(engine.host()))
                .findFirst();
        if (behind.isEmpty()) {
            return Map.of();
        }
        Map<Address, String> deferred = new TreeMap<>();
        String reason = "the engine on " + behind.get().label() + " may still accept ";
        clients.stream()
                .filter(client -> plan.change(client) instanceof Change.Delete)
                .forEach(client -> deferred.put(client, reason + "its certificate"));
        // A CA that no engine gets would only lock the clients out.
        if (engines.stream().allMatch(plan::isDeferred)
                && AuthorityType.changesTrust(plan.change(CertificateAuthority.ADDRESS))) {
            deferred.put(CertificateAuthority.ADDRESS, "no engine can get the new CA yet");
        }
        return deferred;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext plan) {
        Revocation revocation = Revocation.in(plan);
        if (revocation.clients().isEmpty() || plan.change(CertificateAuthority.ADDRESS) instanceof Change.Delete) {
            return List.of();
        }
        List<Address> engines = enginesWithTls(plan).stream()
                .filter(engine -> !(plan.change(engine) instanceof Change.Delete))
                .toList();
        List<StepGraph.Node> revoking = Stream.concat(Stream.of(CertificateAuthority.ADDRESS), engines.stream())
                .filter(address -> plan.change(address) instanceof Change.Update)
                .flatMap(address -> graph.steps(address).stream())
                .toList();
        revocation.clients().stream()
                .filter(client -> plan.change(client) instanceof Change.Delete)
                .flatMap(client -> graph.steps(client).stream())
                .forEach(removal -> revoking.forEach(step -> graph.require(removal, step)));
        return refusal(revocation, engines, plan).stream().toList();
    }

    private static Optional<Diagnostic> refusal(Revocation revocation, List<Address> engines, PlanContext plan) {
        boolean isSupplied = plan.spec(CertificateAuthority.ADDRESS)
                .filter(revocation::isSignerSuppliedBy)
                .isPresent();
        List<String> accepting = engines.stream()
                .filter(engine -> isSupplied ? keepsTls(engine, plan) : isLeftOut(engine, revocation, plan))
                .map(Address::label)
                .toList();
        if (accepting.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(EngineWarnings.CLIENT_NOT_REVOKED
                .about(
                        Stream.concat(Stream.of(CertificateAuthority.ADDRESS), revocation.clients().stream())
                                .toList(),
                        "Copies of the certificate of " + revocation.names() + " would still control Docker Engine on "
                                + Wording.list(accepting, 5) + ", because "
                                + (isSupplied
                                        ? "skep cannot replace a CA that you supply."
                                        : "this plan does not give every engine a new CA."))
                .withHint(
                        isSupplied
                                ? "In the same edit, put a CA with a new key into the ca block, or remove that block so"
                                        + " that skep generates one."
                                : "Edit clients in the tls block, and run `skep apply` without -target and -exclude."));
    }

    private static boolean keepsTls(Address engine, PlanContext plan) {
        return plan.spec(engine).flatMap(spec -> EngineSpec.of(spec).tls()).isPresent();
    }

    /** If no signer is trusted any more, an earlier apply has replaced the CA, and may not have reached this engine. */
    private static boolean isLeftOut(Address engine, Revocation revocation, PlanContext plan) {
        return plan.change(engine) instanceof Change.NoOp
                && !plan.isDeferred(engine)
                && (!revocation.signers().isEmpty() || !hasCurrentCa(plan.observed(engine)));
    }

    private static boolean hasCurrentCa(Observed engine) {
        return !(engine instanceof Observed.Present present)
                || Values.textOf(Values.entriesOf(present.values(), EngineSpec.TLS), EngineSpec.CERTIFICATE)
                        .map(ServerCertificate.VALID::equals)
                        .orElse(true);
    }

    private static List<Address> enginesWithTls(PlanContext plan) {
        return plan.addresses(Kinds.ENGINE).stream()
                .filter(engine -> plan.storedSpec(engine).get(EngineSpec.TLS) instanceof Entries)
                .toList();
    }
}
