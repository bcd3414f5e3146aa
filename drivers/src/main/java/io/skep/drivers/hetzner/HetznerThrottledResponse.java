package io.skep.drivers.hetzner;

import io.skep.plans.http.HttpTransport;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * A response with status 429 that asks for a useful wait. Hetzner's {@code RateLimit-Reset} tells when the whole limit
 * is available again, which is an hour later, although a project regains one request every second.
 */
record HetznerThrottledResponse(HttpResponse<byte[]> original) implements HttpResponse<byte[]> {
    private static final HttpHeaders WAIT = HttpHeaders.of(Map.of("Retry-After", List.of("30")), (_, _) -> true);

    static HttpTransport wrap(HttpTransport transport) {
        return request -> {
            HttpResponse<byte[]> response = transport.send(request);
            return response.statusCode() == 429 ? new HetznerThrottledResponse(response) : response;
        };
    }

    @Override
    public HttpHeaders headers() {
        return original.headers().firstValue("Retry-After").isPresent() ? original.headers() : WAIT;
    }

    @Override
    public int statusCode() {
        return original.statusCode();
    }

    @Override
    public HttpRequest request() {
        return original.request();
    }

    @Override
    public Optional<HttpResponse<byte[]>> previousResponse() {
        return original.previousResponse();
    }

    @Override
    public byte[] body() {
        return original.body();
    }

    @Override
    public Optional<SSLSession> sslSession() {
        return original.sslSession();
    }

    @Override
    public URI uri() {
        return original.uri();
    }

    @Override
    public HttpClient.Version version() {
        return original.version();
    }
}
