package io.skep.drivers.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.ToolCommand;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the exact command line of every docker command. */
class LabCommandsTest {

    private static final HostTag TAG =
            new HostTag(new Ownership("shop", "0b1c"), Address.ofKey("host", "worker", "charlie"), "charlie");

    private static final String LABELS_FORMAT =
            "'{{.ID}}\t{{.Label \"io.skep.topology\"}}\t{{.Label \"io.skep.lineage\"}}\t"
                    + "{{.Label \"io.skep.address\"}}\t";

    private static String create(Entries settings, boolean publishSsh) {
        return create(settings, Optional.empty(), publishSsh);
    }

    private static String create(Entries settings, Optional<String> nameServer, boolean publishSsh) {
        return LabCommands.create(new LabCommands.ContainerSpec(
                        TAG,
                        LabSettings.of(settings),
                        "shop-charlie",
                        "n1",
                        "skep-host:bookworm-0123456789ab",
                        "ssh-ed25519 AAAA charlie",
                        List.of("CHOWN", "SYS_ADMIN"),
                        nameServer,
                        publishSsh))
                .toString();
    }

    @Test
    void a_host_is_an_unprivileged_container_with_its_own_cgroups() {
        assertThat(create(Entries.NONE, false))
                .isEqualTo("docker create --name shop-charlie --hostname charlie"
                        + " --label 'io.skep.address=host.worker[\"charlie\"]'"
                        + " --label 'io.skep.host-key=ssh-ed25519 AAAA charlie'"
                        + " --label io.skep.lineage=0b1c"
                        + " --label io.skep.system=debian:bookworm"
                        + " --label io.skep.topology=shop"
                        + " --network n1 --restart unless-stopped --stop-signal SIGRTMIN+3"
                        + " --cgroupns private --tmpfs /sys/fs/cgroup:rw,exec,mode=755"
                        + " --tmpfs /run:exec --tmpfs /run/lock --tmpfs /tmp:exec"
                        + " --security-opt seccomp=unconfined --security-opt apparmor=unconfined"
                        + " --security-opt systempaths=unconfined --device-cgroup-rule 'a *:* rwm'"
                        + " --cap-add CHOWN --cap-add SYS_ADMIN"
                        + " --volume /var/lib/docker --volume /var/lib/containerd --volume /opt"
                        + " skep-host:bookworm-0123456789ab");
    }

    @Test
    void passes_limits_disk_ports_and_a_fixed_address() {
        Entries settings = Entries.of(Map.of(
                "memory", Values.number(536870912),
                "cpus", new Numeric(new BigDecimal("1.50")),
                "disk", Values.number(62914560),
                "address", Values.text("10.10.10.30"),
                "publish_ports", Values.texts(List.of("8080:80"))));
        assertThat(create(settings, true))
                .contains(
                        " --tmpfs /var/lib/docker:exec,dev,suid,size=62914560 --volume /var/lib/containerd --volume /opt"
                                + " --memory 536870912 --cpus 1.5 --ip 10.10.10.30 --publish 8080:80 --publish 22 skep-host:")
                .doesNotContain("--volume /var/lib/docker");
    }

    @Test
    void labels_a_host_with_a_preinstalled_engine() {
        assertThat(create(Entries.of(Map.of("with_engine", Values.bool(true))), false))
                .contains(" --label io.skep.topology=shop --label io.skep.with-engine=true --network n1 ");
        assertThat(LabCommands.build("skep-host:bookworm-0-engine-0", "", false))
                .hasToString("docker build --quiet --force-rm --network none --tag skep-host:bookworm-0-engine-0 -");
    }

    @Test
    void a_host_with_its_own_kernel_gets_a_disk_volume_and_size_variables() {
        String create = create(
                Entries.of(Map.of(
                        "system", Values.text("debian:trixie"),
                        "kernel", Values.text("own"),
                        "memory", Values.number(536870912),
                        "disk", Values.number(2147483648L),
                        "cpus", new Numeric(new BigDecimal("0.5")))),
                false);
        assertThat(create)
                .contains(" --network n1 --restart unless-stopped"
                        + " --volume /etc/resolv.conf:/etc/skep-machine-resolv.conf:ro"
                        + " --stop-signal SIGTERM --stop-timeout 60"
                        + " --tmpfs /run:exec --tmpfs /run/lock --tmpfs /tmp:exec")
                .endsWith(" --cap-add CHOWN --cap-add SYS_ADMIN --volume /var/lib/skep-disks"
                        + " --env SKEP_KERNEL=own --env SKEP_MEMORY=536870912 --env SKEP_DISK=2147483648"
                        + " --cpus 0.5 skep-host:bookworm-0123456789ab");
    }

