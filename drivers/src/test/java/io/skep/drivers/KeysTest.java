package io.skep.drivers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.Ownership;
import io.skep.plans.text.value.Value.Entries;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the host keys and login keys that drivers generate, and the cloud-init user data that installs them. */
@Tag("long")
class KeysTest {

    private static final Ownership OWNER = new Ownership("shop", "lineage");

    @TempDir
    private Path directory;

    @Test
    void a_key_pair_uses_the_openssh_format() {
        SshKey key = SshKey.generate("alpha");
        String[] line = key.publicLine().split(" ", -1);
        byte[] blob = Base64.getDecoder().decode(line[1]);
        assertThat(line).startsWith("ssh-ed25519").endsWith("alpha");
        assertThat(blob).hasSize(4 + 11 + 4 + 32);
        String text = new String(key.privateFile(), StandardCharsets.US_ASCII);
        assertThat(text)
                .startsWith("-----BEGIN OPENSSH PRIVATE KEY-----\n")
                .endsWith("-----END OPENSSH PRIVATE KEY-----\n");
        assertThat(text.lines()).allMatch(each -> each.length() <= 70);
        byte[] file = Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----\n", ""));
        assertThat(new String(file, 0, 14, StandardCharsets.US_ASCII)).isEqualTo("openssh-key-v1");
        assertThat(new String(file, StandardCharsets.ISO_8859_1))
                .contains(new String(blob, StandardCharsets.ISO_8859_1));
    }

    @Test
    void generates_a_different_key_pair_each_time() {
        assertThat(SshKey.generate("a").publicLine())
                .isNotEqualTo(SshKey.generate("a").publicLine());
    }

    @Test
    void the_login_key_is_generated_once_and_readable_only_by_its_owner() throws Exception {
        LoginKey key = new LoginKey(new Site(OWNER, directory, directory, Entries.NONE, line -> {}), "aws");
        assertThat(key.exists()).isFalse();
        String line = key.ensure();
        assertThat(key.ensure()).isEqualTo(line);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key.file())))
                .isEqualTo("rw-------");
        assertThat(Files.readString(key.file())).contains("OPENSSH PRIVATE KEY");
        key.remove();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void user_data_sets_the_hostname_host_key_and_authorized_key() {
        SshKey hostKey = SshKey.generate("alpha");

        String userData = new CloudInit("alpha", "skep", hostKey, "ssh-ed25519 AAAA skep-aws").userData();

        assertThat(userData)
                .startsWith("#cloud-config\n")
                .contains("\nhostname: alpha\nprefer_fqdn_over_hostname: false\n")
                .contains("\n  ed25519_public: \"" + hostKey.publicLine() + "\"\n")
                .contains("\n    -----BEGIN OPENSSH PRIVATE KEY-----\n")
                .contains("\n      - \"ssh-ed25519 AAAA skep-aws\"\n");
    }

    @Test
    void extra_user_data_becomes_a_separate_mime_part() {
        CloudInit cloudInit = new CloudInit("alpha", "skep", SshKey.generate("alpha"), "ssh-ed25519 AAAA skep-aws");

        String userData = cloudInit.userData("#!/bin/sh\ntouch /done\n");

        assertThat(userData)
                .startsWith("MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=\"skep-")
                .contains("Content-Type: text/cloud-config; charset=\"utf-8\"\n\n#cloud-config\n")
                .contains("Content-Type: text/x-shellscript; charset=\"utf-8\"\n\n#!/bin/sh\ntouch /done\n")
                .endsWith("--\n");
    }

    @Test
    void a_part_with_other_than_ascii_characters_is_encoded_byte_for_byte() {
        String script = "#!/bin/sh\r\necho 'Grüße, 5 €, 🐝' > /done";

        String userData =
                new CloudInit("alpha", "skep", SshKey.generate("alpha"), "ssh-ed25519 AAAA jürgen").userData(script);

        assertThat(userData).matches("\\p{ASCII}*");
        String body =
                userData.split("Content-Transfer-Encoding: base64\n\n", -1)[1].split("\n--", -1)[0];
        assertThat(Base64.getMimeDecoder().decode(body)).isEqualTo(script.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void concurrent_removals_of_a_login_key_succeed_while_another_driver_generates_its_key() throws Exception {
        Site site = new Site(OWNER, directory, directory, Entries.NONE, line -> {});
        LoginKey removedKey = new LoginKey(site, "aws");
        LoginKey generatedKey = new LoginKey(site, "google");
        Callable<Object> removal = Executors.callable(removedKey::remove);
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int round = 0; round < 200; round++) {
                removedKey.ensure();
                for (Future<Object> done :
                        threads.invokeAll(List.of(generatedKey::ensure, removal, removal, removal))) {
                    done.get();
                }
                assertThat(removedKey.exists()).isFalse();
                assertThat(generatedKey.exists()).isTrue();
                generatedKey.remove();
            }
        }
    }
}
