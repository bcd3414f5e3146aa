package io.skep.cli.starter;

import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.CloudProfile;
import io.skep.drivers.support.CloudProfile.StartingQuota;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A driver whose hosts {@code skep init} can describe without further questions.
 *
 * @param cloud the driver's profile, or empty for a driver whose block needs no settings
 */
record StarterDriver(String name, Optional<CloudProfile> cloud) {
    private static final Set<String> WITHOUT_SETTINGS = Set.of("lab", "simulated");

    private static final String SSH_FROM = """
            variable "ssh_from" {
            type = list(string)
            description = "The CIDR ranges that may connect over SSH. curl https://checkip.amazonaws.com prints your address."
            }
            """;

    static StarterDriver named(String name) {
        return find(name).orElseThrow(() -> unsuitable(name));
    }

    private static Optional<StarterDriver> find(String name) {
        if (!Drivers.shippedNames().contains(name)) {
            return Optional.empty();
        }
        Optional<CloudProfile> cloud = CloudProfile.of(Drivers.named(name));
        return cloud.isPresent() || WITHOUT_SETTINGS.contains(name)
                ? Optional.of(new StarterDriver(name, cloud))
                : Optional.empty();
    }

    private static UserError unsuitable(String name) {
        String choices = Drivers.shippedNames().stream()
                .filter(other -> find(other).isPresent())
                .collect(Collectors.joining(", "));
        return new UserError("init cannot write hosts for the driver \"" + name + "\". Choose one of " + choices
                + ", and then edit the driver blocks. For existing servers, give their addresses instead.");
    }

    /** Returns the unformatted variable blocks that the driver blocks refer to. */
    List<String> variables() {
        return cloud.stream()
                .flatMap(profile -> Stream.concat(profile.starter().variables().stream(), Stream.of(SSH_FROM)))
                .toList();
    }

    /** Returns what the user must check or set before the first apply. */
    Optional<String> setupTask() {
        return cloud.map(profile -> "Check " + profile.starter().toCheck()
                + ", and say who may use SSH:\nexport SKEP_VAR_ssh_from='[\"YOUR_ADDRESS/32\"]'");
    }

    /** Returns what to do if this many hosts exceed the quota of a new account. */
    Optional<String> quotaTask(int hostCount) {
        return cloud.flatMap(profile -> quotaTask(profile.quota(), hostCount));
    }

    private static Optional<String> quotaTask(StartingQuota quota, int hostCount) {
        int needed = hostCount * quota.perHost();
        if (needed <= quota.limit()) {
            return Optional.empty();
        }
        return Optional.of("A new account's quota may be only " + quota.limit() + " " + quota.unit()
                + ", and these hosts need " + needed + ". Check it under " + quota.page()
                + ". If it is too small, request an increase, or delete the new topology"
                + " and run init again with -count=" + quota.limit() / quota.perHost() + ".");
    }

    /** Returns the unformatted block for a host that serves these ports. */
    String block(List<String> openPorts) {
        String ports = openPorts.isEmpty() ? "" : "open_ports = " + StarterTopology.list(openPorts) + "\n";
        String body = cloud.map(profile -> "\n" + profile.starter().settings() + "\nssh_from = var.ssh_from\n" + ports)
                .orElse("");
        return "driver \"" + name + "\" {" + body + "}\n";
    }
}
