package io.skep.provision.setting;

import static io.skep.provision.setting.SettingsOnHost.setting;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Resource;
import io.skep.provision.bundle.FileDigest;
import io.skep.provision.lab.LabHost;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs restic on a lab host. The archives hold this machine's restic. */
@Tag("slow")
@Tag("systems")
class RealResticTest {

    private static final Path RESTIC = Path.of("/usr/bin/restic");
    private static final Resource PACKAGE = setting("package", "skep_restic", "names", List.of("restic"));
    private static final String BY_HAND =
            "printf '#!/bin/sh\\necho restic 0.12.1 compiled\\n' > /usr/local/bin/restic; chmod 755 /usr/local/bin/restic";

    @TempDir
    private Path directory;

    @Test
    void an_archive_is_installed_repaired_upgraded_and_removed() throws Exception {
        Path packed = directory.resolve("restic.bz2");
        try (OutputStream out = new BZip2CompressorOutputStream(Files.newOutputStream(packed), 1)) {
            Files.copy(RESTIC, out);
        }
        LabHost lab = LabHost.start("real", directory);
        try (SettingsOnHost host = new SettingsOnHost(lab, directory)) {
            lab.copy(packed, "/srv/restic.bz2");
            host.exec("rm -f /usr/bin/bzip2 /usr/bin/bunzip2; " + BY_HAND);
            host.apply(PACKAGE);
            assertThat(host.exec("ls /usr/bin")).doesNotContain("restic");
            assertThat(host.reported(PACKAGE, "version")).containsExactly("0.12.1");

            host.expectRefusal(archive("url", "file:///srv/restic.bz2", RESTIC), "is not the file that is asked for");
            host.expectRefusal(archive("file", "/bin/true", Path.of("/bin/true")), "no restic that runs on this host");
            assertThat(host.exec("restic version")).contains("0.12.1");

            Resource release = archive("url", "file:///srv/restic.bz2", packed);
            host.apply(release);
            assertThat(host.exec("PATH=/sbin:/bin:/usr/sbin:/usr/bin restic version"))
                    .contains("compiled with go");
            host.exec("rm /srv/restic.bz2");
            host.driftAndRepair(release, "echo >> /usr/local/bin/restic", "in_effect");
            host.driftAndRepair(release, "rm /usr/sbin/restic", "in_effect");
            Resource bare = archive("file", RESTIC.toString(), RESTIC);
            host.apply(bare);

            assertThat(host.repositoryFormat("/srv/r", "p")).isEmpty();
            for (int version : List.of(1, 2)) {
                host.exec("rm -rf /srv/r; RESTIC_PASSWORD=p restic -r /srv/r init --repository-version " + version);
                assertThat(host.repositoryFormat("/srv/r", "p")).contains(version);
            }

            host.remove(bare);
            host.remove(PACKAGE);
            assertThat(host.exec("restic version")).contains("0.12.1");
            assertThat(host.exec("ls /usr/sbin /var/lib/skep/archives")).doesNotContain("restic");
        }
    }

    @Test
    void dnf_says_whether_a_repository_has_restic() throws Exception {
        try (SettingsOnHost host = new SettingsOnHost(LabHost.start("real", directory), directory)) {
            host.exec("""
                    set -e
                    apt-get update -q && apt-get install -qy --no-install-recommends dnf rpm createrepo-c
                    rm /usr/bin/apt-get
                    mkdir -p /srv/rpms /etc/yum.repos.d /etc/dnf/vars && echo 9 > /etc/dnf/vars/releasever
                    printf '[own]\\nbaseurl=file:///srv/rpms\\nmetadata_expire=0\\nskip_if_unavailable=0\\n' > /etc/yum.repos.d/own.repo
                    """);
            assertThat(host.reported(PACKAGE, "candidate"))
                    .as("a repository that does not answer")
                    .isEmpty();

            host.exec("createrepo_c /srv/rpms");
            assertThat(host.reported(PACKAGE, "candidate")).containsExactly("none");
            host.expectRefusal(PACKAGE, "cannot install the packages");
            host.exec(BY_HAND);
            host.apply(PACKAGE);

            host.exec("""
                    set -e
                    rm /usr/local/bin/restic
                    printf 'Name: restic\\nVersion: 0.13.1\\nRelease: 1\\nSummary: -\\nLicense: MIT\\n%%description\\n-\\n%%files\\n' > /srv/spec
                    rpmbuild --quiet -bb --define '_rpmdir /srv/rpms' /srv/spec
                    createrepo_c /srv/rpms
                    """);
            assertThat(host.reported(PACKAGE, "candidate")).containsExactly("0.13.1");
        }
    }

    private static Resource archive(String field, String location, Path content) throws Exception {
        return setting(
                "restic",
                "release",
                "archive",
                Map.of(field, location, "sha256", FileDigest.of(content).sha256()));
    }
}
