package io.skep.drivers.aws;

import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudAccess.Opening;
import io.skep.drivers.support.CloudPorts;
import io.skep.plans.hcl.net.Cidr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
record IngressRule(CloudPorts ports, String source, String description) {

    private static final String DESCRIPTION_PREFIX = "skep: ";

    /** Returns the rules that swarm nodes need among themselves. IP protocol 50 is ESP, which has no ports. */
    static List<IngressRule> forSwarmMembers(String group) {
        Opening esp = new Opening("encrypted overlay networks", CloudPorts.of("50", -1), List.of());
        return of(Stream.concat(CloudAccess.SWARM.stream(), Stream.of(esp)), group);
    }

    /**
     * Returns the rules of a host's own group.
     *
     * @param vpcRanges the CIDR blocks of the VPC, from which SSH is allowed if the host has no public address and no
     *     {@code ssh_from}
     * @param sharedGroupId the ID of the shared group, from which SSH is allowed if another host is the jump host
     */
    static List<IngressRule> forHost(AwsSettings settings, List<String> vpcRanges, String sharedGroupId) {
        Stream<Opening> fromVpc = vpcRanges.stream()
                .map(range -> new Opening("SSH", CloudPorts.of("tcp", settings.port()), List.of(range)));
        return of(Stream.concat(fromVpc, settings.openings().stream()), sharedGroupId);
    }

    /** Returns one rule for each source. Omits duplicates, which AWS rejects. */
    private static List<IngressRule> of(Stream<Opening> openings, String sharedGroupId) {
        List<IngressRule> distinct = new ArrayList<>();
        openings.flatMap(opening -> (opening.sources().isEmpty() ? List.of(sharedGroupId) : opening.sources())
                        .stream()
                                .map(source -> new IngressRule(
                                        opening.ports().canonical(),
                                        canonical(source),
                                        DESCRIPTION_PREFIX + opening.purpose())))
                .filter(rule -> distinct.stream().noneMatch(rule::allowsSameTraffic))
                .forEach(distinct::add);
        return distinct;
    }

    /** Returns the current rules of a group. */
    static List<IngressRule> of(SecurityGroup group) {
        List<IngressRule> rules = new ArrayList<>();
        for (IpPermission permission : group.ipPermissions()) {
            CloudPorts ports = CloudPorts.of(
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
