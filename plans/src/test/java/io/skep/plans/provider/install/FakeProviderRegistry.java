package io.skep.plans.provider.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.skep.plans.text.Digests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bouncycastle.bcpg.ArmoredOutputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentSignerBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPKeyPair;
import tools.jackson.databind.json.JsonMapper;

/** A provider registry on loopback, which also serves its packages as a network mirror under {@code /mirror}. */
final class FakeProviderRegistry implements AutoCloseable {

    static final String OTHER_PLATFORM = "zh:" + "ab".repeat(32);

    /** The responses by path. */
    final Map<String, HttpHandler> routes = new ConcurrentHashMap<>();
    /** The path of each request, followed by its credentials. */
    final List<String> requests = new CopyOnWriteArrayList<>();
    /** The keys that the next release lists. */
    List<String> keys = List.of(armored(key(2)), armored(key(1)));

    private final Map<String, List<String>> versions = new HashMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    FakeProviderRegistry() throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                requests.add((path + " "
                                + String.join(
                                        "", exchange.getRequestHeaders().getOrDefault("Authorization", List.of())))
                        .strip());
                routes.getOrDefault(path, status(404)).handle(exchange);
            }
        });
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        json("/.well-known/terraform.json", Map.of("providers.v1", "/v1/"));
    }

    String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** Publishes a signed release of {@code NAMESPACE/TYPE}, whose executable holds its version. */
    void publish(String name, String version) {
        publish(
                name,
                version,
                zip(Map.of(
                        "terraform-provider-" + name.replaceFirst(".*/", "") + "_v" + version,
                        version,
                        "docs/LICENSE",
                        "Free")));
    }

    void publish(String name, String version, byte[] zip) {
        String files = "/files/" + name + "/" + version;
        String digest = Digests.hex("SHA-256", zip);
        byte[] sums = (OTHER_PLATFORM.substring(3) + "  other.zip\n" + digest + "  this.zip\n").getBytes(UTF_8);
        serve(files + ".zip", zip);
        serve(files + ".sums", sums);
        serve(files + ".sig", sign(sums, key(1)));
        json(
                "/v1/" + name + "/" + version + "/download/" + ProviderRelease.PLATFORM.replace('_', '/'),
                Map.of(
                        "filename",
                        "this.zip",
                        "shasum",
                        digest,
                        "download_url",
                        files + ".zip?signature=hidden",
                        "shasums_url",
                        "http://" + host() + files + ".sums",
                        "shasums_signature_url",
                        files + ".sig",
                        "signing_keys",
                        Map.of(
                                "gpg_public_keys",
                                keys.stream()
                                        .map(key -> Map.of("ascii_armor", key))
                                        .toList())));
        List<String> known = versions.computeIfAbsent(name, _ -> new ArrayList<>());
        known.add(version);
        json(
                "/v1/" + name + "/versions",
                Map.of(
                        "versions",
                        known.stream()
                                .map(each -> Map.of(
                                        "version",
                                        each,
                                        "protocols",
                                        List.of("5.0"),
                                        "platforms",
                                        List.of(Map.of("os", "plan9", "arch", "arm"))))
                                .toList()));
        String mirror = "/mirror/registry.terraform.io/" + name + "/";
        Map<String, Object> index = new HashMap<>();
        known.forEach(each -> index.put(each, Map.of()));
        json(mirror + "index.json", Map.of("versions", index));
        json(
                mirror + version + ".json",
                Map.of(
                        "archives",
                        Map.of(
                                ProviderRelease.PLATFORM,
                                Map.of("url", version + ".zip", "hashes", List.of("zh:" + digest)))));
        serve(mirror + version + ".zip", zip);
    }

    void json(String path, Object value) {
        serve(path, JsonMapper.shared().writeValueAsBytes(value));
    }

    void serve(String path, byte[] body) {
        routes.put(path, exchange -> {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        });
    }

    void redirect(String path, String location) {
        routes.put(path, exchange -> {
            exchange.getResponseHeaders().add("Location", location);
            exchange.sendResponseHeaders(302, -1);
        });
    }

    static HttpHandler status(int status) {
        return exchange -> exchange.sendResponseHeaders(status, -1);
    }

    static void sendPart(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 1000);
        exchange.getResponseBody().write(new byte[10]);
        exchange.getResponseBody().flush();
    }

    static byte[] zip(Map<String, String> files) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(0);
            for (Map.Entry<String, String> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTime(0);
                zip.putNextEntry(entry);
                zip.write(file.getValue().getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static PGPKeyPair key(long seed) {
        byte[] secret = new byte[32];
        new Random(seed).nextBytes(secret);
        Ed25519PrivateKeyParameters key = new Ed25519PrivateKeyParameters(secret);
        try {
            return new BcPGPKeyPair(
                    4,
                    PublicKeyAlgorithmTags.EDDSA_LEGACY,
                    new AsymmetricCipherKeyPair(key.generatePublicKey(), key),
                    Date.from(Instant.EPOCH));
        } catch (PGPException e) {
            throw new IllegalStateException(e);
        }
    }

    static String armored(PGPKeyPair key) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ArmoredOutputStream armor = new ArmoredOutputStream(bytes)) {
            key.getPublicKey().encode(armor);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toString(UTF_8);
    }

    static byte[] sign(byte[] document, PGPKeyPair key) {
        try {
            PGPSignatureGenerator generator = new PGPSignatureGenerator(
                    new BcPGPContentSignerBuilder(key.getPublicKey().getAlgorithm(), HashAlgorithmTags.SHA256),
                    key.getPublicKey());
            generator.init(PGPSignature.BINARY_DOCUMENT, key.getPrivateKey());
            generator.update(document);
            return generator.generate().getEncoded();
        } catch (IOException | PGPException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
