package io.skep.provision.tls.topology;

import io.skep.plans.core.keys.KeyUsage;
import io.skep.plans.core.state.State;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.facts.TopologyFacts;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.ClientType;
import java.nio.file.Path;

/**
 * Determines which key files in a workspace's data directory are still used by the hosts, the CA or the clients in a
 * state.
 */
public record TopologyKeyUsage(Path dataDirectory) implements KeyUsage {
    @Override
    public boolean hasCurrentCa(State state) {
        return CertificateAuthority.isCurrent(dataDirectory, state);
    }

    @Override
    public boolean isInUse(State state, String file) {
        String[] parts = file.split("/", -1);
        if (parts[0].equals(GeneratedKeys.TLS)) {
            // A file directly in tls/ belongs to the CA. A file in tls/NAME/ belongs to the client NAME.
            Address owner = parts.length == 2 ? CertificateAuthority.ADDRESS : Address.of(ClientType.KIND, parts[1]);
            return state.resource(owner).isPresent();
        }
        String key = "/" + file.replaceFirst("\\.pub$", "");
        // A host whose creation is unfinished may already have the key installed, although its outputs do not name the
        // key yet.
        return state.resources().values().stream()
                .filter(resource ->
                        resource.address().is(Kinds.HOST) || resource.address().is(Kinds.CLOUD_INIT))
                .anyMatch(host -> host.isPending()
                        || TopologyFacts.Host.of(host.outputs()).key().endsWith(key));
    }
}
