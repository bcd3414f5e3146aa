package io.skep.provision;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.resource.Address;
import io.skep.provision.archive.ArchiveBlock;
import io.skep.provision.archive.ArchiveType;
import io.skep.provision.bundle.BundledImagesRule;
import io.skep.provision.engine.EngineBlock;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.rules.EngineRestartWarnings;
import io.skep.provision.engine.rules.ManagerProxyWarning;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.ClientType;
import io.skep.provision.tls.EnginesBeforeClients;
import io.skep.provision.tls.SigningKeyRule;
import io.skep.provision.tls.TlsBlock;
import io.skep.provision.tls.TlsRestartWarning;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What this room offers: its kinds of resources, and the blocks that ask for them or are referred to. */
public final class ProvisionTypes {

    private ProvisionTypes() {}

    /** The kinds {@code engine archive tls client}. */
    public static List<ResourceType> resources() {
        return List.of(new EngineType(), new ArchiveType(), new AuthorityType(), new ClientType());
    }

    /** The blocks {@code engine archive tls}; a host's own engine is written inside its block. */
    public static List<BlockType> blocks() {
        return List.of(new EngineBlock(), new ArchiveBlock(), new TlsBlock());
    }

    /** The rules, in the order in which the planner runs them. */
    public static List<OrderRule> rules() {
        return List.of(
                new EnginesBeforeClients(),
                new SigningKeyRule(),
                new TlsRestartWarning(),
                new EngineRestartWarnings(),
                new BundledImagesRule(),
                new ManagerProxyWarning());
    }

    /**
     * The same resources with what no single block can say: where an engine has a certificate and nothing is written of the authority there is one with
     * usual settings, and such engines need it.
     */
    public static SortedMap<Address, Resource> completed(SortedMap<Address, Resource> resources) {
        TreeMap<Address, Resource> completed = new TreeMap<>(resources);
        Optional<String> rotation = TlsBlock.serversRotation(resources);
        completed.replaceAll((address, resource) ->
                address.kind().equals(EngineType.KIND) ? EngineType.signed(resource, rotation) : resource);
        boolean asked = completed.values().stream()
                .anyMatch(resource -> resource.needs().contains(CertificateAuthority.ADDRESS));
        if (asked && !completed.containsKey(CertificateAuthority.ADDRESS)) {
            TlsBlock.implied().forEach(resource -> completed.put(resource.address(), resource));
        }
        return completed;
    }
}
