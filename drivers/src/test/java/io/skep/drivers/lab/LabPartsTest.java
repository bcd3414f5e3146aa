package io.skep.drivers.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.contract.Sites;
import io.skep.plans.apply.Ownership;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The small parts of the lab driver, each alone. */
class LabPartsTest {

    @TempDir
    private Path folder;

    @Test
    void a_tar_archive_is_read_by_tar_with_modes_and_contents() throws Exception {
        byte[] archive = new TarArchive()
                .folder("root/.ssh", 0700)
                .file("root/.ssh/authorized_keys", 0600, "key\n".getBytes(StandardCharsets.US_ASCII))
                .bytes();
        CommandResult listed = LocalProcess.quiet(
                        List.of("tar", "--list", "--verbose", "--numeric-owner", "--file", "-"), Duration.ofSeconds(10))
                .fed(archive)
                .run();
        assertThat(listed.err()).isEmpty();
        assertThat(listed.out().lines().map(line -> line.replaceAll(" +", " ").replaceAll(" \\d{4}-\\S+ \\S+", "")))
                .containsExactly("drwx------ 0/0 0 root/.ssh/", "-rw------- 0/0 4 root/.ssh/authorized_keys");
        assertThat(archive.length % 512).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "unix:///var/run/docker.sock, true, 127.0.0.1",
        "unix:///home/ann/.docker/desktop/docker.sock, false, 127.0.0.1",
        "tcp://10.0.0.5:2376, false, 10.0.0.5",
        "ssh://root@farm.example, false, farm.example",
    })
    void an_engine_is_here_or_elsewhere(String url, boolean here, String host) {
        assertThat(new DockerEndpoint(url).here()).isEqualTo(here);
        assertThat(new DockerEndpoint(url).host()).isEqualTo(host);
    }

    @Test
    void an_engine_whose_socket_is_missing_is_stopped_but_a_remote_one_is_not() {
        assertThat(new DockerEndpoint("unix://" + folder.resolve("docker.sock")).stopped())
                .isTrue();
        assertThat(new DockerEndpoint("tcp://10.0.0.5:2376").stopped()).isFalse();
    }

    @Test
    void marks_are_read_where_some_are_missing() {
        assertThat(LabeledObject.read("c1\tshop\t0b1c\thost.a\tshop-a\nc2\t\t\t\tweb"))
                .containsExactly(
                        new LabeledObject("c1", "shop", "0b1c", "host.a", "shop-a"), new LabeledObject("c2", "", "", "", "web"));
        assertThat(LabeledObject.read("\n")).isEmpty();
    }

    @Test
    void what_a_container_was_made_with_is_seen_again() {
        LabHost host = LabHost.read("""
                id=c1
                status=running
                host-key=ssh-ed25519 AAAA= a
                system=debian:trixie
                with-engine=true
                address=172.20.0.2
                ssh-port=
                memory=536870912
                nano-cpus=1500000000
                disk=exec,dev,suid,size=62914560""");
        Entries settings = host.found(
                        new DockerEndpoint("unix:///s"),
                        new LoginKey(new Sites(folder, "lab", "lineage").site(Map.of()), "lab"))
                .settings();
        assertThat(Values.textOf(settings, "system")).contains("debian:trixie");
        assertThat(Values.boolOf(settings, "with_engine")).contains(true);
        assertThat(Values.longOf(settings, "memory")).contains(536870912L);
        assertThat(Values.textOf(settings, "cpus")).contains("1.5");
        assertThat(Values.longOf(settings, "disk")).contains(62914560L);
    }

    @Test
    void a_kernel_of_its_own_and_the_sizes_it_was_given_are_seen_again() {
        LabHost host = LabHost.read("""
                id=c1
                status=running
                system=debian:trixie
                memory=0
                nano-cpus=0
                disk=
                PATH=/usr/bin
                SKEP_KERNEL=own
                SKEP_MEMORY=536870912
                SKEP_DISK=62914560""");
        assertThat(host.found(
                                new DockerEndpoint("unix:///s"),
                                new LoginKey(new Sites(folder, "lab", "lineage").site(Map.of()), "lab"))
                        .settings())
                .isEqualTo(Entries.of(Map.of(
                        "system", Values.text("debian:trixie"),
                        "kernel", Values.text("own"),
                        "memory", Values.number(536870912),
                        "disk", Values.number(62914560))));
    }

    @Test
    void a_kernel_of_its_own_wants_trixie_and_enough_memory() {
        assertThat(LabSettings.problems(Values.textEntries(Map.of("kernel", "own", "system", "debian:bookworm"))))
                .singleElement()
                .asString()
                .contains("system = \"debian:trixie\"");
        assertThat(LabSettings.problems(Entries.of(Map.of(
                        "kernel", Values.text("own"),
                        "system", Values.text("debian:trixie"),
                        "memory", Values.number(128 << 20)))))
                .singleElement()
                .asString()
                .contains("256m");
        assertThat(LabSettings.problems(Values.textEntries(Map.of("kernel", "own", "system", "debian:trixie"))))
                .isEmpty();
    }

    @Test
    void names_hold_only_what_docker_allows() {
        HostTag tag = new HostTag(new Ownership("My shop/2", "l"), Address.of("host", "a"), "web_1");
        assertThat(LabContainers.nameFor(tag)).isEqualTo("My-shop-2-web_1");
    }

    @Test
    void settings_have_a_default_system_and_say_what_is_wrong() {
        assertThat(LabSettings.of(Entries.NONE).suite()).isEqualTo("bookworm");
        assertThat(LabSettings.problems(Values.textEntries(Map.of("address", "10.0.0.2"))))
                .singleElement()
                .asString()
                .contains("subnet");
        assertThat(LabSettings.problems(
                        Entries.of(Map.of("publish_ports", Values.texts(List.of("80", "8080:80/tcp", "web"))))))
                .containsExactly("publish_ports: \"web\" is not a port; one looks like \"8080:80\".");
    }

    @ParameterizedTest
    @EnumSource
    void the_script_that_makes_the_image_by_hand_gives_it_the_same_name(LabKernel kernel) throws Exception {
        Path script = Path.of(System.getProperty("skep.home"), "bin", "lab-image.sh");
        CommandResult output = LocalProcess.quiet(
                        List.of("bash", script.toString(), "--name", "trixie", kernel.word()), Duration.ofSeconds(10))
                .run();
        assertThat(output.out().strip()).isEqualTo(HostImage.name("trixie", kernel));
    }
}
