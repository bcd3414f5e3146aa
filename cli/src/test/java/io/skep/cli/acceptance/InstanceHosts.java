package io.skep.cli.acceptance;

import java.io.IOException;

/**
 * Provides a real host for each instance of the EC2 emulator: a container with systemd and sshd. Each is attached to
 * one network for private VPC addresses and one for public addresses.
 *
 * @param lab the lab that tracks the hosts under their own topology name and removes them after the test
 */
record InstanceHosts(Lab lab) {

    /** The VPC's address range. All of 198.18.0.0/15 is reserved for testing and is never routed on the internet. */
    static final String INSIDE = "198.19.0.0/16";

    /** The range of public addresses. */
    static final String OUTSIDE = "198.18.0.0/16";

    private static final String INSTANCE = "io.skep.test.instance";

    void makeNetworks() throws InterruptedException {
        lab.docker("network", "create", "--label", mark(), "--subnet", INSIDE, network("inside"));
        lab.docker("network", "create", "--label", mark(), "--subnet", OUTSIDE, network("outside"));
    }

    /** Starts the host of an instance. */
    void start(String instance, String inside, String outside, FirstStart first)
            throws IOException, InterruptedException {
        String name = first.container(
                lab, "--label", INSTANCE + "=" + instance, "--network", network("inside"), "--ip", inside);
        lab.docker("network", "connect", "--ip", outside, network("outside"), name);
        lab.docker("start", name);
    }

    /** Removes the host of an instance, with its disks. */
    void remove(String instance) throws InterruptedException {
        for (String host : lab.docker("ps", "-aq", "--filter", "label=" + INSTANCE + "=" + instance)) {
            lab.docker("rm", "-fv", host);
        }
    }

    private String mark() {
        return "io.skep.topology=" + lab.topology();
    }

    private String network(String side) {
        return lab.topology() + "-" + side;
    }
}
