package io.skep.provision.tls;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The kind {@code client}: somebody who has a certificate with which the engines let them in. */
public final class ClientType implements ResourceType {

    /** The kind in addresses. */
    public static final String KIND = "client";

    /** The client's certificate, in PEM: an output. */
    public static final String CERTIFICATE = "certificate";

    /** What is said of one that is in order itself, of a client that trusts other authorities. */
    static final String TRUSTS_OTHERS = "trusts other servers";

    private static final Schema SCHEMA = Schema.of(
            optional(AuthoritySpec.KEY_TYPE, new Type.OneOf(KeyType.WORDS), "The type of the key."),
            optional(AuthoritySpec.VALID, new Type.Duration(), "The validity of a new client certificate."),
            optional(AuthoritySpec.ROTATION, new Type.Text(), "The value of rotate.clients at the last rotation."),
            Attribute.defaulted(
                    AuthoritySpec.CERTIFICATE,
                    new Type.Text(),
                    Values.text(CertificateCheck.VALID),
                    "The status of the certificate."));

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of(CERTIFICATE);
    }

    /** The files of a client are on one machine: where neither they nor the authority's keys are, the record is believed. */
    @Override
    public Observed look(ReadContext window, RefreshTarget target) {
        ClientFiles files = ClientFiles.of(window.ownFolder(), target.address().name());
        Optional<CertificateAuthority> authority = CertificateAuthority.of(window);
        if (authority.isEmpty()) {
            return files.complete()
                    ? new Observed.Present(values(target, "of another authority"), target.outputs())
                    : new Observed.Absent();
        }
        boolean elsewhere = !authority.get().root().signs()
                && Values.textOf(target.outputs(), CERTIFICATE).isPresent();
        if (!files.complete() && !elsewhere) {
            return new Observed.Absent();
        }
        String pem = files.complete()
                ? files.certificate()
                : Values.textOf(target.outputs(), CERTIFICATE).orElse("");
        CertificateCheck check = new CertificateCheck(
                List.of(authority.get().root().certificate()),
                Values.textOf(target.spec(), AuthoritySpec.KEY_TYPE).orElse(KeyType.EC.word()),
                new TreeSet<>(),
                true);
        String standing = check.judged(pem, window.now());
        boolean trusts = !files.complete() || trusts(files.trusted(), authority.get());
        return new Observed.Present(
                values(target, standing.equals(CertificateCheck.VALID) && !trusts ? TRUSTS_OTHERS : standing),
                Entries.NONE.with(CERTIFICATE, Values.text(pem)));
    }

    private static boolean trusts(String pem, CertificateAuthority authority) {
        try {
            return new HashSet<X509Certificate>(Pem.certificates(pem)).equals(new HashSet<>(authority.trusted()));
        } catch (CertificateException broken) {
            return false;
        }
    }

    /** All but its standing is as it was asked for last. */
    private static Entries values(RefreshTarget target, String standing) {
        Entries asked = target.wanted().orElse(target.spec());
        TreeMap<String, Value> values = new TreeMap<>();
        for (String name : List.of(AuthoritySpec.VALID, AuthoritySpec.KEY_TYPE)) {
            if (!(asked.get(name) instanceof Nothing)) {
                values.put(name, asked.get(name));
            }
        }
        Value rotation = target.spec().get(AuthoritySpec.ROTATION);
        if (!(rotation instanceof Nothing)) {
            values.put(AuthoritySpec.ROTATION, rotation);
        }
        values.put(AuthoritySpec.CERTIFICATE, Values.text(standing));
        return new Entries(values);
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.NoOp _, Change.Forget _ -> List.of();
            case Change.Create create -> List.of(new IssueClientCertificate(create.address(), create.after(), true));
            case Change.Update update ->
                List.of(new IssueClientCertificate(update.address(), update.after(), rotates(update.differences())));
            case Change.Delete delete -> List.of(new RemoveClient(delete.address()));
            case Change.Replace replace -> {
                List<Step> both = new ArrayList<>();
                both.add(new RemoveClient(replace.address()));
                both.add(new IssueClientCertificate(replace.address(), replace.after(), true));
                yield both;
            }
        };
    }

    private static boolean rotates(List<Difference> differences) {
        return differences.stream().anyMatch(each -> each.path().equals(AuthoritySpec.ROTATION));
    }

    @Override
    public List<Difference> following(Entries wanted, Change need) {
        return need.address().equals(CertificateAuthority.ADDRESS) && AuthorityType.changesTrust(need)
                ? List.of(new Difference(
                        AuthoritySpec.CERTIFICATE,
                        Values.text("of the former authority"),
                        Values.text(CertificateCheck.VALID),
                        false))
                : List.of();
    }

    /** Where a client's files are. */
    @Override
    public Optional<String> bound(Address from, Address to, Entries spec) {
        return from.name().equals(to.name())
                ? Optional.empty()
                : Optional.of("its certificate bears its name, and so does the folder of its files");
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of("GiveCertificate", IssueClientCertificate.class, "RemoveClient", RemoveClient.class);
    }
}
