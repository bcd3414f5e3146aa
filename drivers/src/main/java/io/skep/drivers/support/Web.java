package io.skep.drivers.support;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The JDK's HTTP client, made at the first request: most runs of skep never ask a cloud. */
public final class Web implements Wire {

    private final Optional<String> authorities;
    private @Nullable HttpClient client;

    /** @param authorities file of the certificates that the cloud's own must be signed by; empty: as Java knows them */
    public Web(Optional<String> authorities) {
        this.authorities = authorities;
    }

    @Override
    public HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
        return client().send(request, BodyHandlers.ofByteArray());
    }

    private synchronized HttpClient client() {
        HttpClient there = client;
        if (there == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(15));
            authorities.map(Path::of).map(Web::trusting).ifPresent(builder::sslContext);
            there = builder.build();
            client = there;
        }
        return there;
    }

    private static SSLContext trusting(Path file) {
        try (InputStream pem = Files.newInputStream(file)) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("authority" + trusted.size(), each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException unreadable) {
            throw new UserError("The certificates of " + file + " cannot be read: " + unreadable.getMessage());
        }
    }
}
