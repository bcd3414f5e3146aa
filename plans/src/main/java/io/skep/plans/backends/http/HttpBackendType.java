package io.skep.plans.backends.http;

import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.backends.remote.RemoteBackend;
import io.skep.plans.http.JdkHttpTransport;
import java.net.URI;
import java.time.Duration;
import java.util.Set;

/** The {@code http} backend block, for example {@code http { address = "https://state.example.org/shop" }}. */
public final class HttpBackendType implements BackendType {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Override
    public String name() {
        return "http";
    }

    @Override
    public Set<String> attributes() {
        return Set.of("address", "lock_address", "lock_method", "unlock_method", "update_method");
    }

    @Override
    public Set<String> required() {
        return Set.of("address");
    }

    @Override
    public RemoteBackend depot(Asked asked) {
        URI address = asked.address("address").orElseThrow();
        HttpSettings settings = new HttpSettings(
                inWorkspace(address, address, asked),
                asked.address("lock_address").map(lock -> inWorkspace(lock, address, asked)),
                asked.word("lock_method", "LOCK"),
                asked.word("unlock_method", "UNLOCK"),
                asked.word("update_method", "POST"));
        return new HttpBackend(
                settings, HttpSettings.headers(asked.environment()), JdkHttpTransport.forBackend(PATIENCE));
    }

    /**
     * Returns the workspace's variant of an address. An address below the state document, as lock addresses often are,
     * moves below the workspace's document.
     */
    private static URI inWorkspace(URI address, URI document, Asked asked) {
        String path = address.getRawPath();
        String above = document.getRawPath();
        String moved = path.startsWith(above + "/") && !above.isEmpty()
                ? asked.inWorkspace(above) + path.substring(above.length())
                : asked.inWorkspace(path);
        String query = address.getRawQuery() == null ? "" : "?" + address.getRawQuery();
        return URI.create(address.getScheme() + "://" + address.getRawAuthority() + moved + query);
    }

    /** Keeps few generations, because every write uploads all of them. */
    @Override
    public int generations() {
        return 3;
    }
}
