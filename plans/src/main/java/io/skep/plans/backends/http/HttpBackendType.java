package io.skep.plans.backends.http;

import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.http.JdkHttpTransport;
import java.net.URI;
import java.time.Duration;
import java.util.Set;

/** The {@code http} backend block, for example {@code http { address = "https://state.example.org/shop" }}. */
public final class HttpBackendType implements BackendType {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public String name() {
        return "http";
    }

    @Override
    public Set<String> attributes() {
        return Set.of("address", "lock_address", "lock_method", "unlock_method", "update_method");
    }

    @Override
    public Set<String> requiredAttributes() {
        return Set.of("address");
    }

    @Override
    public RemoteBackend createBackend(BackendContext context) {
        URI address = context.address("address").orElseThrow();
        HttpSettings settings = new HttpSettings(
                forWorkspace(address, address, context),
                context.address("lock_address").map(lock -> forWorkspace(lock, address, context)),
                context.attribute("lock_method", "LOCK"),
                context.attribute("unlock_method", "UNLOCK"),
                context.attribute("update_method", "POST"));
        return new HttpBackend(
                settings,
                HttpSettings.authHeaders(context.environment()),
                JdkHttpTransport.forBackend(REQUEST_TIMEOUT));
    }

    /**
     * Returns an address adjusted for the workspace, by appending the workspace's name to its path. If the address is
     * under the state document's path, as lock addresses often are, the name is appended to the document's part
     * instead: {@code /shop/lock} becomes {@code /shop-staging/lock}.
     */
    private static URI forWorkspace(URI address, URI document, BackendContext context) {
        String path = address.getRawPath();
        String documentPath = document.getRawPath();
        String workspacePath = path.startsWith(documentPath + "/") && !documentPath.isEmpty()
                ? context.withWorkspaceSuffix(documentPath) + path.substring(documentPath.length())
                : context.withWorkspaceSuffix(path);
        String query = address.getRawQuery() == null ? "" : "?" + address.getRawQuery();
        return URI.create(address.getScheme() + "://" + address.getRawAuthority() + workspacePath + query);
    }

    /** Keeps few generations, because every write uploads all of them. */
    @Override
    public int retainedGenerations() {
        return 3;
    }
}
