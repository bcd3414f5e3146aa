package io.skep.drivers.contract;

import static io.skep.drivers.contract.LabGuests.docker;

import io.skep.plans.testing.Await;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The private network of {@link LabGuests}: a VPC in 10.0.0.0/16 with a router, which is also a neighbor that belongs to
 * no swarm. It is an internal Docker network whose bridge has no address, so this machine gets no route to it.
 *
 * <p>An engine gives a range to one network only. So that tests can run side by side, each VPC takes its addresses from
 * another eighth of 10.0.2.0/24, and only the guests' routes cover the whole range. Docker's default address pool gives
 * 10.0.2.0/24 to a swarm's second overlay network after the ingress network.
 */
final class GuestVpc implements AutoCloseable {

    /** The neighbor sends {@link #MEGABYTE} bytes to each client of this port. */
    static final int NEIGHBOR_PORT = 8000;

    static final int MEGABYTE = 1 << 20;

    private static final String RANGE = "10.0.0.0/16";
    private static final String ROUTER = "10.0.0.1";
    private static final int SLICES = 8;
    private static final int SLICE_SIZE = 32;
    private static final int LATE_SECONDS = 30;

    /** The router drops fragments. Otherwise, a tunnel's packets that are too large would arrive in pieces. */
    private static final String NEIGHBOR = """
            ip address add %s/16 dev eth0
            iptables --append FORWARD --fragment --jump DROP
            exec systemd-socket-activate --listen 0.0.0.0:%d --accept --inetd head --bytes %d /dev/zero
            """.formatted(ROUTER, NEIGHBOR_PORT, MEGABYTE);

    private final String name;
    private final CloudVendor vendor;
    private final AtomicInteger lastAddress = new AtomicInteger();
    private final String neighbor;

    GuestVpc(String name, CloudVendor vendor, String image) throws InterruptedException {
        this.name = name;
        this.vendor = vendor;
        AtomicInteger attempts = new AtomicInteger();
        Await.that("a part of 10.0.2.0/24 is free")
                .within(Duration.ofMinutes(20))
                .untilAsserted(() -> createNetwork(attempts.getAndIncrement() % SLICES * SLICE_SIZE));
        this.neighbor = nextAddress();
        docker(
                "run",
                "--detach",
                "--name=" + name,
                "--network=" + name,
                "--ip=" + neighbor,
                "--cap-add=NET_ADMIN",
                "--sysctl=net.ipv4.ip_forward=1",
                "--sysctl=net.ipv4.conf.all.send_redirects=0",
                "--sysctl=net.ipv4.conf.eth0.send_redirects=0",
                image,
                "sh",
                "-ec",
                NEIGHBOR);
    }

    private void createNetwork(int firstAddress) {
        docker(
                "network",
                "create",
                "--internal",
                "--subnet=10.0.2." + firstAddress + "/27",
                "--opt=com.docker.network.bridge.inhibit_ipv4=true",
                "--opt=com.docker.network.driver.mtu=" + vendor.mtu(),
                name);
        // Docker reserves the first host address for a gateway.
        lastAddress.set(firstAddress + 1);
    }

    String name() {
        return name;
    }

    String neighbor() {
        return neighbor;
    }

    String nextAddress() {
        return "10.0.2." + lastAddress.incrementAndGet();
    }

    /** Returns the script with which a guest, early in its boot, configures its interface as the vendor's DHCP would. */
    String interfaceScript(String address) {
        String configure = vendor.traits().contains(CloudVendor.Trait.LATE_INTERFACE)
                ? "(until [ -e /var/lib/cloud/instance/boot-finished ]; do sleep 1; done; sleep %d; configure) &"
                        .formatted(LATE_SECONDS)
                : "configure";
        return """
                set -eu
                device=$(ip -oneline address show to %1$s | cut -d ' ' -f 2)
                ip address flush dev "$device"
                ip link set "$device" down
                configure() {
                  ip link set "$device" up
                  ip address add %1$s/%2$d dev "$device"
                  ip route add %3$s dev "$device"
                  ip route add %4$s via %3$s metric 100
                }
                %5$s
                """.formatted(address, vendor.prefixLength(), ROUTER, RANGE, configure);
    }

    @Override
    public void close() {
        docker("rm", "--force", "--volumes", name);
        docker("network", "rm", name);
    }
}
