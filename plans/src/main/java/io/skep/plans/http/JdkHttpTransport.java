package io.skep.plans.http;

import io.skep.plans.failure.UserError;
import io.skep.plans.log.DebugLog;
import io.skep.plans.text.Inspection;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Sends requests with the JDK's HTTP client, which is built on first use because most runs send none. Thread-safe. */
public final class JdkHttpTransport implements HttpTransport {

    private final Supplier<HttpClient.Builder> builder;
    private final Optional<Duration> requestTimeout;
    private @Nullable HttpClient client;

    private JdkHttpTransport(Supplier<HttpClient.Builder> builder, Optional<Duration> requestTimeout) {
        this.builder = builder;
        this.requestTimeout = requestTimeout;
    }

    /** Returns a transport for a state backend. It follows no redirects and applies the timeout to every request. */
    public static JdkHttpTransport forBackend(Duration requestTimeout) {
        return new JdkHttpTransport(() -> apiClient(Duration.ofSeconds(10)), Optional.of(requestTimeout));
    }

    /**
     * Returns a transport for a cloud API. It follows no redirects.
     *
     * @param caFile a PEM file of the only certificate authorities to trust; if empty, the JDK's are trusted
     */
    public static JdkHttpTransport forCloud(Optional<String> caFile) {
        return new JdkHttpTransport(
                () -> {
                    HttpClient.Builder api = apiClient(Duration.ofSeconds(15));
                    caFile.map(Path::of)
                            .map(JdkHttpTransport::sslContextTrusting)
                            .ifPresent(api::sslContext);
                    return api;
                },
                Optional.empty());
    }

    /** Returns a transport for public files. It follows redirects, except from HTTPS to HTTP. */
    public static JdkHttpTransport forDownloads() {
        return new JdkHttpTransport(
                () -> HttpClient.newBuilder()
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .connectTimeout(Duration.ofSeconds(20)),
                Optional.empty());
    }

    @Override
    public HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        return send(request, BodyHandlers.ofByteArray());
    }

    /** Sends a request and passes the response body to a handler, for instance to stream it. */
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        Inspection.refuse("send a request");
        HttpRequest timedRequest = requestTimeout
                .map(timeout -> HttpRequest.newBuilder(request, (_, _) -> true)
                        .timeout(timeout)
                        .build())
                .orElse(request);
        // The query is left out: a signed URL carries its credentials there.
        try (DebugLog.Call call = DebugLog.start(
                "http",
                String.valueOf(request.uri().getHost()),
                request.method() + " " + request.uri().getRawPath())) {
            HttpResponse<T> response = client().send(timedRequest, handler);
            call.ended("status " + response.statusCode());
            return response;
        }
    }

    private synchronized HttpClient client() {
        if (client == null) {
            client = builder.get().build();
        }
        return client;
    }

    /**
     * Returns a client builder that follows no redirects, because a redirect could send credentials to another server.
     */
    private static HttpClient.Builder apiClient(Duration connectTimeout) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout);
    }

    private static SSLContext sslContextTrusting(Path file) {
        try (InputStream pem = Files.newInputStream(file)) {
            KeyStore trustStore = KeyStore.getInstance(KeyStore.getDefaultType());
            trustStore.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trustStore.setCertificateEntry("authority" + trustStore.size(), certificate);
            }
            TrustManagerFactory trustManagerFactory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trustManagerFactory.init(trustStore);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trustManagerFactory.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new UserError("Cannot read the CA certificates in " + file + ": " + e.getMessage());
        }
    }
}
