package io.skep.drivers.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.contract.Sites;
import io.skep.drivers.support.HostLabels;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Unit tests for the small classes of the lab driver. */
class LabPartsTest {

    @TempDir
    private Path directory;

    @Test
    void a_tar_archive_is_read_by_tar_with_modes_and_contents() throws Exception {
        byte[] archive = new TarArchive()
                .addDirectory("root/.ssh", 0700)
                .addFile("root/.ssh/authorized_keys", 0600, "key\n".getBytes(StandardCharsets.US_ASCII))
                .toBytes();
        CommandResult listed = LocalProcess.quiet(
                        List.of("tar", "--list", "--verbose", "--numeric-owner", "--file", "-"), Duration.ofSeconds(10))
                .withInput(archive)
                .run();
        assertThat(listed.stderr()).isEmpty();
        assertThat(listed.stdout()
                        .lines()
                        .map(line -> line.replaceAll(" +", " ").replaceAll(" \\d{4}-\\S+ \\S+", "")))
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
    void distinguishes_local_and_remote_engines(String url, boolean local, String host) {
        assertThat(new DockerEndpoint(url).isLocal()).isEqualTo(local);
        assertThat(new DockerEndpoint(url).host()).isEqualTo(host);
    }

    @Test
    void an_engine_whose_socket_is_missing_is_stopped_but_a_remote_one_is_not() {
        assertThat(new DockerEndpoint("unix://" + directory.resolve("docker.sock")).isStopped())
                .isTrue();
        assertThat(new DockerEndpoint("tcp://10.0.0.5:2376").isStopped()).isFalse();
    }

    @Test
    void parses_objects_with_missing_labels() {
        assertThat(LabeledObject.parseAll("c1\tshop\t0b1c\thost.a\tshop-a\nc2\t\t\t\tweb"))
                .containsExactly(
                        new LabeledObject("c1", "shop", "0b1c", "host.a", "shop-a"),
                        new LabeledObject("c2", "", "", "", "web"));
        assertThat(LabeledObject.parseAll("\n")).isEmpty();
    }

    @Test
    void reads_the_settings_back_from_a_container() {
        LabHost host = LabHost.parse("""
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
        Entries settings = host.toFound(
                        new DockerEndpoint("unix:///s"),
                        new LoginKey(new Sites(directory, "lab", "lineage").site(Map.of()), "lab"))
                .settings();
        assertThat(Values.textOf(settings, "system")).contains("debian:trixie");
        assertThat(Values.boolOf(settings, "with_engine")).contains(true);
        assertThat(Values.longOf(settings, "memory")).contains(536870912L);
        assertThat(Values.textOf(settings, "cpus")).contains("1.5");
        assertThat(Values.longOf(settings, "disk")).contains(62914560L);
    }

    @Test
    void reads_the_own_kernel_and_its_sizes_back_from_a_container() {
        LabHost host = LabHost.parse("""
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
        assertThat(host.toFound(
                                new DockerEndpoint("unix:///s"),
                                new LoginKey(new Sites(directory, "lab", "lineage").site(Map.of()), "lab"))
                        .settings())
                .isEqualTo(Entries.of(Map.of(
                        "system", Values.text("debian:trixie"),
                        "kernel", Values.text("own"),
                        "memory", Values.number(536870912),
                        "disk", Values.number(62914560))));
    }

    @Test
    void an_own_kernel_requires_trixie_and_enough_memory() {
        assertThat(LabSettings.validate(Values.textEntries(Map.of("kernel", "own", "system", "debian:bookworm"))))
                .singleElement()
                .asString()
                .contains("system = \"debian:trixie\"");
        assertThat(LabSettings.validate(Entries.of(Map.of(
                        "kernel", Values.text("own"),
                        "system", Values.text("debian:trixie"),
                        "memory", Values.number(128 << 20)))))
                .singleElement()
                .asString()
                .contains("256m");
        assertThat(LabSettings.validate(Values.textEntries(Map.of("kernel", "own", "system", "debian:trixie"))))
                .isEmpty();
    }

    @Test
    void container_names_contain_only_characters_that_docker_allows() {
        HostTag tag = new HostTag(new Ownership("My shop/2", "l"), Address.of("host", "a"), "web_1");
        assertThat(HostLabels.localName(tag)).isEqualTo("My-shop-2-web_1");
    }

    @Test
    void settings_have_a_default_system_and_are_validated() {
        assertThat(LabSettings.of(Entries.NONE).suite()).isEqualTo("bookworm");
        assertThat(LabSettings.validate(Values.textEntries(Map.of("address", "10.0.0.2"))))
                .singleElement()
                .asString()
                .contains("subnet");
        assertThat(LabSettings.validate(
                        Entries.of(Map.of("publish_ports", Values.texts(List.of("80", "8080:80/tcp", "web"))))))
                .containsExactly(
                        "publish_ports: \"web\" is not a valid port mapping. Use a value such as \"8080:80\".");
    }

    @Tag("tools")
    @ParameterizedTest
    @EnumSource
    void the_manual_build_script_uses_the_same_image_name(LabKernel kernel) throws Exception {
        Path script = Path.of(System.getProperty("skep.home"), "bin", "lab-image.sh");
        CommandResult output = LocalProcess.quiet(
                        List.of("bash", script.toString(), "--name", "trixie", kernel.keyword()),
                        Duration.ofSeconds(10))
                .run();
        assertThat(output.stdout().strip()).isEqualTo(HostImage.name("trixie", kernel));
    }
}
