package io.skep.provision.tls;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The unlabeled {@code tls { ... }} block, which declares the topology's CA and its client certificates. */
public final class TlsBlock implements BlockType {

    static final String CLIENTS = "clients";
    static final String CLIENTS_VALID = "clients_valid";
    static final String ROTATE = "rotate";

    /** The client that gets a certificate if the topology does not set {@code clients}. */
    static final String DEFAULT_CLIENT = "admin";

    private static final Schema CA_SCHEMA = Schema.of(
            Attribute.required(AuthoritySpec.CERTIFICATE, new Type.Text(), "The certificate of your own CA, in PEM."),
            Attribute.required(
                    AuthoritySpec.KEY,
                    new Type.Text(),
                    "The CA's private key, in PEM and without a passphrase. Must be sensitive."));

    private static final Schema ROTATE_SCHEMA = Schema.of(
            optional("ca", new Type.Text(), "Change this value to replace the CA."),
            optional("servers", new Type.Text(), "Change this value to replace every engine's key and certificate."),
            optional(CLIENTS, new Type.Text(), "Change this value to replace every client's key and certificate."));

    private static final Schema SCHEMA = Schema.of(
                    optional(
                            AuthoritySpec.KEY_TYPE,
                            new Type.OneOf(KeyType.CONFIG_NAMES),
                            "The key type of the CA and the clients. Default: \"ec\"."),
                    optional(
                            AuthoritySpec.VALID,
                            new Type.Duration(),
                            "The validity period of a generated CA. Default: \"87600h\"."),
                    optional(
                            AuthoritySpec.OVERLAP,
                            new Type.Duration(),
                            "How long the previous CA stays trusted after a rotation. Default: \"0s\"."),
                    optional(
                            CLIENTS,
                            new Type.ListOf(new Type.Text(), false),
                            "The names of the client certificates to issue. Default: [\"admin\"]."),
                    optional(
                            CLIENTS_VALID,
                            new Type.Duration(),
                            "The validity period of client certificates. Default: \"8760h\"."))
            .withBlock(AuthoritySpec.CA, false, false, CA_SCHEMA)
            .withBlock(ROTATE, false, false, ROTATE_SCHEMA);

    @Override
    public String name() {
        return "tls";
    }

    @Override
    public boolean hasLabel() {
        return false;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public Set<String> kinds() {
        return Set.of("tls", ClientType.KIND);
    }

    @Override
    public List<String> outputs() {
        return new AuthorityType().outputNames();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        List<String> clients = Values.textsOf(block.body(), CLIENTS);
        clients.stream()
                .filter(name -> !name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}"))
                .forEach(name -> block.diagnostics()
                        .error(
                                "Invalid client name",
                                "\"" + name + "\" is not a valid client name. Use only letters, digits, dots, _ and -.",
                                block.sourceRanges().getOrDefault(CLIENTS, block.range())));
        validateCustomCa(block);
        return resources(block.body(), block.dependencies(), block.range().toString());
    }

    /**
     * Returns the default resources for a topology whose engines use TLS but which has no top-level {@code tls} block.
     */
    public static List<Resource> defaultResources() {
        return resources(Entries.NONE, new TreeSet<>(), "");
    }

    private static List<Resource> resources(Entries body, SortedSet<Address> dependencies, String location) {
        List<Resource> resources = new ArrayList<>();
        resources.add(new Resource(CertificateAuthority.ADDRESS, AuthoritySpec.of(body), dependencies, location));
        TreeSet<Address> clientDependencies = new TreeSet<>(dependencies);
        clientDependencies.add(CertificateAuthority.ADDRESS);
        List<String> clients =
                body.get(CLIENTS) instanceof Nothing ? List.of(DEFAULT_CLIENT) : Values.textsOf(body, CLIENTS);
        for (String client : clients) {
            resources.add(
                    new Resource(Address.of(ClientType.KIND, client), clientSpec(body), clientDependencies, location));
        }
        return resources;
    }

    /**
     * Returns the value of {@code rotate.servers}, if it is set. Changing that value replaces every engine's
     * certificate.
     */
    public static Optional<String> serversRotation(SortedMap<Address, Resource> resources) {
        return Optional.ofNullable(resources.get(CertificateAuthority.ADDRESS))
                .flatMap(authority -> Values.textOf(authority.spec(), AuthoritySpec.SERVERS));
    }

    private static Entries clientSpec(Entries body) {
        TreeMap<String, Value> spec = new TreeMap<>();
        spec.put(
                AuthoritySpec.KEY_TYPE,
                Values.text(
                        KeyType.of(Values.textOf(body, AuthoritySpec.KEY_TYPE)).configName()));
        spec.put(AuthoritySpec.CERTIFICATE, Values.text(CertificateCheck.VALID));
        Values.textOf(body, CLIENTS_VALID).ifPresent(valid -> spec.put(AuthoritySpec.VALID, Values.text(valid)));
        rotation(body, CLIENTS).ifPresent(value -> spec.put(AuthoritySpec.ROTATION, Values.text(value)));
        return new Entries(spec);
    }

    /** Returns an attribute of the {@code rotate} block, if it is set. */
    static Optional<String> rotation(Entries body, String attribute) {
        return Values.textOf(Values.entriesOf(body, ROTATE), attribute);
    }

    private static void validateCustomCa(EvaluatedBlock block) {
        if (!(block.body().get(AuthoritySpec.CA) instanceof Entries ca)) {
            return;
        }
        SortedMap<String, ?> attributeRanges = block.sourceRanges();
        String key = AuthoritySpec.CA + "." + AuthoritySpec.KEY;
        if (ca.get(AuthoritySpec.KEY) instanceof Value.Text) {
            block.diagnostics()
                    .error(
                            "Invalid certificate authority",
                            "\"" + key + "\" must be sensitive. Use a variable with sensitive = true, or"
                                    + " sensitive(file(\"ca-key.pem\")).",
                            block.sourceRanges().getOrDefault(key, block.range()));
        }
        if (attributeRanges.containsKey("rotate.ca")) {
            block.diagnostics()
                    .error(
                            "Invalid certificate authority",
                            "\"rotate.ca\" cannot rotate a CA that you supply. Replace the certificate and key in the ca block instead.",
                            block.sourceRanges().getOrDefault("rotate.ca", block.range()));
        }
        Values.textOf(ca, AuthoritySpec.CERTIFICATE)
                .flatMap(TlsBlock::findCertificateProblem)
                .ifPresent(problem -> block.diagnostics()
                        .error(
                                "Invalid certificate authority",
                                "\"ca.certificate\" " + problem,
                                block.sourceRanges().getOrDefault("ca.certificate", block.range())));
    }

    private static Optional<String> findCertificateProblem(String pem) {
        try {
            List<X509Certificate> certificates = Pem.parseCertificates(pem);
            if (certificates.size() != 1) {
                return Optional.of("must contain exactly one certificate, but contains " + certificates.size() + ".");
            }
            String type = KeyType.configNameOf(certificates.getFirst().getPublicKey());
            if (!KeyType.CONFIG_NAMES.contains(type)) {
                return Optional.of("has a key of type " + type + ". The type must be "
                        + String.join(" or ", KeyType.CONFIG_NAMES) + ".");
            }
            return certificates.getFirst().getBasicConstraints() >= 0
                    ? Optional.empty()
                    : Optional.of("is not a CA certificate (CA:TRUE).");
        } catch (CertificateException e) {
            return Optional.of("is not a certificate in PEM format.");
        }
    }
}
