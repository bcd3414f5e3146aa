package io.skep.swarm.engineapi;

import io.skep.plans.apply.RegistryCredentials;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Registry credentials for the {@code X-Registry-Auth} header of a request: a base64url-encoded JSON document, as
 * described under <i>Authentication</i> in the Engine API reference. The credentials are never printed or stored.
 */
public final class RegistryAuth {

    /** No credentials. The registry is accessed anonymously. */
    public static final RegistryAuth NONE = new RegistryAuth(Optional.empty());

    private final Optional<String> header;

    private RegistryAuth(Optional<String> header) {
        this.header = header;
    }

    /** Encodes the credentials for a registry server. */
    public static RegistryAuth of(String server, RegistryCredentials credentials) {
        ObjectNode document = EngineJson.object().put("serveraddress", server);
        credentials
                .revealToken()
                .ifPresentOrElse(
                        token -> document.put("identitytoken", token),
                        () -> document.put("username", credentials.user())
                                .put("password", credentials.revealPassword()));
        byte[] json = EngineJson.write(document).getBytes(StandardCharsets.UTF_8);
        return new RegistryAuth(Optional.of(Base64.getUrlEncoder().encodeToString(json)));
    }

    /** Returns the header value, or empty if no header should be sent. */
    Optional<String> header() {
        return header;
    }

    @Override
    public String toString() {
        return "(registry credentials)";
    }
}
