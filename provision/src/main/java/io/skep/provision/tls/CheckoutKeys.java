package io.skep.provision.tls;

import io.skep.plans.core.keys.KeyUsage;
import io.skep.plans.core.state.State;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;

/** Relates the files in a workspace's data directory to hosts, the CA and its clients. */
public record CheckoutKeys(Path dataDirectory) implements KeyUsage {
    @Override
    public boolean hasCurrentCa(State state) {
        return CertificateAuthority.isCurrent(dataDirectory, state);
    }

    @Override
    public boolean isInUse(State state, String file) {
        String[] parts = file.split("/", -1);
        if (parts[0].equals(GeneratedKeys.TLS)) {
            Address owner = parts.length == 2 ? CertificateAuthority.ADDRESS : Address.of(ClientType.KIND, parts[1]);
            return state.resource(owner).isPresent();
        }
        String key = "/" + file.replaceFirst("\\.pub$", "");
        // A pending host may have the key installed before its outputs say so.
        return state.resources().values().stream()
                .filter(each -> each.address().kind().equals("host"))
                .anyMatch(host -> host.isPending()
                        || Values.textOf(host.outputs(), "key").orElse("").endsWith(key));
    }
}
