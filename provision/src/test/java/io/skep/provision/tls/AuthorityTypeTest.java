package io.skep.provision.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.tls.AuthorityType.ObservedAuthority;
import io.skep.provision.tls.topology.TlsBlock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests creating, keeping and rotating the CA and a client certificate, with and without an overlap period. */
@Tag("long")
class AuthorityTypeTest {

    private static final Address ALICE = Address.of("client", "alice");
    private static final AuthorityType TYPE = new AuthorityType();
    private static final ClientType CLIENT = new ClientType();

    @TempDir
    private Path directory;

    private FakeHostContext context = new FakeHostContext(Path.of(""));

    @BeforeEach
    void createContext() {
        context = new FakeHostContext(directory);
    }

    @Test
    void stores_keys_with_owner_only_permissions_and_is_idempotent() throws Exception {
        assertThat(TYPE.read(context, target(spec(Map.of()), Entries.NONE))).isInstanceOf(Observed.Absent.class);

        Entries outputs = applyCa(spec(Map.of()));
        String first = Files.readString(file());
        Entries secondOutputs = applyCa(spec(Map.of()));

        assertThat(secondOutputs).isEqualTo(outputs);
        assertThat(file()).hasContent(first);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(".skep/tls"))))
                .isEqualTo("rwx------");
        assertThat(outputs.toString()).contains("BEGIN CERTIFICATE").doesNotContain("PRIVATE");
        assertThat(differences(spec(Map.of()), spec(Map.of()), outputs)).isEmpty();
    }

    @Test
    void changing_rotate_rotates_the_ca_once() throws Exception {
        Entries before = applyCa(spec(Map.of()));
        Entries desired = spec(Map.of("rotate", Entries.of(Map.of("ca", Values.text("1")))));

        assertThat(differences(desired, spec(Map.of()), before)).containsExactly("rotation");
        Entries after = applyCa(desired);

        assertThat(after.get("certificate")).isNotEqualTo(before.get("certificate"));
        assertThat(after.get("bundle")).as("no overlap is configured").isEqualTo(after.get("certificate"));
        // Simulates a crash before the state was written: the state still holds the previous CA.
        assertThat(differences(desired, spec(Map.of()), before)).isEmpty();
        assertThat(applyCa(desired)).isEqualTo(after);
        // A machine that has only the previous CA uses the one in the state.
        Files.delete(file());
        applyCa(spec(Map.of()));
        assertThat(differences(desired, desired, after)).isEmpty();
    }

    @Test
    void trusts_both_cas_until_the_overlap_ends() throws Exception {
        applyCa(spec(Map.of()));
        Entries desired =
                spec(Map.of("overlap", Values.text("24h"), "rotate", Entries.of(Map.of("ca", Values.text("1")))));
        Entries duringOverlap = applyCa(desired);
        assertThat(Pem.parseCertificates(Values.textOf(duringOverlap, "bundle").orElseThrow()))
                .hasSize(2);
        assertThat(differences(desired, desired, duringOverlap)).isEmpty();

        context.sleep(Duration.ofHours(23));
        assertThat(differences(desired, desired, duringOverlap)).isEmpty();
        context.sleep(Duration.ofHours(1));
        assertThat(differences(desired, desired, duringOverlap)).containsExactly("certificate");

        Entries afterOverlap = applyCa(desired);
        assertThat(Pem.parseCertificates(Values.textOf(afterOverlap, "bundle").orElseThrow()))
                .hasSize(1);
        assertThat(afterOverlap.get("certificate")).isEqualTo(duringOverlap.get("certificate"));
        assertThat(Files.readString(file())).containsOnlyOnce("BEGIN PRIVATE KEY");
    }

    @Test
    void rotates_a_ca_that_expires_soon_or_has_another_key_type() throws Exception {
        Entries shortLived = spec(Map.of("valid", Values.text("90h")));
        Entries before = applyCa(shortLived);
        context.sleep(Duration.ofHours(61));

        assertThat(differences(shortLived, shortLived, before)).containsExactly("certificate");
        Entries after = applyCa(shortLived);
        assertThat(after).isNotEqualTo(before);
        Entries rsa = spec(Map.of("key_type", Values.text("rsa")));
        assertThat(differences(rsa, shortLived, after)).containsExactly("key_type");
        applyCa(rsa);
        assertThat(KeyType.configNameOf(storedCa().root().certificate().getPublicKey()))
                .isEqualTo("rsa");
    }

    @Test
    void a_ca_without_a_local_key_is_present_but_cannot_sign() throws Exception {
        Entries outputs = applyCa(spec(Map.of()));
        Files.delete(file());

        assertThat(differences(spec(Map.of()), spec(Map.of()), outputs)).isEmpty();
        Observed observed = TYPE.read(context, target(spec(Map.of()), outputs));
        assertThat(AuthorityType.canSignAfter(observed, new Change.NoOp(CertificateAuthority.ADDRESS)))
                .isFalse();
        Change rotated = new Change.Update(
                CertificateAuthority.ADDRESS,
                Entries.NONE,
                Entries.NONE,
                List.of(new Difference("rotation", Value.NOTHING, Values.text("1"), false)));
        assertThat(AuthorityType.canSignAfter(observed, rotated)).isTrue();
        Change overlapEnded = new Change.Update(
                CertificateAuthority.ADDRESS,
                Entries.NONE,
                Entries.NONE,
                List.of(new Difference("certificate", ObservedAuthority.OVERLAP_ENDED, Values.text("valid"), false)));
        assertThat(AuthorityType.canSignAfter(observed, overlapEnded)).isFalse();
        assertThatThrownBy(() -> issueClient(true))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("there is no certificate authority yet");
    }

    @Test
    void adopts_a_custom_ca_and_requires_a_matching_key() throws Exception {
        CaCertificate customCa = new CertificateIssuer(new SecureRandom(), context.now())
                .createCa("own", KeyType.EC, Duration.ofDays(900));
        CaCertificate other = new CertificateIssuer(new SecureRandom(), context.now())
                .createCa("other", KeyType.EC, Duration.ofDays(900));

        Entries outputs = applyCa(customCaSpec(customCa, customCa));

        assertThat(outputs.get("certificate")).isEqualTo(Values.text(Pem.encode(customCa.certificate())));
        assertThat(differences(customCaSpec(customCa, customCa), customCaSpec(customCa, customCa), outputs))
                .isEmpty();
        assertThat(differences(customCaSpec(other, other), customCaSpec(customCa, customCa), outputs))
                .contains("ca.certificate");
        Files.delete(file());
        assertThatThrownBy(() ->
                        new CreateAuthority(CertificateAuthority.ADDRESS, customCaSpec(customCa, other)).run(context))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("\"ca.key\" does not match \"ca.certificate\"")
                .hasMessageNotContaining("PRIVATE");
    }

    @Test
    void a_client_has_its_own_key_and_keeps_it_when_the_authority_changes() throws Exception {
        applyCa(spec(Map.of()));
        issueClient(false);
        Path files = directory.resolve(".skep/tls/alice");
        String key = Files.readString(files.resolve("key.pem"));
        String certificate = Files.readString(files.resolve("cert.pem"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.resolve("key.pem"))))
                .isEqualTo("rw-------");
        assertThat(clientStatus()).isEqualTo("valid");

        applyCa(spec(Map.of("overlap", Values.text("1h"), "rotate", Entries.of(Map.of("ca", Values.text("1"))))));
        assertThat(clientStatus()).isEqualTo("of another authority");
        issueClient(false);

        assertThat(clientStatus()).isEqualTo("valid");
        assertThat(files.resolve("key.pem")).hasContent(key);
        assertThat(Files.readString(files.resolve("cert.pem"))).isNotEqualTo(certificate);
        assertThat(Pem.parseCertificates(Files.readString(files.resolve("ca.pem"))))
                .hasSize(2);

        issueClient(true);
        assertThat(Files.readString(files.resolve("key.pem"))).isNotEqualTo(key);
        new RemoveClient(ALICE).run(context);
        assertThat(files).doesNotExist();
        new RemoveAuthority(CertificateAuthority.ADDRESS).run(context);
        assertThat(directory.resolve(".skep/tls")).doesNotExist();
    }

    @Test
    void reports_a_damaged_file_without_printing_its_content() throws Exception {
        applyCa(spec(Map.of()));
        Files.writeString(file(), "{\"key\": \"canary\"");

        assertThatThrownBy(() -> TYPE.read(context, target(spec(Map.of()), Entries.NONE)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("authority.json is damaged")
                .hasMessageNotContaining("canary")
                .hasNoCause();
    }

    private Entries applyCa(Entries spec) throws Exception {
        return new CreateAuthority(CertificateAuthority.ADDRESS, spec).run(context);
    }

    private void issueClient(boolean replaceKey) {
        new IssueClientCertificate(ALICE, clientSpec(), replaceKey).run(context);
    }

    private String clientStatus() throws Exception {
        Observed observed = CLIENT.read(
                context, new RefreshTarget(ALICE, Optional.of(clientSpec()), Optional.of(clientSpec()), Entries.NONE));
        return observed instanceof Observed.Present(Entries values, Entries _)
                ? Values.textOf(values, "certificate").orElseThrow()
                : "absent";
    }

    private static Entries clientSpec() {
        return Entries.of(Map.of("key_type", Values.text("ec"), "certificate", Values.text("valid")));
    }

    private CertificateAuthority storedCa() {
        return new AuthorityFile(context.dataDirectory()).read().orElseThrow();
    }

    private List<String> differences(Entries desired, Entries prior, Entries outputs) throws Exception {
        Observed observed = TYPE.read(
                context,
                new RefreshTarget(CertificateAuthority.ADDRESS, Optional.of(desired), Optional.of(prior), outputs));
        return observed instanceof Observed.Present(Entries values, Entries _)
                ? new Differ(new SecretDigest("salt"))
                        .differences(TYPE.schema(), desired, prior, values).stream()
                                .map(Difference::path)
                                .toList()
                : List.of("absent");
    }

    private static RefreshTarget target(Entries desired, Entries outputs) {
        return new RefreshTarget(CertificateAuthority.ADDRESS, Optional.of(desired), Optional.empty(), outputs);
    }

    private static Entries spec(Map<String, Value> attributes) {
        return TlsBlock.authoritySpec(Entries.of(attributes));
    }

    private static Entries customCaSpec(CaCertificate certificate, CaCertificate key) {
        Value secret = new Value.Secret(
                Values.text(Pem.encode(key.key().orElseThrow())), new Value.Source("var.key", Entries.NONE));
        return spec(Map.of(
                "ca",
                Entries.of(Map.of("certificate", Values.text(Pem.encode(certificate.certificate())), "key", secret))));
    }

    private Path file() {
        return directory.resolve(".skep/tls/authority.json");
    }
}
