package io.skep.drivers.aws;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.InstanceTypeOffering;
import software.amazon.awssdk.services.ec2.model.LocationType;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Vpc;

/** The subnet, VPC and availability zone of a new host. */
record Ec2Placement(String subnet, String vpc, String zone) {

    /**
     * Chooses the placement deterministically. Uses the configured subnet if there is one.
     * Otherwise chooses among the VPC's subnets:
     *
     * <ol>
     * <li>If {@code zones} is set, the host's name selects one of those zones. If not, takes the
     * first zone that has a subnet, preferring zones that offer the instance type.
     * <li>Within that zone, prefers the default subnet, then a subnet whose public address setting
     * matches the host's.
     * </ol>
     */
    static Ec2Placement choose(Ec2Region region, AwsSettings settings, String hostName)
            throws RemoteException, InterruptedException {
        List<Filter> filters = new ArrayList<>();
        Optional<String> subnet = settings.subnet();
        if (subnet.isPresent()) {
            filters.add(Ec2Region.filter("subnet-id", subnet.get()));
        } else {
            Optional<String> vpc = settings.vpc();
            filters.add(Ec2Region.filter("vpc-id", vpc.isPresent() ? vpc.get() : defaultVpc(region)));
            if (!settings.zoneNames().isEmpty()) {
                filters.add(Ec2Region.filter("availability-zone", AwsSettings.zoneOf(hostName, settings.zoneNames())));
            }
        }
        boolean mayUseAnyZone = subnet.isEmpty() && settings.zones().isEmpty();
        List<String> preferredZones = mayUseAnyZone ? preferredZones(region, settings.instanceType()) : List.of();
        List<Subnet> candidates = region.list(
                "DescribeSubnets",
                ec2 -> ec2.describeSubnetsPaginator(request -> request.filters(filters))
                        .subnets());
        // false sorts before true, so each boolean key below is false for the preferred subnets.
        return candidates.stream()
                .min(Comparator.comparing((Subnet candidate) -> !preferredZones.contains(candidate.availabilityZone()))
                        .thenComparing(Subnet::availabilityZone)
                        .thenComparing(candidate -> !candidate.defaultForAz())
                        .thenComparing(candidate -> candidate.mapPublicIpOnLaunch() != settings.publicAddress())
                        .thenComparing(Subnet::subnetId))
                .map(chosen -> new Ec2Placement(chosen.subnetId(), chosen.vpcId(), chosen.availabilityZone()))
                .orElseThrow(() ->
                        new UserError("No subnet in " + region.name() + " is available for host " + hostName + " with "
                                + String.join(
                                        " and ",
                                        filters.stream()
                                                .map(filter -> filter.name() + " "
                                                        + filter.values().getFirst())
                                                .toList())
                                + ". Choose another subnet or other zones."));
    }

    /** Returns any subnet in which a dry run can stand for a launch into one that does not exist yet. */
    static Optional<Ec2Placement> standIn(Ec2Region region, String instanceType)
            throws RemoteException, InterruptedException {
        List<String> zones = preferredZones(region, instanceType);
        return region.allSubnets().stream()
                .filter(subnet -> zones.contains(subnet.availabilityZone()))
                .min(Comparator.comparing(Subnet::subnetId))
                .map(subnet -> new Ec2Placement(subnet.subnetId(), subnet.vpcId(), subnet.availabilityZone()));
    }

    /**
     * Returns the zones that offer the instance type, or an empty list if the IAM policy forbids that query. A user
     * with such a policy must still be able to launch hosts.
     */
    private static List<String> preferredZones(Ec2Region region, String instanceType)
            throws RemoteException, InterruptedException {
        return Ec2ApiException.tolerate(Ec2ApiException::isForbidden, () -> zonesOffering(region, instanceType))
                .orElse(List.of());
    }

    /** Returns the sorted names of the zones that offer an instance type. */
    static List<String> zonesOffering(Ec2Region region, String instanceType)
            throws RemoteException, InterruptedException {
        return region.call(
                "DescribeInstanceTypeOfferings",
                ec2 -> ec2
                        .describeInstanceTypeOfferingsPaginator(
                                request -> request.locationType(LocationType.AVAILABILITY_ZONE)
                                        .filters(Ec2Region.filter("instance-type", instanceType)))
                        .instanceTypeOfferings()
                        .stream()
                        .map(InstanceTypeOffering::location)
                        .sorted()
                        .toList());
    }

    /** Returns the CIDR blocks of a VPC. */
    static List<String> cidrBlocks(Ec2Region region, String vpc) throws RemoteException, InterruptedException {
        return region
                .call(
                        "DescribeVpcs",
                        ec2 -> ec2.describeVpcs(request -> request.vpcIds(vpc)).vpcs())
                .stream()
                .flatMap(description -> description.cidrBlockAssociationSet().stream())
                .map(block -> block.cidrBlock())
                .toList();
    }

    private static String defaultVpc(Ec2Region region) throws RemoteException, InterruptedException {
        return region
                .call(
                        "DescribeVpcs",
                        ec2 -> ec2.describeVpcs(request -> request.filters(Ec2Region.filter("is-default", "true")))
                                .vpcs())
                .stream()
                .map(Vpc::vpcId)
                .findFirst()
                .orElseThrow(() -> new UserError("Region " + region.name()
                        + " has no default VPC. Set vpc or subnet, or run `aws ec2 create-default-vpc`."));
    }
}