    @Test
    void a_given_name_server_replaces_those_of_this_machine() {
        Entries ownKernel = Entries.of(Map.of("system", Values.text("debian:trixie"), "kernel", Values.text("own")));

        for (Entries settings : List.of(Entries.NONE, ownKernel)) {
            assertThat(create(settings, Optional.of("198.18.53.1"), false))
                    .contains(" --dns 198.18.53.1 ")
                    .doesNotContain("resolv.conf");
        }
    }

    @Test
    void networks_are_labeled_and_listed_with_their_labels() {
        assertThat(LabCommands.createNetwork("skep-shop", TAG, Optional.empty()))
                .hasToString("docker network create --driver bridge --label 'io.skep.address=host.worker[\"charlie\"]'"
                        + " --label io.skep.lineage=0b1c --label io.skep.topology=shop skep-shop");
        assertThat(LabCommands.createNetwork("skep-shop", TAG, Optional.of("10.10.10.0/24"))
                        .toString())
                .endsWith(" --label io.skep.topology=shop --subnet 10.10.10.0/24 skep-shop");
        assertThat(LabCommands.listNetworks("skep-shop"))
                .hasToString("docker network ls --no-trunc --filter name=skep-shop --format " + LABELS_FORMAT
                        + "{{.Name}}'");
        assertThat(LabCommands.inspectSubnet("n1"))
                .hasToString("docker network inspect --format '{{range .IPAM.Config}}{{.Subnet}}{{end}}' n1");
        assertThat(LabCommands.connect("n1", "c1")).hasToString("docker network connect n1 c1");
        assertThat(LabCommands.removeNetwork("n1")).hasToString("docker network rm n1");
    }

    @Test
    void containers_are_listed_started_and_removed_with_their_volumes() {
        assertThat(LabCommands.listContainers())
                .hasToString("docker ps --all --no-trunc --format " + LABELS_FORMAT + "{{.Names}}'");
        assertThat(LabCommands.start("c1")).hasToString("docker start c1");
        assertThat(LabCommands.unpause("c1")).hasToString("docker unpause c1");
        assertThat(LabCommands.remove("c1")).hasToString("docker rm --force --volumes c1");
        assertThat(LabCommands.tailLogs("c1")).hasToString("docker logs --tail 10 c1");
        assertThat(LabCommands.inspect("c1").toString())
                .startsWith(
                        "docker inspect --type container --format 'id={{.Id}}\nname={{.Name}}\nstatus={{.State.Status}}\n")
                // A missing label would otherwise be printed as "<no value>".
                .contains("\nwith-engine={{with index .Config.Labels \"io.skep.with-engine\"}}{{.}}{{end}}\n")
                .endsWith("disk={{index .HostConfig.Tmpfs \"/var/lib/docker\"}}\n"
                        + "{{range .Config.Env}}{{println .}}{{end}}' c1");
        assertThat(LabCommands.restart("c1")).hasToString("docker restart c1");
        assertThat(LabCommands.logsSince("2026-12-01T10:00:00Z", "c1"))
                .hasToString("docker logs --since 2026-12-01T10:00:00Z c1");
    }

    @Test
    void keys_reach_a_container_through_standard_input() {
        ToolCommand command = LabCommands.extractTar("c1", "secret".getBytes(StandardCharsets.UTF_8));
        assertThat(command).hasToString("docker cp - c1:/");
        assertThat(command.input()).isPresent();
    }

    @Test
    void queries_the_engine_endpoint_images_and_capabilities() {
        assertThat(LabCommands.engineEndpoint())
                .hasToString("docker context inspect --format '{{.Endpoints.docker.Host}}'");
        assertThat(LabCommands.findImage("skep-host:bookworm-0"))
                .hasToString("docker image ls --quiet skep-host:bookworm-0");
        assertThat(LabCommands.probeCapabilities("image", List.of("SYS_TIME", "MKNOD")))
                .hasToString("docker run --rm --network none --cap-add SYS_TIME --cap-add MKNOD image /bin/true");
    }
}
