package io.skep.provision.tls;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The {@code client} resource type: a client certificate that grants access to the engines. */
public final class ClientType implements ResourceType, Diffing, Naming, Rehearsable {

    /** The name of this type in resource addresses. */
    public static final String KIND = "client";

    /** The output that holds the client's certificate in PEM format. */
    public static final String CERTIFICATE = "certificate";

    /** The status of a valid certificate whose client trusts a different set of CAs. */
    public static final String CA_BUNDLE_DIFFERS = CertificateStatus.TRUSTS_OTHER_SERVERS.stored();

    private static final Schema SCHEMA = Schema.of(
            optional(AuthoritySpec.KEY_TYPE, new Type.OneOf(KeyType.CONFIG_NAMES), "The type of the key."),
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
    public List<String> outputNames() {
        return List.of(CERTIFICATE);
    }

    /**
     * Reads the client's files, which exist only on the machine that issued them. If this machine has neither the files
     * nor the CA's key, the certificate in the state is checked instead.
     */
    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        ClientFiles files =
                ClientFiles.of(context.dataDirectory(), target.address().name());
        Optional<CertificateAuthority> authority = CertificateAuthority.load(context);
        if (authority.isEmpty()) {
            return files.isComplete()
                    ? new Observed.Present(
                            observedValues(target, CertificateStatus.OTHER_CA.stored()), target.outputs())
                    : new Observed.Absent();
        }
        Optional<String> stored =
                CertificateAuthority.Outputs.of(target.outputs()).certificate();
        boolean issuedElsewhere = !authority.get().root().canSign() && stored.isPresent();
        if (!files.isComplete() && !issuedElsewhere) {
            return new Observed.Absent();
        }
        String pem = files.isComplete() ? files.certificate() : stored.orElse("");
        CertificateCheck check = new CertificateCheck(
                List.of(authority.get().root().certificate()),
                CertificateSpec.of(target.spec()).keyType().get().configName(),
                new TreeSet<>(),
                /* clientAuth= */ true);
        String status = check.status(pem, context.now());
        boolean bundleCurrent = !files.isComplete() || authority.get().matchesBundle(files.caBundle());
        return new Observed.Present(
                observedValues(
                        target, status.equals(CertificateCheck.VALID) && !bundleCurrent ? CA_BUNDLE_DIFFERS : status),
                Entries.NONE.with(CERTIFICATE, Values.text(pem)));
    }

    /**
     * Returns the observed values. Only the certificate's status is really observed. The validity and the key type are
     * copied from the configuration. The rotation trigger comes from the state, so that a new {@code rotate.clients}
     * shows as a difference.
     */
    private static Entries observedValues(RefreshTarget target, String status) {
        Entries configured = target.desired().orElse(target.spec());
        return Entries.NONE
                .with(AuthoritySpec.VALID, configured.get(AuthoritySpec.VALID))
                .with(AuthoritySpec.KEY_TYPE, configured.get(AuthoritySpec.KEY_TYPE))
                .with(AuthoritySpec.ROTATION, target.spec().get(AuthoritySpec.ROTATION))
                .with(AuthoritySpec.CERTIFICATE, Values.text(status));
    }

    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        return Coupling.replacedIf(dependency.equals(CertificateAuthority.ADDRESS));
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new IssueClientCertificate(create.address(), create.after(), /* replaceKey= */ true));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new IssueClientCertificate(update.address(), update.after(), isRotation(update.differences())));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of(new RemoveClient(delete.address()));
    }

    static boolean isRotation(List<Difference> differences) {
        return differences.stream().anyMatch(difference -> difference.path().equals(AuthoritySpec.ROTATION));
    }

    @Override
    public List<Difference> inducedDifferences(Entries desired, Change dependency) {
        return dependency.address().equals(CertificateAuthority.ADDRESS) && AuthorityType.changesTrust(dependency)
                ? List.of(new Difference(
                        AuthoritySpec.CERTIFICATE,
                        Values.text(CertificateStatus.PREVIOUS_CA.stored()),
                        Values.text(CertificateCheck.VALID),
                        /* forcesReplacement= */ false))
                : List.of();
    }

    /** Returns why a client cannot be renamed, or empty if the move keeps its name. */
    @Override
    public Optional<String> moveRestriction(Address from, Address to, Entries spec) {
        return from.name().equals(to.name())
                ? Optional.empty()
                : Optional.of("its certificate and the directory of its files both contain its name");
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("GiveCertificate", IssueClientCertificate.class, "RemoveClient", RemoveClient.class);
    }
}
