package io.skep.provision.tls;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@code tls} resource type: the topology's certificate authority (CA). Its private keys are on the machine that
 * runs skep.
 */
public final class AuthorityType implements ResourceType, Rehearsable {

    /** The name of this type in resource addresses. */
    public static final String KIND = "tls";

    /** The attributes that can change without changing which CAs are trusted. */
    private static final Set<String> TRUST_NEUTRAL_PATHS = Set.of(
            AuthoritySpec.VALID,
            AuthoritySpec.OVERLAP,
            AuthoritySpec.SERVERS,
            AuthoritySpec.REVOKED_FOR,
            AuthoritySpec.CA + "." + AuthoritySpec.KEY);

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        return copy.remove(spec, "The copy has a CA of its own.", "ca", "external_ca");
    }

    @Override
    public Schema schema() {
        return AuthoritySpec.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(CertificateAuthority.CERTIFICATE, CertificateAuthority.BUNDLE, CertificateAuthority.EXPIRES);
    }

    /**
     * Reads the CA. A CA in the state is reported as present even if this machine does not have its private key. In
     * that case this machine cannot sign certificates.
     */
    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        Optional<CertificateAuthority> authority = CertificateAuthority.load(context, target.outputs());
        return authority.isEmpty()
                ? new Observed.Absent()
                : new Observed.Present(
                        new ObservedAuthority(authority.get(), target, context.now()).values(),
                        authority.get().outputs());
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new CreateAuthority(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new CreateAuthority(update.address(), update.after()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of(new RemoveAuthority(delete.address()));
    }

    /** Returns whether a change alters which CAs are trusted, in which case every certificate must be updated too. */
    public static boolean changesTrust(Change change) {
        return switch (change) {
            case Change.Update update ->
                update.differences().stream()
                        .map(Difference::path)
                        .anyMatch(path -> !TRUST_NEUTRAL_PATHS.contains(path));
            case Change.Create _, Change.Replace _ -> true;
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    /** Returns whether the CA can sign on this machine after the change is applied. */
    public static boolean canSignAfter(Observed observed, Change change) {
        // The key counts as present unless the refresh has found a CA that cannot sign.
        boolean hasKey = !(observed instanceof Observed.Present(Entries values, Entries _))
                || !values.get(AuthoritySpec.CAN_SIGN).equals(Values.bool(false));
        boolean addsKey = change instanceof Change.Update update
                && update.differences().stream()
                        .map(Difference::path)
                        .anyMatch((AuthoritySpec.CA + "." + AuthoritySpec.KEY)::equals);
        return hasKey || addsKey || createsNewCa(change);
    }

    private static boolean createsNewCa(Change change) {
        return switch (change) {
            case Change.Create _, Change.Replace _ -> true;
            case Change.Update update ->
                update.differences().stream()
                        .anyMatch(difference -> !TRUST_NEUTRAL_PATHS.contains(difference.path())
                                && !difference.before().equals(ObservedAuthority.OVERLAP_ENDED));
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("MakeAuthority", CreateAuthority.class, "RemoveAuthority", RemoveAuthority.class);
    }

    /** Computes the observed values of an existing CA, with the attribute names of its spec. */
    record ObservedAuthority(CertificateAuthority authority, RefreshTarget target, Instant now) {

        /** The status of a CA whose predecessor's overlap period has ended. */
        static final Value.Text OVERLAP_ENDED = Values.text(CertificateStatus.OVERLAP_ENDED.stored());

        Entries values() {
            Entries configured = target.desired().or(target::stored).orElse(Entries.NONE);
            AuthoritySpec spec = AuthoritySpec.of(configured);
            TreeMap<String, Value> values = new TreeMap<>();
            values.put(
                    AuthoritySpec.KEY_TYPE,
                    Values.text(
                            KeyType.configNameOf(authority.root().certificate().getPublicKey())));
            if (!authority.rotation().isEmpty()) {
                values.put(AuthoritySpec.ROTATION, Values.text(authority.rotation()));
            }
            // These attributes affect only future operations and cannot be observed, so they are copied from the
            // configuration.
            for (String name : List.of(AuthoritySpec.VALID, AuthoritySpec.OVERLAP, AuthoritySpec.SERVERS)) {
                if (!(configured.get(name) instanceof Nothing)) {
                    values.put(name, configured.get(name));
                }
            }
            // A revocation is in effect once none of its signers is trusted.
            boolean isRevoking =
                    authority.trusted().stream().map(Revocation::keyId).anyMatch(spec.revoked()::contains);
            for (String name : List.of(AuthoritySpec.REVOKED, AuthoritySpec.REVOKED_FOR)) {
                if (!isRevoking && !(configured.get(name) instanceof Nothing)) {
                    values.put(name, configured.get(name));
                }
            }
            spec.ca().ifPresent(customCa -> values.put(AuthoritySpec.CA, observedCustomCa(customCa)));
            values.put(AuthoritySpec.CERTIFICATE, Values.text(certificateStatus(spec)));
            values.put(AuthoritySpec.CAN_SIGN, Values.bool(authority.root().canSign()));
            return new Entries(values);
        }

        /**
         * Returns the certificate's status. A user-supplied CA is never rotated because of its age; that is up to its
         * owner.
         */
        private String certificateStatus(AuthoritySpec spec) {
            Optional<String> validityProblem = spec.ca().isPresent()
                    ? Optional.empty()
                    : Validity.renewalReason(authority.root().certificate(), now);
            return validityProblem.orElseGet(
                    () -> hasOverlapEnded(spec) ? OVERLAP_ENDED.text() : CertificateCheck.VALID);
        }

        /** The previous CA stays trusted while the overlap is unknown. */
        private boolean hasOverlapEnded(AuthoritySpec spec) {
            return !spec.overlap().isUnknown()
                    && authority.hasOverlapEnded(spec.overlap().known().orElse(Duration.ZERO), now);
        }

        /**
         * Returns the observed {@code ca} block. If this machine has a private key for the configured certificate, the
         * configured key is reported, so that a different encoding of the same key is not a difference.
         */
        private Entries observedCustomCa(AuthoritySpec.CustomCa configured) {
            String configuredPem = configured.certificate().known().orElse("");
            boolean matches = authority.root().matchesPem(configuredPem);
            TreeMap<String, Value> customCa = new TreeMap<>();
            customCa.put(
                    AuthoritySpec.CERTIFICATE,
                    Values.text(
                            matches
                                    ? configuredPem
                                    : Pem.encode(authority.root().certificate())));
            if (matches && authority.root().canSign()) {
                customCa.put(AuthoritySpec.KEY, configured.rawKey());
            }
            return new Entries(customCa);
        }
    }
}
