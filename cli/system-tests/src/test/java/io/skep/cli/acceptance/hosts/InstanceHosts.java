package io.skep.cli.acceptance.hosts;

import io.skep.cli.acceptance.harness.FakeCloudInit;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Provides a real host for each instance of the EC2 emulator: a container with systemd and sshd. Each is attached to
 * one network for private VPC addresses and one for public addresses.
 *
 * @param lab the lab that tracks the hosts under their own topology name and removes them after the test
 */
record InstanceHosts(Lab lab) {

    /** The VPC's address range. All of 198.18.0.0/15 is reserved for testing and is never routed on the internet. */
    static final String PRIVATE_CIDR = "198.19.0.0/16";

    /** The range of public addresses. It leaves out the network of bin/name-server.sh, which every run has. */
    static final String PUBLIC_CIDR = "198.18.0.0/20";

    private static final String INSTANCE_LABEL = "io.skep.test.instance";

    /** An engine gives a range to one network only, so tests that run side by side take turns here. */
    void createNetworks() throws InterruptedException {
        createNetwork("inside", PRIVATE_CIDR);
        createNetwork("outside", PUBLIC_CIDR);
    }

    private void createNetwork(String suffix, String range) throws InterruptedException {
        Await.that("no other network has " + range)
                .within(Duration.ofMinutes(20))
                .untilAsserted(() -> lab.docker(
                        "network", "create", "--label", topologyLabel(), "--subnet", range, network(suffix)));
    }

    /** Starts the host of an instance. */
    void start(String instance, String privateAddress, String publicAddress, FakeCloudInit cloudInit)
            throws IOException, InterruptedException {
        String name = cloudInit.createContainer(
                lab,
                "--label",
                INSTANCE_LABEL + "=" + instance,
                "--network",
                network("inside"),
                "--ip",
                privateAddress);
        lab.docker("network", "connect", "--ip", publicAddress, network("outside"), name);
        lab.docker("start", name);
    }

    /** Removes the host of an instance, with its disks. */
    void remove(String instance) throws InterruptedException {
        for (String host : containers(instance)) {
            lab.docker("rm", "-fv", host);
        }
    }

    /** Takes the public address from the host of an instance. */
    void disconnect(String instance) throws InterruptedException {
        for (String host : containers(instance)) {
            lab.docker("network", "disconnect", network("outside"), host);
        }
    }

    /** Gives a public address to the host of an instance that has none. */
    void connect(String instance, String publicAddress) throws InterruptedException {
        for (String host : containers(instance)) {
            lab.docker("network", "connect", "--ip", publicAddress, network("outside"), host);
        }
    }

    private List<String> containers(String instance) throws InterruptedException {
        return lab.docker("ps", "-aq", "--filter", "label=" + INSTANCE_LABEL + "=" + instance);
    }

    private String topologyLabel() {
        return "io.skep.topology=" + lab.topology();
    }

    private String network(String suffix) {
        return lab.topology() + "-" + suffix;
    }
}
