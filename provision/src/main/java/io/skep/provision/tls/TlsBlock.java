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

/** The block {@code tls { ... }}, without a name: the authority of all certificates, and the clients that get one. */
public final class TlsBlock implements BlockType {

    static final String CLIENTS = "clients";
    static final String CLIENTS_VALID = "clients_valid";
    static final String ROTATE = "rotate";

    /** Who gets a certificate where the topology names nobody. */
    static final String USUAL_CLIENT = "admin";

    private static final Schema CA = Schema.of(
            Attribute.required(AuthoritySpec.CERTIFICATE, new Type.Text(), "The certificate of your own CA, in PEM."),
            Attribute.required(
                    AuthoritySpec.KEY,
                    new Type.Text(),
                    "The CA's private key, in PEM and without a passphrase. Must be sensitive."));

    private static final Schema ROTATIONS = Schema.of(
            optional("ca", new Type.Text(), "Change this value to replace the CA."),
            optional("servers", new Type.Text(), "Change this value to replace every engine's key and certificate."),
            optional(CLIENTS, new Type.Text(), "Change this value to replace every client's key and certificate."));

    private static final Schema SCHEMA = Schema.of(
                    optional(
                            AuthoritySpec.KEY_TYPE,
                            new Type.OneOf(KeyType.WORDS),
                            "The key type of the CA and the clients. Default: \"ec\"."),
                    optional(
                            AuthoritySpec.VALID,
                            new Type.Duration(),
                            "The validity of a generated CA. Default: \"87600h\"."),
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
                            "The validity of client certificates. Default: \"8760h\"."))
            .withBlock(AuthoritySpec.CA, false, false, CA)
            .withBlock(ROTATE, false, false, ROTATIONS);

    @Override
    public String name() {
        return "tls";
    }

    @Override
    public boolean named() {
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
        return new AuthorityType().outputs();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock item) {
        List<String> clients = Values.textsOf(item.body(), CLIENTS);
        clients.stream()
                .filter(name -> !name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}"))
                .forEach(name -> item.problems()
                        .error(
                                "Wrong client",
                                "\"" + name + "\" cannot be a client's name: letters, digits, dots, _ and -.",
                                item.written().getOrDefault(CLIENTS, item.place())));
        ownAuthority(item);
        return resources(item.body(), item.needs(), item.place().toString());
    }

    /** What a topology asks for whose engines have certificates, but which says nothing of the authority. */
    public static List<Resource> implied() {
        return resources(Entries.NONE, new TreeSet<>(), "");
    }

    private static List<Resource> resources(Entries body, SortedSet<Address> needs, String place) {
        List<Resource> resources = new ArrayList<>();
        resources.add(new Resource(CertificateAuthority.ADDRESS, AuthoritySpec.of(body), needs, place));
        TreeSet<Address> all = new TreeSet<>(needs);
        all.add(CertificateAuthority.ADDRESS);
        List<String> clients =
                body.get(CLIENTS) instanceof Nothing ? List.of(USUAL_CLIENT) : Values.textsOf(body, CLIENTS);
        for (String client : clients) {
            resources.add(new Resource(Address.of(ClientType.KIND, client), client(body), all, place));
        }
        return resources;
    }

    /** The value for which every engine's certificate is to be made anew. */
    public static Optional<String> serversRotation(SortedMap<Address, Resource> resources) {
        return Optional.ofNullable(resources.get(CertificateAuthority.ADDRESS))
                .flatMap(authority -> Values.textOf(authority.spec(), AuthoritySpec.SERVERS));
    }

    private static Entries client(Entries body) {
        TreeMap<String, Value> spec = new TreeMap<>();
        spec.put(
                AuthoritySpec.KEY_TYPE,
                Values.text(
                        KeyType.of(Values.textOf(body, AuthoritySpec.KEY_TYPE)).word()));
        spec.put(AuthoritySpec.CERTIFICATE, Values.text(CertificateCheck.VALID));
        Values.textOf(body, CLIENTS_VALID).ifPresent(valid -> spec.put(AuthoritySpec.VALID, Values.text(valid)));
        rotation(body, CLIENTS).ifPresent(value -> spec.put(AuthoritySpec.ROTATION, Values.text(value)));
        return new Entries(spec);
    }

    /** The value for which something is to be made anew. */
    static Optional<String> rotation(Entries body, String what) {
        return Values.textOf(Values.entriesOf(body, ROTATE), what);
    }

    private static void ownAuthority(EvaluatedBlock item) {
        if (!(item.body().get(AuthoritySpec.CA) instanceof Entries ca)) {
            return;
        }
        SortedMap<String, ?> written = item.written();
        String key = AuthoritySpec.CA + "." + AuthoritySpec.KEY;
        if (ca.get(AuthoritySpec.KEY) instanceof Value.Text) {
            item.problems()
                    .error(
                            "Wrong authority",
                            "\"" + key + "\" must be sensitive: the value of a variable with sensitive = true, or"
                                    + " sensitive(file(\"ca-key.pem\")).",
                            item.written().getOrDefault(key, item.place()));
        }
        if (written.containsKey("rotate.ca")) {
            item.problems()
                    .error(
                            "Wrong authority",
                            "An authority of your own is rotated by writing another one, not by \"rotate.ca\".",
                            item.written().getOrDefault("rotate.ca", item.place()));
        }
        Values.textOf(ca, AuthoritySpec.CERTIFICATE)
                .flatMap(TlsBlock::trouble)
                .ifPresent(trouble -> item.problems()
                        .error(
                                "Wrong authority",
                                "\"ca.certificate\" " + trouble,
                                item.written().getOrDefault("ca.certificate", item.place())));
    }

    private static Optional<String> trouble(String pem) {
        try {
            List<X509Certificate> all = Pem.certificates(pem);
            if (all.size() != 1) {
                return Optional.of("must hold one certificate; it holds " + all.size() + ".");
            }
            String type = KeyType.wordOf(all.getFirst().getPublicKey());
            if (!KeyType.WORDS.contains(type)) {
                return Optional.of(
                        "has a key of the kind " + type + "; it must be " + String.join(" or ", KeyType.WORDS) + ".");
            }
            return all.getFirst().getBasicConstraints() >= 0
                    ? Optional.empty()
                    : Optional.of("is not a certificate authority's (CA:TRUE).");
        } catch (CertificateException broken) {
            return Optional.of("is no certificate in PEM.");
        }
    }
}
