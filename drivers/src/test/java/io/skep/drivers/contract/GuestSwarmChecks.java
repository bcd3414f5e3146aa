package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.Await;
import java.time.Duration;
import java.util.List;

/** Inspects the swarm of an {@link ExampleTopology} on its guests, bypassing skep. */
record GuestSwarmChecks(LabGuests guests, CloudVendor vendor) {

    private static final int VXLAN_OVERHEAD = 50;

    /** Asserts that each host is a ready node that has the host's name and its private address, and runs its tasks. */
    void assertConverged(List<String> hosts) throws InterruptedException {
        assertThat(guests.firstBoots()).hasSameSizeAs(hosts);
        assertThat(onManager("docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'"))
                .containsExactlyInAnyOrderElementsOf(
                        hosts.stream().map(host -> host + " Ready Active").toList());
        for (String host : hosts) {
            String guest = guests.named(host);
            assertThat(guests.exec(guest, "docker info --format '{{.Swarm.NodeAddr}} {{.Swarm.ControlAvailable}}'"))
                    .isEqualToIgnoringNewLines(guests.address(guest, "private") + " " + host.startsWith("manager"));
        }
        Await.that("every service has all of its tasks")
                .within(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(onManager("docker service ls --format '{{.Name}} {{.Replicas}}'"))
                        .hasSize(2)
                        .allMatch(service -> service.matches("(web|probe) ([1-9])/\\2")));
    }

    /** Returns the nodes and the running tasks, in a form that changes if one is drained, replaced or restarted. */
    List<String> nodesAndTasks() {
        return onManager("docker node ls --format '{{.ID}} {{.Availability}}'"
                + " && docker service ps --quiet --filter desired-state=running web probe");
    }

    /** Asserts that a host's probe gets a megabyte from the probe on a manager, and from the neighbor in the VPC. */
    void assertTrafficFlowsTo(String host) {
        String guest = guests.named(host);
        String peer = onManager("docker inspect --format '{{.NetworkSettings.Networks.back.IPAddress}}' " + probe())
                .getFirst();
        assertReceivesMegabyte(guest, guests.neighbor(), GuestVpc.NEIGHBOR_PORT);
        assertReceivesMegabyte(guest, peer, ExampleTopology.PROBE_PORT);
    }

    /** Asserts that no network of a host has a larger MTU than the link allows. TCP can hide that, but UDP cannot. */
    void assertNetworksFitTheLink(String host) {
        String guest = guests.named(host);
        assertThat(guests.exec(guest, "docker exec " + probe() + " sh -c 'cat /sys/class/net/eth*/mtu'")
                        .lines()
                        .map(Integer::valueOf)
                        .sorted()
                        .toList())
                .as("the MTUs of two overlay networks and the gateway bridge")
                .satisfiesExactly(
                        overlay -> assertThat(overlay).isLessThanOrEqualTo(vendor.mtu() - VXLAN_OVERHEAD),
                        overlay -> assertThat(overlay).isLessThanOrEqualTo(vendor.mtu() - VXLAN_OVERHEAD),
                        bridge -> assertThat(bridge).isLessThanOrEqualTo(vendor.mtu()));
    }

    /** Does what a package upgrade does, but only for the settings that a container has to itself. */
    void applySysctlFilesAgain() {
        guests.firstBoots()
                .keySet()
                .forEach(guest -> guests.exec(guest, "/lib/systemd/systemd-sysctl --prefix=net.ipv4"));
    }

    private void assertReceivesMegabyte(String guest, String address, int port) {
        // nc may stop at the end of its input, so the input stays open.
        String receive = "mkfifo /tmp/$$ && timeout 60 nc %s %d <>/tmp/$$ | wc -c".formatted(address, port);
        assertThat(guests.exec(guest, "docker exec " + probe() + " sh -c '" + receive + "'"))
                .as("the bytes that a task on %s gets from %s", guest, address)
                .isEqualToIgnoringWhitespace(Integer.toString(GuestVpc.MEGABYTE));
    }

    private static String probe() {
        return "$(docker ps --quiet --filter name=probe)";
    }

    private List<String> onManager(String command) {
        return guests.exec(guests.named("manager"), command).lines().toList();
    }
}
