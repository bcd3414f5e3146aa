package io.skep.drivers.aws;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.Site;
import io.skep.drivers.support.CheckedSettings;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.NameSuggester;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ec2.model.Image;
import software.amazon.awssdk.services.ec2.model.InstanceTypeInfo;
import software.amazon.awssdk.services.ec2.model.Subnet;

/**
 * Checks during a plan, with read-only requests, that an account can launch a host. A setting may
 * be absent because its value is not known yet, so a check that needs an absent setting is skipped.
 */
final class Ec2AccountCheck {

    private static final String SECURITY_GROUP_TYPE = "aws_security_group|awscc_ec2_security_group";
    private static final String SUBNET_TYPE = "aws_(default_)?subnet|aws_default_vpc|awscc_ec2_subnet";

    private interface Check {
        void run() throws RemoteException, InterruptedException;
    }

    private final Ec2Clients clients;
    private final Site site;
    private final AwsSettings settings;
    private final List<String> warnings = new ArrayList<>();
    private Optional<String> defaultVpcOwner = Optional.empty();

    Ec2AccountCheck(Ec2Clients clients, Site site) {
        this.clients = clients;
        this.site = checkable(site);
        this.settings = AwsSettings.known(this.site.settings());
    }

    /** Returns the site without the names of what the same apply creates. Defaults stand in for what is left out. */
    static Site checkable(Site site) {
        return new CheckedSettings(site)
                .withoutCreated("instance_profile", "aws(cc)?_iam_instance_profile")
                .withoutCreated("security_groups", SECURITY_GROUP_TYPE)
                .withoutCreated("extra_security_groups", SECURITY_GROUP_TYPE)
                .withoutCreated("image", "aws_ami(_copy|_from_instance)?")
                .allOrNone("image", "image_owner")
                .allOrNone("disk_type", "disk_iops", "disk_throughput")
                .site();
    }

    /** Returns whether the host's subnet may be one that does not exist yet. */
    static boolean isSubnetPending(Site site) {
        return site.pending().isUnknown("vpc", "subnet") || site.pending().creates(SUBNET_TYPE);
    }

    CloudAccount run() throws RemoteException, InterruptedException {
        AwsCredentials credentials = clients.requireCredentials();
        InstanceFit.checkDiskType(settings);
        if (settings.region().isEmpty()) {
            warnings.add("The AWS account was not checked, because region is not known yet.");
        } else {
            Ec2Region region = clients.forRegion(settings.region(), settings.endpoint(), site::progress);
            ifAllowed("region", this::checkRegion);
            ifAllowed("zones and subnet", () -> checkSubnets(region));
            ifAllowed(
                    "security groups", () -> new Ec2SecurityGroups(region).resolveConfigured(settings, settings.vpc()));
            ifAllowed("instance_type and image", () -> checkTypeAndImage(region));
        }
        return new CloudAccount(describeAccount(credentials), warnings);
    }

    /**
     * Names the account for the user. The ID is that of the default VPC's owner, who must be the
     * caller because a default VPC cannot be shared. Failing that, the ID comes from the
     * credentials, but only role and SSO credentials carry one.
     */
    private String describeAccount(AwsCredentials credentials) {
        String key = credentials.accessKeyId();
        return defaultVpcOwner
                .or(credentials::accountId)
                .map(id -> "AWS account " + id)
                .orElse("the AWS account of the access key ending in " + key.substring(Math.max(0, key.length() - 4)));
    }

    /**
     * Runs a check. If the IAM policy forbids one of its requests, adds a warning instead of
     * failing. {@link Ec2CapacityCheck} repeats the requests that a launch needs.
     */
    private void ifAllowed(String subject, Check check) throws RemoteException, InterruptedException {
        try {
            check.run();
        } catch (Ec2ApiException e) {
            if (!e.isForbidden()) {
                throw e;
            }
            warnings.add("Cannot check " + subject + ". " + e.getMessage() + ".");
        }
    }

