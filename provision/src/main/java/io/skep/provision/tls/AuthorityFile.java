package io.skep.provision.tls;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the CA's certificates and private keys in one file in the data directory. The file is replaced atomically and
 * is readable only by its owner. The CA's outputs in the state never contain the keys.
 *
 * @param dataDirectory the topology's data directory
 */
record AuthorityFile(Path dataDirectory) {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String DIRECTORY_NAME = "tls";
    private static final String FILE_NAME = "authority.json";
    private static final String KEY = "key";
    private static final String PREVIOUS = "former";

    /** Returns the directory that holds all TLS files. */
    static Path directory(Path dataDirectory) {
        return dataDirectory.resolve(DIRECTORY_NAME);
    }

    Path path() {
        return directory(dataDirectory).resolve(FILE_NAME);
    }

    /** Returns the stored CA, or empty if the file does not exist. */
    Optional<CertificateAuthority> read() {
        return PrivateFiles.read(path()).map(this::parse);
    }

    private CertificateAuthority parse(String text) {
        try {
            JsonNode file = JSON.readTree(text);
            List<CaCertificate> previous = new ArrayList<>();
            for (JsonNode entry : file.path(PREVIOUS)) {
                previous.add(parseCertificate(entry));
            }
            return new CertificateAuthority(
                    parseCertificate(file),
                    previous,
                    Instant.parse(file.path(CertificateAuthority.SINCE).asString("")),
                    file.path(CertificateAuthority.ROTATED).asString(""),
                    file.path(CertificateAuthority.AFTER).asString(""));
        } catch (JacksonException | CertificateException | IOException | DateTimeException | NoSuchElementException e) {
            // The cause is dropped because it may quote the file, and therefore a private key.
            throw new UserError(path()
                    + " is damaged: it does not contain a valid certificate authority. Restore it from a backup, or move it"
                    + " away and change rotate { ca } in the tls block to create a new CA");
        }
    }

    private static CaCertificate parseCertificate(JsonNode node) throws CertificateException, IOException {
        X509Certificate certificate = Pem.parseCertificates(
                        node.path(CertificateAuthority.CERTIFICATE).asString(""))
                .getFirst();
        String key = node.path(KEY).asString("");
        return new CaCertificate(certificate, key.isEmpty() ? Optional.empty() : Optional.of(Pem.parsePrivateKey(key)));
    }

    void write(CertificateAuthority authority) {
        ObjectNode file = putCertificate(JSON.createObjectNode(), authority.root());
        file.put(CertificateAuthority.SINCE, authority.since().toString());
        file.put(CertificateAuthority.ROTATED, authority.rotation());
        file.put(CertificateAuthority.AFTER, authority.predecessorSerial());
        ArrayNode previous = file.putArray(PREVIOUS);
        authority.previous().forEach(entry -> putCertificate(previous.addObject(), entry));
        PrivateFiles.write(path(), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(file) + "\n");
    }

    private static ObjectNode putCertificate(ObjectNode node, CaCertificate root) {
        node.put(CertificateAuthority.CERTIFICATE, Pem.encode(root.certificate()));
        root.key().ifPresent(key -> node.put(KEY, Pem.encode(key)));
        return node;
    }

    void remove() {
        PrivateFiles.remove(directory(dataDirectory), FILE_NAME);
    }
}
