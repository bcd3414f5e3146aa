package io.skep.provision.tls.topology;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.provision.tls.AuthoritySpec;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.Revocation;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replaces the CA when a plan takes a client's certificate away, by listing its key as revoked in the CA's spec. The list stays in the
 * spec until the next revocation, so that later plans are empty.
 */
public final class ImpliedCaRotation implements PlannedImplication {

    @Override
    public Topology assume(Topology topology, SortedMap<Address, ResourceState> state) {
        ResourceState stored = state.get(CertificateAuthority.ADDRESS);
        return stored == null
                ? topology
                : with(
                        topology,
                        stored.spec().get(AuthoritySpec.REVOKED),
                        stored.spec().get(AuthoritySpec.REVOKED_FOR));
    }

    @Override
    public Topology addTo(Topology topology, SortedMap<Address, ResourceState> state, PlannedImplication.Draft draft) {
        if (!state.containsKey(CertificateAuthority.ADDRESS)) {
            return topology;
        }
        Revocation revocation = Revocation.in(draft.changes());
        return revocation.signers().isEmpty()
                        || revocation.isSignerSuppliedBy(topology.spec(CertificateAuthority.ADDRESS))
                ? assume(topology, state)
                : with(topology, Values.texts(revocation.signers()), Values.text(revocation.names()));
    }

    private static Topology with(Topology topology, Value signers, Value clients) {
        if (signers instanceof Value.Nothing) {
            return topology;
        }
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        resources.computeIfPresent(
                CertificateAuthority.ADDRESS,
                (_, ca) -> ca.withSpec(
                        ca.spec().with(AuthoritySpec.REVOKED, signers).with(AuthoritySpec.REVOKED_FOR, clients)));
        return topology.with(resources);
    }
}
