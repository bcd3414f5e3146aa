package io.skep.drivers.google;

import com.google.cloud.compute.v1.Allowed;
import com.google.cloud.compute.v1.Denied;
import com.google.cloud.compute.v1.Firewall;
import io.skep.plans.apply.Ownership;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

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
        FirewallRules builder = new FirewallRules(owner, settings.network());
        if (Values.boolOf(settings.values(), "default_deny").orElse(true)) {
            builder.denyByDefault();
        }
        builder.allowBetweenMembers();
        builder.allowFrom("ssh", settings.texts("ssh_from"), List.of("22"));
        builder.allowFrom("engine", settings.texts("engine_from"), List.of("2376"));
        builder.allowFrom("open", List.of(ANY_SOURCE), settings.texts("open_ports"));
        return List.copyOf(builder.rules);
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
     * for path MTU discovery.
     */
    private void allowBetweenMembers() {
        Firewall.Builder rule = Firewall.newBuilder()
                .addAllowed(allowed("tcp", List.of("22", "2377", "7946")))
                .addAllowed(allowed("udp", List.of("4789", "7946")))
                .addAllowed(allowed("esp", List.of()))
                .addAllowed(allowed("icmp", List.of()));
        add("members", rule.addSourceTags(ruleName("members", rule)));
    }

    private void allowFrom(String purpose, List<String> sourceRanges, List<String> ports) {
        if (sourceRanges.isEmpty() || ports.isEmpty()) {
            return;
        }
        Firewall.Builder rule = Firewall.newBuilder()
                .addAllSourceRanges(sourceRanges.stream().sorted().toList());
        ports.stream()
                .map(FirewallPorts::parse)
                .sorted(Comparator.comparing(FirewallPorts::protocol).thenComparing(FirewallPorts::range))
                .forEach(port -> rule.addAllowed(allowed(port.protocol(), List.of(port.range()))));
        add(purpose, rule);
    }

    private void add(String purpose, Firewall.Builder rule) {
        String name = rule.getSourceTagsCount() > 0 ? rule.getSourceTags(0) : ruleName(purpose, rule);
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
