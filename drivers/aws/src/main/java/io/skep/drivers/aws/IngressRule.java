package io.skep.drivers.aws;

import io.skep.plans.hcl.net.Cidr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.IpPermission;
import software.amazon.awssdk.services.ec2.model.IpRange;
import software.amazon.awssdk.services.ec2.model.Ipv6Range;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;
import software.amazon.awssdk.services.ec2.model.UserIdGroupPair;

/**
 * One inbound rule of a security group.
 *
 * @param source a CIDR range, or the ID of a group whose members are allowed
 * @param description the rule's description
 */
record IngressRule(IngressPorts ports, String source, String description) {

    private static final String DESCRIPTION_PREFIX = "skep: ";

    /**
     * Returns the rules that swarm nodes need among themselves. Source: docs.docker.com/engine/swarm/swarm-tutorial.
     */
    static List<IngressRule> forSwarmMembers(String group) {
        return List.of(
                new IngressRule(IngressPorts.of("tcp", 2377), group, DESCRIPTION_PREFIX + "swarm management"),
                new IngressRule(IngressPorts.of("tcp", 7946), group, DESCRIPTION_PREFIX + "swarm gossip"),
                new IngressRule(IngressPorts.of("udp", 7946), group, DESCRIPTION_PREFIX + "swarm gossip"),
                new IngressRule(IngressPorts.of("udp", 4789), group, DESCRIPTION_PREFIX + "overlay networks"),
                new IngressRule(
                        new IngressPorts("50", -1, -1), group, DESCRIPTION_PREFIX + "encrypted overlay networks"));
    }

    /**
     * Returns the rules of a host's own group.
     *
     * @param vpcRanges the CIDR blocks of the VPC, from which SSH is allowed if the host has no public address and no
     *     {@code ssh_from}
     * @param sharedGroupId the ID of the shared group, from which SSH is allowed if another host is the jump host
     */
    static List<IngressRule> forHost(AwsSettings settings, List<String> vpcRanges, String sharedGroupId) {
        List<IngressRule> rules = new ArrayList<>();
        List<String> sshRanges = settings.texts("ssh_from");
        for (String range : sshRanges.isEmpty() && !settings.hasPublicAddress() ? vpcRanges : sshRanges) {
            rules.add(new IngressRule(IngressPorts.of("tcp", 22), canonical(range), DESCRIPTION_PREFIX + "SSH"));
        }
        if (settings.usesTopologyJumpHost()) {
            rules.add(new IngressRule(
                    IngressPorts.of("tcp", 22), sharedGroupId, DESCRIPTION_PREFIX + "SSH through another host"));
        }
        for (String range : settings.texts("engine_from")) {
            rules.add(new IngressRule(IngressPorts.of("tcp", 2376), canonical(range), DESCRIPTION_PREFIX + "engine"));
        }
        for (String portSpec : settings.texts("open_ports")) {
            IngressPorts.parse(portSpec).ifPresent(ports -> {
                rules.add(new IngressRule(ports, canonical("0.0.0.0/0"), DESCRIPTION_PREFIX + "open_ports"));
                rules.add(new IngressRule(ports, canonical("::/0"), DESCRIPTION_PREFIX + "open_ports"));
            });
        }
        return distinct(rules);
    }

    /** Removes duplicates, which AWS rejects. */
    private static List<IngressRule> distinct(List<IngressRule> rules) {
        List<IngressRule> distinct = new ArrayList<>();
        rules.stream()
                .filter(rule -> distinct.stream().noneMatch(rule::allowsSameTraffic))
                .forEach(distinct::add);
        return distinct;
    }

    /** Returns the current rules of a group. */
    static List<IngressRule> of(SecurityGroup group) {
        List<IngressRule> rules = new ArrayList<>();
        for (IpPermission permission : group.ipPermissions()) {
            IngressPorts ports = new IngressPorts(
                    permission.ipProtocol(), portOrNone(permission.fromPort()), portOrNone(permission.toPort()));
            permission
                    .ipRanges()
                    .forEach(range -> rules.add(
                            new IngressRule(ports, canonical(range.cidrIp()), nullToEmpty(range.description()))));
            permission
                    .ipv6Ranges()
                    .forEach(range -> rules.add(
                            new IngressRule(ports, canonical(range.cidrIpv6()), nullToEmpty(range.description()))));
            permission
                    .userIdGroupPairs()
                    .forEach(
                            pair -> rules.add(new IngressRule(ports, pair.groupId(), nullToEmpty(pair.description()))));
        }
        return rules;
    }

    /**
     * Returns whether both rules allow the same traffic. AWS treats such rules as duplicates even if their descriptions
     * differ.
     */
    boolean allowsSameTraffic(IngressRule other) {
        return ports.equals(other.ports) && source.equals(other.source);
    }

    /** Returns whether skep created this rule. skep does not touch rules that were added manually. */
    boolean isManaged() {
        return description.startsWith(DESCRIPTION_PREFIX);
    }

    IpPermission toPermission() {
        IpPermission.Builder permission = IpPermission.builder()
                .ipProtocol(ports.protocol())
                .fromPort(ports.first())
                .toPort(ports.last());
        Optional<Cidr> range = Cidr.parseBlockOrAddress(source);
        if (range.isEmpty()) {
            permission.userIdGroupPairs(UserIdGroupPair.builder()
                    .groupId(source)
                    .description(description)
                    .build());
        } else if (range.get().isIpv6()) {
            permission.ipv6Ranges(Ipv6Range.builder()
                    .cidrIpv6(source)
                    .description(description)
                    .build());
        } else {
            permission.ipRanges(
                    IpRange.builder().cidrIp(source).description(description).build());
        }
        return permission.build();
    }

    private static String canonical(String range) {
        return Cidr.parseBlockOrAddress(range).map(Cidr::toString).orElse(range);
    }

    private static int portOrNone(@Nullable Integer port) {
        return port == null ? -1 : port;
    }

    private static String nullToEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
