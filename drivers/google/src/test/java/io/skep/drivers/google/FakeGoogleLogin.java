package io.skep.drivers.google;

import com.google.gson.JsonObject;
import io.skep.drivers.contract.InjectedFaults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The mock's token server, and a service account key that names it. */
final class FakeGoogleLogin implements AutoCloseable {

    static final String TOKEN_PATH = "/token";

    private static final String PRIVATE_KEY = generateKey();

    final Path keyFile;

    /** Whether the key has been revoked. */
    volatile boolean revoked;

    private final InjectedFaults faults;
    private final Set<String> validHeaders = new HashSet<>();
    private int issuedTokens;

    FakeGoogleLogin(String serverUrl, InjectedFaults faults) {
        this.faults = faults;
        JsonObject key = new JsonObject();
        key.addProperty("type", "service_account");
        key.addProperty("project_id", "acme");
        key.addProperty("client_id", "1");
        key.addProperty("client_email", "skep@acme.iam.gserviceaccount.com");
        key.addProperty("private_key_id", "1");
        key.addProperty("private_key", PRIVATE_KEY);
        key.addProperty("token_uri", serverUrl + TOKEN_PATH);
        try {
            keyFile = Files.writeString(Files.createTempFile("google-key", ".json"), key.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    JsonObject issueToken() {
        if (revoked) {
            throw new FakeComputeException(400, "invalid_grant", "Invalid JWT Signature.");
        }
        issuedTokens++;
        String token = "token-" + issuedTokens;
        validHeaders.add("Bearer " + token);
        JsonObject response = new JsonObject();
        response.addProperty("access_token", token);
        response.addProperty("token_type", "Bearer");
        response.addProperty("expires_in", 3599);
        return response;
    }

    void authenticate(@Nullable String header) {
        if (faults.expiresToken()) {
            validHeaders.clear();
        }
        if (!validHeaders.contains(header)) {
            throw new FakeComputeException(401, "authError", "Request had invalid authentication credentials.");
        }
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(keyFile);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String generateKey() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            // Every new driver signs a token request, which a short key keeps fast.
            generator.initialize(1024);
            return "-----BEGIN PRIVATE KEY-----\n"
                    + Base64.getMimeEncoder()
                            .encodeToString(
                                    generator.generateKeyPair().getPrivate().getEncoded())
                    + "\n-----END PRIVATE KEY-----\n";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
