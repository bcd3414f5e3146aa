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
 * Where the authority's keys are kept: one file in skep's own folder, replaced as a whole, for the owner alone. Nothing else holds them.
 *
 * @param ownFolder of the topology
 */
record AuthorityFile(Path ownFolder) {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String FOLDER = "tls";
    private static final String NAME = "authority.json";
    private static final String KEY = "key";
    private static final String FORMER = "former";

    /** The folder of all that this package keeps there. */
    static Path folder(Path ownFolder) {
        return ownFolder.resolve(FOLDER);
    }

    Path path() {
        return folder(ownFolder).resolve(NAME);
    }

    /** What is kept; empty where there is no file. */
    Optional<CertificateAuthority> read() {
        return PrivateFiles.read(path()).map(this::read);
    }

    private CertificateAuthority read(String text) {
        try {
            JsonNode file = JSON.readTree(text);
            List<CaCertificate> former = new ArrayList<>();
            for (JsonNode each : file.path(FORMER)) {
                former.add(root(each));
            }
            return new CertificateAuthority(
                    root(file),
                    former,
                    Instant.parse(file.path(CertificateAuthority.SINCE).asString("")),
                    file.path(CertificateAuthority.ROTATED).asString(""),
                    file.path(CertificateAuthority.AFTER).asString(""));
        } catch (JacksonException
                | CertificateException
                | IOException
                | DateTimeException
                | NoSuchElementException damaged) {
            // The cause may hold a part of the file, and so of a key.
            throw new UserError(path()
                    + " is damaged: it holds no certificate authority. Put back a copy of it, or move it away and"
                    + " write another value of rotate { ca } in the block tls, which makes a new authority");
        }
    }

    private static CaCertificate root(JsonNode node) throws CertificateException, IOException {
        X509Certificate certificate =
                Pem.certificates(node.path(CertificateAuthority.CERTIFICATE).asString("")).getFirst();
        String key = node.path(KEY).asString("");
        return new CaCertificate(certificate, key.isEmpty() ? Optional.empty() : Optional.of(Pem.key(key)));
    }

    void write(CertificateAuthority authority) {
        ObjectNode file = put(JSON.createObjectNode(), authority.root());
        file.put(CertificateAuthority.SINCE, authority.since().toString());
        file.put(CertificateAuthority.ROTATED, authority.rotated());
        file.put(CertificateAuthority.AFTER, authority.after());
        ArrayNode former = file.putArray(FORMER);
        authority.former().forEach(each -> put(former.addObject(), each));
        PrivateFiles.write(path(), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(file) + "\n");
    }

    private static ObjectNode put(ObjectNode node, CaCertificate root) {
        node.put(CertificateAuthority.CERTIFICATE, Pem.of(root.certificate()));
        root.key().ifPresent(key -> node.put(KEY, Pem.of(key)));
        return node;
    }

    void remove() {
        PrivateFiles.remove(folder(ownFolder), NAME);
    }
}
