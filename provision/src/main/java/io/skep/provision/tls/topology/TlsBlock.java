package io.skep.provision.tls.topology;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import io.skep.provision.tls.AuthoritySpec;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.CertificateCheck;
import io.skep.provision.tls.ClientType;
import io.skep.provision.tls.KeyType;
import io.skep.provision.tls.Pem;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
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
            optional("ca", new Type.Text(), "Change this value to replace the CA.")
                    .neededToPlan(),
            optional("servers", new Type.Text(), "Change this value to replace every engine's key and certificate.")
                    .neededToPlan(),
            optional(
                            CLIENTS,
                            new Type.Text(),
                            "Change this value to replace every client's key and certificate, and the CA.")
                    .neededToPlan());

    private static final Schema SCHEMA = Schema.of(
                    optional(
                                    AuthoritySpec.KEY_TYPE,
                                    new Type.OneOf(KeyType.CONFIG_NAMES),
                                    "The key type of the CA and the clients. Default: \"ec\".")
                            .assumedIfUnknown(),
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
                                    "The names of the client certificates to issue. Removing one replaces the CA. Default: [\"admin\"].")
                            .assumedIfUnknown(),
                    optional(
                                    CLIENTS_VALID,
                                    new Type.Duration(),
                                    "The validity period of client certificates. Default: \"8760h\".")
                            .neededToPlan())
            .withBlock(AuthoritySpec.CA, false, false, CA_SCHEMA)
            .withBlock(ROTATE, false, false, ROTATE_SCHEMA);

    private static final SpecReader<Body> READER = SpecReader.of(Body.class, SCHEMA);

    /** The block's body. A {@link Value} goes into a spec as it is, so that it stays sensitive or unknown. */
    private record Body(
            MaybeKnown<KeyType> keyType,
            Value valid,
            Value overlap,
            Value ca,
            Value clients,
            @Named(CLIENTS) PartlyKnown<List<String>> clientNames,
            MaybeKnown<String> clientsValid,
            Rotate rotate) {
        Value keyTypeName() {
            return Values.text(keyType.known().orElse(KeyType.EC).configName());
        }
    }

    private record Rotate(MaybeKnown<String> ca, MaybeKnown<String> servers, MaybeKnown<String> clients) {}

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

        READER.read(block.body()).clientNames().known().stream()
                .filter(name -> !name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}"))
                .forEach(name -> block.error(
                        CLIENTS,
                        "Invalid client name",
                        "\"" + name + "\" is not a valid client name. Use only letters, digits, dots, _ and -."));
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
        resources.add(new Resource(CertificateAuthority.ADDRESS, authoritySpec(body), dependencies, location));
        TreeSet<Address> clientDependencies = new TreeSet<>(dependencies);
        clientDependencies.add(CertificateAuthority.ADDRESS);
        Body block = READER.read(body);
        List<String> clients = block.clients() instanceof Nothing
                ? List.of(DEFAULT_CLIENT)
                : block.clientNames().known();
        Entries spec = Entries.NONE
                .with(AuthoritySpec.KEY_TYPE, block.keyTypeName())
                .with(AuthoritySpec.CERTIFICATE, Values.text(CertificateCheck.VALID))
                .with(AuthoritySpec.VALID, text(block.clientsValid()))
                .with(AuthoritySpec.ROTATION, text(block.rotate().clients()));
        for (String client : clients) {
            resources.add(new Resource(Address.of(ClientType.KIND, client), spec, clientDependencies, location));
        }
        return resources;
    }

    /**
     * Returns the value of {@code rotate.servers}, if it is set. Changing that value replaces every engine's
     * certificate.
     */
    public static Optional<Value> serversRotation(SortedMap<Address, Resource> resources) {
        return Optional.ofNullable(resources.get(CertificateAuthority.ADDRESS))
                .map(authority -> AuthoritySpec.of(authority.spec()).servers())
                .filter(servers -> !(servers instanceof Nothing));
    }

    /** Builds the CA's spec from the block's body. */
    public static Entries authoritySpec(Entries body) {
        Body block = READER.read(body);
        Entries spec = Entries.NONE
                .with(AuthoritySpec.OVERLAP, block.overlap())
                .with(AuthoritySpec.SERVERS, text(block.rotate().servers()))
                .with(AuthoritySpec.CERTIFICATE, Values.text(CertificateCheck.VALID));
        return block.ca() instanceof Entries
                ? spec.with(AuthoritySpec.CA, block.ca())
                : spec.with(AuthoritySpec.KEY_TYPE, block.keyTypeName())
                        .with(AuthoritySpec.ROTATION, text(block.rotate().ca()))
                        .with(AuthoritySpec.VALID, block.valid());
    }

    /**
     * Converts an attribute back to a value for a spec. An unknown attribute stays unknown, so that the planner or the
     * apply can resolve it later.
     */
    private static Value text(MaybeKnown<String> text) {
        return switch (text) {
            case MaybeKnown.Known<String>(String value) -> Values.text(value);
            case MaybeKnown.Unset<String> _ -> Value.NOTHING;
            case MaybeKnown.Unknown<String>(var fields) -> fields.getFirst().value();
        };
    }

    private static void validateCustomCa(EvaluatedBlock block) {
        if (!(block.body().get(AuthoritySpec.CA) instanceof Entries ca)) {
            return;
        }
        SortedMap<String, ?> attributeRanges = block.sourceRanges();
        String key = AuthoritySpec.CA + "." + AuthoritySpec.KEY;
        // Plain text means that the key is not marked as sensitive.
        if (ca.get(AuthoritySpec.KEY) instanceof Value.Text) {
            block.error(
                    key,
                    "Invalid certificate authority",
                    "\"" + key + "\" must be sensitive. Use a variable with sensitive = true, or"
                            + " sensitive(file(\"ca-key.pem\")).");
        }
        if (attributeRanges.containsKey("rotate.ca")) {
            block.error(
                    "rotate.ca",
                    "Invalid certificate authority",
                    "\"rotate.ca\" cannot rotate a CA that you supply. Replace the certificate and key in the ca block instead.");
        }
        AuthoritySpec.of(block.body())
                .ca()
                .flatMap(customCa -> customCa.certificate().known())
                .flatMap(TlsBlock::findCertificateProblem)
                .ifPresent(problem -> block.error(
                        "ca.certificate", "Invalid certificate authority", "\"ca.certificate\" " + problem));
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
