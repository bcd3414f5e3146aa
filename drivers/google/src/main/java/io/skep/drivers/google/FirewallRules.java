package io.skep.drivers.google;

import com.google.cloud.compute.v1.Allowed;
import com.google.cloud.compute.v1.Denied;
import com.google.cloud.compute.v1.Firewall;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudAccess.Opening;
import io.skep.drivers.support.CloudPorts;
import io.skep.plans.apply.Ownership;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the firewall rules that a host needs. A rule applies to the instances that have its name as a network tag. The
 * name is derived from the rule's content, so hosts that allow the same traffic share a rule, and changing the allowed
 * traffic produces a different rule.
 */
final class FirewallRules {

    private static final String ANY_SOURCE = "0.0.0.0/0";

    /**
     * Ranks below the user's own rules (1000 by default) and above the permissive rules of Google's default network
     * (65534).
     */
    private static final int DENY_ALL_PRIORITY = 65_000;

    private final Ownership owner;
    private final String network;
    private final List<Firewall> rules = new ArrayList<>();

    private FirewallRules(Ownership owner, String network) {
        this.owner = owner;
        this.network = network;
    }

    static List<Firewall> of(Ownership owner, GoogleSettings settings) {
        if (!settings.managesFirewall()) {
            return List.of();
        }
        FirewallRules builder = new FirewallRules(owner, settings.networkPath());
        if (settings.defaultDeny()) {
            builder.denyByDefault();
        }
        String members = builder.allowBetweenMembers();
        // The members' rule must be the same for all hosts, so it cannot hold another SSH port.
        builder.allowFrom(
                "ssh",
                settings.sshFrom(),
                settings.port() == 22 ? List.of() : List.of(members),
                List.of(Integer.toString(settings.port())));
        builder.allowFrom("engine", settings.engineFrom(), List.of(), List.of("2376"));
        builder.allowFrom("open", List.of(ANY_SOURCE), List.of(), settings.openPorts());
        return List.copyOf(builder.rules);
    }

    /** Returns the name of the rule between the members, which is the network tag that they all have, or else an empty text. */
    static String membersTag(Ownership owner, GoogleSettings settings) {
        return settings.managesFirewall() ? new FirewallRules(owner, settings.networkPath()).allowBetweenMembers() : "";
    }

    /** Returns the description that identifies a rule's owner. Firewall rules do not support labels. */
    static String ownerDescription(Ownership owner) {
        return "Made by skep for topology \"" + owner.topology() + "\" with lineage " + owner.lineage();
    }

    private void denyByDefault() {
        add(
                "closed",
                Firewall.newBuilder()
                        .setPriority(DENY_ALL_PRIORITY)
                        .addSourceRanges(ANY_SOURCE)
                        .addDenied(Denied.newBuilder().setIPProtocol("all")));
    }

    /**
     * Allows swarm traffic between the hosts of the topology. Also allows SSH, for hosts behind a jump host, and ICMP,
     * for path MTU discovery. Returns the tag of the members.
     */
    private String allowBetweenMembers() {
        Firewall.Builder rule = Firewall.newBuilder()
                .addAllowed(allowed(
                        "tcp", Stream.concat(Stream.of("22"), swarmPorts("tcp")).toList()))
                .addAllowed(allowed("udp", swarmPorts("udp").toList()))
                .addAllowed(allowed("esp", List.of()))
                .addAllowed(allowed("icmp", List.of()));
        String name = ruleName("members", rule);
        addNamed(name, rule.addSourceTags(name));
        return name;
    }

    private static Stream<String> swarmPorts(String protocol) {
        return CloudAccess.SWARM.stream()
                .map(Opening::ports)
                .filter(ports -> ports.protocol().equals(protocol))
                .map(CloudPorts::spelling)
                .sorted();
    }

    private void allowFrom(String purpose, List<String> sourceRanges, List<String> sourceTags, List<String> ports) {
        if ((sourceRanges.isEmpty() && sourceTags.isEmpty()) || ports.isEmpty()) {
            return;
        }
        Firewall.Builder rule = Firewall.newBuilder()
                .addAllSourceTags(sourceTags)
                .addAllSourceRanges(sourceRanges.stream().sorted().toList());
        ports.stream()
                .map(text ->
                        CloudPorts.parse(text).orElseThrow(() -> new IllegalArgumentException("invalid port: " + text)))
                .sorted(Comparator.comparing(CloudPorts::protocol).thenComparing(CloudPorts::spelling))
                .forEach(port -> rule.addAllowed(allowed(port.protocol(), List.of(port.spelling()))));
        add(purpose, rule);
    }

    private void add(String purpose, Firewall.Builder rule) {
        addNamed(ruleName(purpose, rule), rule);
    }

    private void addNamed(String name, Firewall.Builder rule) {
        rules.add(rule.setName(name)
                .addTargetTags(name)
                .setNetwork(network)
                .setDirection("INGRESS")
                .setDescription(ownerDescription(owner))
                .build());
    }

    private String ruleName(String purpose, Firewall.Builder rule) {
        String content = owner + " " + network + " "
                + HexFormat.of().formatHex(rule.build().toByteArray());
        return GoogleLabels.PREFIX + GoogleNames.readablePrefix(owner.topology(), 24) + "-" + purpose + "-"
                + GoogleNames.digest(content);
    }

    private static Allowed allowed(String protocol, List<String> ports) {
        return Allowed.newBuilder().setIPProtocol(protocol).addAllPorts(ports).build();
    }
}
