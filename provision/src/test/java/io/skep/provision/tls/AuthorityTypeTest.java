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
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The authority and a client of it: made, kept, made anew, with and without a time in which both are trusted. */
class AuthorityTypeTest {

    private static final Address ALICE = Address.of("client", "alice");
    private static final AuthorityType TYPE = new AuthorityType();
    private static final ClientType CLIENT = new ClientType();

    @TempDir
    private Path folder;

    private FakeHostContext world = new FakeHostContext(Path.of(""));

    @BeforeEach
    void a_world() {
        world = new FakeHostContext(folder);
    }

    @Test
    void its_keys_are_for_the_owner_alone_and_a_second_run_changes_nothing() throws Exception {
        assertThat(TYPE.look(world, target(body(Map.of()), Entries.NONE))).isInstanceOf(Observed.Absent.class);

        Entries outputs = make(body(Map.of()));
        String first = Files.readString(file());
        Entries again = make(body(Map.of()));

        assertThat(again).isEqualTo(outputs);
        assertThat(file()).hasContent(first);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(".skep/tls"))))
                .isEqualTo("rwx------");
        assertThat(outputs.toString()).contains("BEGIN CERTIFICATE").doesNotContain("PRIVATE");
        assertThat(differences(body(Map.of()), body(Map.of()), outputs)).isEmpty();
    }

    @Test
    void another_value_of_rotate_makes_another_one_once() throws Exception {
        Entries before = make(body(Map.of()));
        Entries wanted = body(Map.of("rotate", Entries.of(Map.of("ca", Values.text("1")))));

        assertThat(differences(wanted, body(Map.of()), before)).containsExactly("rotation");
        Entries after = make(wanted);

        assertThat(after.get("certificate")).isNotEqualTo(before.get("certificate"));
        assertThat(after.get("bundle")).as("no overlap was asked for").isEqualTo(after.get("certificate"));
        // Killed before it was recorded: what is recorded is the former one still.
        assertThat(differences(wanted, body(Map.of()), before)).isEmpty();
        assertThat(make(wanted)).isEqualTo(after);
        // A machine that has the former one only believes the record.
        Files.delete(file());
        make(body(Map.of()));
        assertThat(differences(wanted, wanted, after)).isEmpty();
    }

    @Test
    void with_an_overlap_both_are_trusted_until_it_ends() throws Exception {
        make(body(Map.of()));
        Entries wanted =
                body(Map.of("overlap", Values.text("24h"), "rotate", Entries.of(Map.of("ca", Values.text("1")))));
        Entries both = make(wanted);
        assertThat(Pem.certificates(Values.textOf(both, "bundle").orElseThrow()))
                .hasSize(2);
        assertThat(differences(wanted, wanted, both)).isEmpty();

        world.pause(Duration.ofHours(23));
        assertThat(differences(wanted, wanted, both)).isEmpty();
        world.pause(Duration.ofHours(1));
        assertThat(differences(wanted, wanted, both)).containsExactly("certificate");

        Entries one = make(wanted);
        assertThat(Pem.certificates(Values.textOf(one, "bundle").orElseThrow())).hasSize(1);
        assertThat(one.get("certificate")).isEqualTo(both.get("certificate"));
        assertThat(Files.readString(file())).containsOnlyOnce("BEGIN PRIVATE KEY");
    }

    @Test
    void one_that_ends_soon_is_made_anew_and_so_is_one_of_another_kind_of_key() throws Exception {
        Entries short1 = body(Map.of("valid", Values.text("90h")));
        Entries before = make(short1);
        world.pause(Duration.ofHours(61));

        assertThat(differences(short1, short1, before)).containsExactly("certificate");
        Entries after = make(short1);
        assertThat(after).isNotEqualTo(before);
        Entries rsa = body(Map.of("key_type", Values.text("rsa")));
        assertThat(differences(rsa, short1, after)).containsExactly("key_type");
        make(rsa);
        assertThat(KeyType.wordOf(kept().root().certificate().getPublicKey())).isEqualTo("rsa");
    }

    @Test
    void where_its_key_is_on_another_machine_it_is_there_and_signs_nothing() throws Exception {
        Entries outputs = make(body(Map.of()));
        Files.delete(file());

        assertThat(differences(body(Map.of()), body(Map.of()), outputs)).isEmpty();
        Observed seen = TYPE.look(world, target(body(Map.of()), outputs));
        assertThat(AuthorityType.signs(seen, new Change.NoOp(CertificateAuthority.ADDRESS)))
                .isFalse();
        Change rotated = new Change.Update(
                CertificateAuthority.ADDRESS,
                Entries.NONE,
                Entries.NONE,
                List.of(new Difference("rotation", Value.NOTHING, Values.text("1"), false)));
        assertThat(AuthorityType.signs(seen, rotated)).isTrue();
        Change settled = new Change.Update(
                CertificateAuthority.ADDRESS,
                Entries.NONE,
                Entries.NONE,
                List.of(new Difference("certificate", ObservedAuthority.SETTLED, Values.text("valid"), false)));
        assertThat(AuthorityType.signs(seen, settled)).isFalse();
        assertThatThrownBy(() -> client(true))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("there is no certificate authority yet");
    }

    @Test
    void one_of_the_users_own_is_taken_up_and_its_key_must_fit() throws Exception {
        CaCertificate own = new CertificateIssuer(new SecureRandom(), world.now()).authority("own", KeyType.EC, Duration.ofDays(900));
        CaCertificate other = new CertificateIssuer(new SecureRandom(), world.now()).authority("other", KeyType.EC, Duration.ofDays(900));

        Entries outputs = make(own(own, own));

        assertThat(outputs.get("certificate")).isEqualTo(Values.text(Pem.of(own.certificate())));
        assertThat(differences(own(own, own), own(own, own), outputs)).isEmpty();
        assertThat(differences(own(other, other), own(own, own), outputs)).contains("ca.certificate");
        Files.delete(file());
        assertThatThrownBy(() -> new CreateAuthority(CertificateAuthority.ADDRESS, own(own, other)).run(world))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("\"ca.key\" is not the key of \"ca.certificate\"")
                .hasMessageNotContaining("PRIVATE");
    }

    @Test
    void a_client_has_its_own_key_and_keeps_it_when_the_authority_changes() throws Exception {
        make(body(Map.of()));
        client(false);
        Path files = folder.resolve(".skep/tls/alice");
        String key = Files.readString(files.resolve("key.pem"));
        String certificate = Files.readString(files.resolve("cert.pem"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.resolve("key.pem"))))
                .isEqualTo("rw-------");
        assertThat(standing()).isEqualTo("valid");

        make(body(Map.of("overlap", Values.text("1h"), "rotate", Entries.of(Map.of("ca", Values.text("1"))))));
        assertThat(standing()).isEqualTo("of another authority");
        client(false);

        assertThat(standing()).isEqualTo("valid");
        assertThat(files.resolve("key.pem")).hasContent(key);
        assertThat(Files.readString(files.resolve("cert.pem"))).isNotEqualTo(certificate);
        assertThat(Pem.certificates(Files.readString(files.resolve("ca.pem")))).hasSize(2);

        client(true);
        assertThat(Files.readString(files.resolve("key.pem"))).isNotEqualTo(key);
        new RemoveClient(ALICE).run(world);
        assertThat(files).doesNotExist();
        new RemoveAuthority(CertificateAuthority.ADDRESS).run(world);
        assertThat(folder.resolve(".skep/tls")).doesNotExist();
    }

    @Test
    void a_damaged_file_is_named_and_nothing_of_it_is_told() throws Exception {
        make(body(Map.of()));
        Files.writeString(file(), "{\"key\": \"canary\"");

        assertThatThrownBy(() -> TYPE.look(world, target(body(Map.of()), Entries.NONE)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("authority.json is damaged")
                .hasMessageNotContaining("canary")
                .hasNoCause();
    }

    private Entries make(Entries spec) throws Exception {
        return new CreateAuthority(CertificateAuthority.ADDRESS, spec).run(world);
    }

    private void client(boolean anew) {
        new IssueClientCertificate(ALICE, clientSpec(), anew).run(world);
    }

    private String standing() throws Exception {
        Observed seen = CLIENT.look(
                world, new RefreshTarget(ALICE, Optional.of(clientSpec()), Optional.of(clientSpec()), Entries.NONE));
        return seen instanceof Observed.Present(Entries values, Entries _)
                ? Values.textOf(values, "certificate").orElseThrow()
                : "absent";
    }

    private static Entries clientSpec() {
        return Entries.of(Map.of("key_type", Values.text("ec"), "certificate", Values.text("valid")));
    }

    private CertificateAuthority kept() {
        return new AuthorityFile(world.ownFolder()).read().orElseThrow();
    }

    private List<String> differences(Entries wanted, Entries recorded, Entries outputs) throws Exception {
        Observed seen =
                TYPE.look(world, new RefreshTarget(CertificateAuthority.ADDRESS, Optional.of(wanted), Optional.of(recorded), outputs));
        return seen instanceof Observed.Present(Entries values, Entries _)
                ? new Differ(new SecretDigest("salt"))
                        .differences(TYPE.schema(), wanted, recorded, values).stream()
                                .map(Difference::path)
                                .toList()
                : List.of("absent");
    }

    private static RefreshTarget target(Entries wanted, Entries outputs) {
        return new RefreshTarget(CertificateAuthority.ADDRESS, Optional.of(wanted), Optional.empty(), outputs);
    }

    private static Entries body(Map<String, Value> written) {
        return AuthoritySpec.of(Entries.of(written));
    }

    private static Entries own(CaCertificate certificate, CaCertificate key) {
        Value secret = new Value.Secret(
                Values.text(Pem.of(key.key().orElseThrow())), new Value.Source("var.key", Entries.NONE));
        return body(Map.of(
                "ca",
                Entries.of(Map.of("certificate", Values.text(Pem.of(certificate.certificate())), "key", secret))));
    }

    private Path file() {
        return folder.resolve(".skep/tls/authority.json");
    }
}
