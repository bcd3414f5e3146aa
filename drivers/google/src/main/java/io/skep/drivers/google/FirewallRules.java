package io.skep.drivers.google;

import com.google.cloud.compute.v1.Allowed;
import com.google.cloud.compute.v1.Denied;
import com.google.cloud.compute.v1.Firewall;
import io.skep.plans.apply.Ownership;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * The firewall rules that a host needs. A rule counts for the instances that bear its name as a network tag, and its name is made of what it
 * says: hosts with the same openings share one rule, and a changed opening is another rule.
 */
final class FirewallRules {

    private static final String EVERYBODY = "0.0.0.0/0";

    /** After whatever people wrote (1000 where they did not say), before the open rules of Google's default network (65534). */
    private static final int LATE = 65_000;

    private final Ownership owner;
    private final String network;
    private final List<Firewall> rules = new ArrayList<>();

    private FirewallRules(Ownership owner, String network) {
        this.owner = owner;
        this.network = network;
    }

    static List<Firewall> of(Ownership owner, GoogleSettings settings) {
        if (!settings.firewall()) {
            return List.of();
        }
        FirewallRules needed = new FirewallRules(owner, settings.network());
        needed.nothingElse();
        needed.betweenMembers();
        needed.from("ssh", settings.texts("ssh_from"), List.of("22"));
        needed.from("engine", settings.texts("engine_from"), List.of("2376"));
        needed.from("open", List.of(EVERYBODY), settings.texts("open_ports"));
        return List.copyOf(needed.rules);
    }

    /** How a rule says whose it is: rules have no labels. */
    static String mark(Ownership owner) {
        return "Made by skep for topology \"" + owner.topology() + "\" with lineage " + owner.lineage();
    }

    private void nothingElse() {
        add(
                "closed",
                Firewall.newBuilder()
                        .setPriority(LATE)
                        .addSourceRanges(EVERYBODY)
                        .addDenied(Denied.newBuilder().setIPProtocol("all")));
    }

    /** SSH too, for hosts that are reached through another one; ICMP, so that the size of packets can be found out. */
    private void betweenMembers() {
        Firewall.Builder rule = Firewall.newBuilder()
                .addAllowed(allowed("tcp", List.of("22", "2377", "7946")))
                .addAllowed(allowed("udp", List.of("4789", "7946")))
                .addAllowed(allowed("esp", List.of()))
                .addAllowed(allowed("icmp", List.of()));
        add("members", rule.addSourceTags(nameOf("members", rule)));
    }

    private void from(String word, List<String> ranges, List<String> ports) {
        if (ranges.isEmpty() || ports.isEmpty()) {
            return;
        }
        Firewall.Builder rule = Firewall.newBuilder()
                .addAllSourceRanges(ranges.stream().sorted().toList());
        ports.stream()
                .map(FirewallPorts::of)
                .sorted(Comparator.comparing(FirewallPorts::protocol).thenComparing(FirewallPorts::range))
                .forEach(port -> rule.addAllowed(allowed(port.protocol(), List.of(port.range()))));
        add(word, rule);
    }

    private void add(String word, Firewall.Builder rule) {
        String name = rule.getSourceTagsCount() > 0 ? rule.getSourceTags(0) : nameOf(word, rule);
        rules.add(rule.setName(name)
                .addTargetTags(name)
                .setNetwork(network)
                .setDirection("INGRESS")
                .setDescription(mark(owner))
                .build());
    }

    private String nameOf(String word, Firewall.Builder rule) {
        String content = owner + " " + network + " "
                + HexFormat.of().formatHex(rule.build().toByteArray());
        return GoogleLabels.PREFIX + GoogleNames.readable(owner.topology(), 24) + "-" + word + "-" + GoogleNames.digest(content);
    }

    private static Allowed allowed(String protocol, List<String> ports) {
        return Allowed.newBuilder().setIPProtocol(protocol).addAllPorts(ports).build();
    }
}
