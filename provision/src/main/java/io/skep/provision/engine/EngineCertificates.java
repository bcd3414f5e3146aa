package io.skep.provision.engine;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.topology.TlsBlock;
import java.util.Optional;
import java.util.SortedMap;

/** Connects the engines that have a certificate to the certificate authority. */
public final class EngineCertificates {

    private EngineCertificates() {}

    /** Makes those engines depend on the authority, and adds one with default settings if the topology configures none. */
    public static void addAuthority(SortedMap<Address, Resource> resources) {
        Optional<Value> rotation = TlsBlock.serversRotation(resources);
        resources.replaceAll((address, resource) ->
                address.is(Kinds.ENGINE) ? EngineType.withCertificateAuthority(resource, rotation) : resource);
        boolean needsAuthority = resources.values().stream()
                .anyMatch(resource -> resource.dependencies().contains(CertificateAuthority.ADDRESS));
        if (needsAuthority && !resources.containsKey(CertificateAuthority.ADDRESS)) {
            TlsBlock.defaultResources().forEach(resource -> resources.put(resource.address(), resource));
        }
    }
}
