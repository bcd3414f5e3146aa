package io.skep.drivers.jclouds;

import java.util.List;
import java.util.Set;
import org.jclouds.cloudstack.CloudStackApi;
import org.jclouds.cloudstack.compute.options.CloudStackTemplateOptions;
import org.jclouds.cloudstack.domain.NetworkType;
import org.jclouds.cloudstack.domain.SecurityGroup;
import org.jclouds.cloudstack.domain.Zone;

/** Sets the network options of a CloudStack machine. For this cloud, jclouds ignores its portable security groups. */
record CloudStackNetworking(CloudStackApi api) {

    /** Adapts the options to the zone's kind of networking, and returns warnings. Read-only. */
    List<String> configure(CloudStackTemplateOptions options, String zoneId, boolean publicAddress) {
        Zone zone = api.getZoneApi().getZone(zoneId);
        if (zone.getNetworkType() != NetworkType.BASIC && !publicAddress) {
            options.setupStaticNat(false);
            return List.of();
        }
        if (zone.getNetworkType() != NetworkType.BASIC) {
            return List.of(
                    "Zone " + zone.getName() + " uses advanced networking, where jclouds applies no"
                            + " security_groups and opens no port. Allow SSH to each machine's public IP address in CloudStack.");
        }
        // In a basic zone, a machine is reached at its own address.
        options.setupStaticNat(false);
        options.securityGroupIds(options.getGroups().stream().map(this::groupId).toList());
        return List.of();
    }

    private String groupId(String nameOrId) {
        if (nameOrId.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            return nameOrId;
        }
        Set<SecurityGroup> groups = api.getSecurityGroupApi().listSecurityGroups();
        return groups.stream()
                .filter(group -> nameOrId.equals(group.getName()) || nameOrId.equals(group.getId()))
                .findFirst()
                .orElseThrow(() -> TemplateLookup.notFound(
                        "security_groups", nameOrId, groups.stream().map(SecurityGroup::getName)))
                .getId();
    }
}