    /**
     * Fails if the region does not exist. A region that the SDK does not know is either new or
     * misspelled. A misspelled region has no endpoint to query, so this looks the name up in the
     * account's list of regions.
     */
    private void checkRegion() throws RemoteException, InterruptedException {
        if (settings.endpoint().isPresent() || Region.regions().contains(Region.of(settings.region()))) {
            return;
        }
        List<String> regions = clients.listRegions(site::progress);
        if (!regions.contains(settings.region())) {
            throw new UserError("region: the AWS account has no region \"" + settings.region() + "\"."
                    + choices(settings.region(), regions));
        }
    }

    private void checkSubnets(Ec2Region region) throws RemoteException, InterruptedException {
        List<Subnet> subnets = region.allSubnets();
        defaultVpcOwner = subnets.stream()
                .filter(subnet -> Boolean.TRUE.equals(subnet.defaultForAz()))
                .findFirst()
                .map(Subnet::ownerId);
        require("subnet", settings.subnet().stream().toList(), subnets, Subnet::subnetId);
        if (isSubnetPending(site)) {
            return;
        }
        if (subnets.stream().noneMatch(subnet -> Boolean.TRUE.equals(subnet.defaultForAz()))
                && settings.vpc().isEmpty()
                && settings.subnet().isEmpty()) {
            // Only a warning, because the default VPC may have other subnets.
            warnings.add("Region " + settings.region()
                    + " has no default subnet. Set vpc or subnet, or run `aws ec2 create-default-vpc`.");
        }
        require("vpc", settings.vpc().stream().toList(), subnets, Subnet::vpcId);
        List<Subnet> inVpc = subnets.stream()
                .filter(subnet -> settings.vpc().map(subnet.vpcId()::equals).orElse(true))
                .toList();
        require("zones", settings.zoneNames(), inVpc, Subnet::availabilityZone);
    }

    private void require(String setting, List<String> values, List<Subnet> subnets, Function<Subnet, String> property) {
        List<String> valid = subnets.stream().map(property).toList();
        for (String value : values) {
            if (!valid.contains(value)) {
                throw new UserError(setting + ": no subnet in " + settings.region() + " matches \"" + value + "\"."
                        + choices(value, valid));
            }
        }
    }

    private void checkTypeAndImage(Ec2Region region) throws RemoteException, InterruptedException {
        String name = settings.instanceType();
        if (name.isEmpty()) {
            return;
        }
        InstanceTypeInfo type = findType(region, name);
        Image image;
        try {
            image = new AmiSelector(region).select(settings);
        } catch (Ec2ApiException e) {
            if (!e.code().startsWith("InvalidAMIID.")) {
                throw e;
            }
            throw new UserError(
                    "image: " + settings.image().orElse("") + " is not available in " + region.name()
                            + ". AMI IDs are specific to a region.",
                    e);
        }
        new InstanceFit(settings, type, image).check();
    }

    private static InstanceTypeInfo findType(Ec2Region region, String name)
            throws RemoteException, InterruptedException {
        List<InstanceTypeInfo> types = region.instanceTypes(name.split("[.]", -1)[0] + ".*");
        return types.stream()
                .filter(type -> type.instanceTypeAsString().equals(name))
                .findFirst()
                .orElseThrow(() -> new UserError("instance_type: " + region.name() + " does not offer \"" + name + "\"."
                        + choices(
                                name,
                                types.stream()
                                        .map(InstanceTypeInfo::instanceTypeAsString)
                                        .toList())
                        + " Run `aws ec2 describe-instance-type-offerings` to list all types."));
    }

    private static String choices(String wrong, List<String> values) {
        Optional<String> hint = NameSuggester.hint(wrong, values);
        if (hint.isPresent()) {
            return " " + hint.get();
        }
        return values.isEmpty()
                ? ""
                : " Valid values include "
                        + String.join(
                                ", ",
                                values.stream().distinct().sorted().limit(20).toList()) + ".";
    }
}
