package io.skep.drivers.aws;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;

/** Defines the settings of a {@code driver "aws"} block. */
final class AwsSchema {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAGS = """
            region                 region
            zone                   zones
            vpc-id                 vpc
            subnet-id              subnet
            ami                    image
            instance-type          instance_type
            iam-instance-profile   instance_profile
            monitoring             monitoring
            root-size              disk_size  g
            volume-type            disk_type
            open-port              open_ports
            request-spot-instance  spot
            spot-price             spot_price
            ssh-user               user
            ssh-keypath            key
            endpoint               endpoint
            """;

    static final String DEFAULT_INSTANCE_TYPE = "t3.small";
    static final String DEFAULT_USER = "skep";
    static final List<String> DISK_TYPES = List.of("gp2", "gp3", "io1", "io2", "sc1", "st1", "standard");

    static final Schema SCHEMA = schema();

    private AwsSchema() {}

    private static Schema schema() {
        List<Attribute> attributes = new ArrayList<>(instanceAttributes());
        attributes.addAll(placementAttributes());
        attributes.addAll(diskAttributes());
        attributes.addAll(accessAttributes());
        return new Schema(attributes, List.of())
                .withBlock("jump", false, false, jumpSchema())
                .withAliases("amazonec2-", MACHINE_FLAGS);
    }

    private static List<Attribute> instanceAttributes() {
        return List.of(
                defaulted(
                                "instance_type",
                                new Type.Text(),
                                Values.text(DEFAULT_INSTANCE_TYPE),
                                "The EC2 instance type.")
                        .replacing(),
                optional(
                                "image",
                                new Type.Text(),
                                "An AMI ID, or a name pattern that selects the newest match. Default: Debian 13.")
                        .replacing(),
                optional(
                                "image_owner",
                                new Type.Text(),
                                "The AWS account that owns the AMIs to search. Default: Debian's, 136693071363.")
                        .replacing(),
                optional("instance_profile", new Type.Text(), "IAM instance profile, by name or ARN.")
                        .replacing(),
                optional("spot", new Type.Bool(), "Whether to request a spot instance, which AWS may reclaim.")
                        .replacing(),
                optional(
                                "spot_price",
                                new Type.Text(),
                                "The maximum spot price in dollars per hour. Default: the on-demand price.")
                        .replacing(),
                optional("monitoring", new Type.Bool(), "Whether to enable detailed (one-minute) monitoring.")
                        .replacing(),
                defaulted(
                                "user",
                                new Type.Text(),
                                Values.text(DEFAULT_USER),
                                "The SSH user. Created if it does not exist in the image.")
                        .replacing(),
                optional(
                        "user_data",
                        new Type.Text(),
                        "A cloud-config or script for the first boot, in addition to skep's own."),
                optional("tags", new Type.MapOf(new Type.Text(), true), "Tags of the instance and its disks."));
    }

    private static List<Attribute> placementAttributes() {
        return List.of(
                required("region", new Type.Text(), "Region, such as eu-central-1.")
                        .replacing(),
                optional(
                        "zones",
                        new Type.ListOf(new Type.Text(), true),
                        "Availability zones, such as [\"a\", \"b\", \"c\"]. New hosts are spread across them by name."),
                optional("vpc", new Type.Text(), "The VPC. Default: the region's default VPC.")
                        .replacing(),
                optional("subnet", new Type.Text(), "The subnet, which also determines the zone and the VPC.")
                        .replacing(),
                defaulted(
                                "public_address",
                                new Type.Bool(),
                                Values.bool(true),
                                "Whether the instance gets a public address.")
                        .replacing(),
                optional(
                                "endpoint",
                                new Type.Text(),
                                "URL of the EC2 API, such as that of an emulator. Default: the region's endpoint.")
                        .replacing());
    }

    private static List<Attribute> diskAttributes() {
        return List.of(
                optional("disk_size", new Type.Size(), "Size of the root disk. Default: 16g, or the image's if larger.")
                        .replacing(),
                optional("disk_type", new Type.OneOf(DISK_TYPES), "The EBS volume type. Default: gp3.")
                        .replacing(),
                optional("disk_iops", new Type.Number(true), "Provisioned IOPS, if the volume type supports them.")
                        .replacing(),
                optional(
                                "disk_throughput",
                                new Type.Number(true),
                                "Provisioned throughput in MiB/s, if the volume type supports it.")
                        .replacing(),
                defaulted("disk_encrypted", new Type.Bool(), Values.bool(true), "Whether the disks are encrypted.")
                        .replacing(),
                optional(
                                "disk_key",
                                new Type.Text(),
                                "The KMS key that encrypts the disks. Default: the account's EBS key.")
                        .replacing(),
                optional("data_size", new Type.Size(), "Size of a separate disk for Docker's data.")
                        .replacing());
    }

    private static List<Attribute> accessAttributes() {
        Type stringList = new Type.ListOf(new Type.Text(), false);
        return List.of(
                optional("ssh_from", stringList, "CIDR ranges that may connect by SSH, such as [\"198.51.100.7/32\"]."),
                optional(
                        "engine_from",
                        stringList,
                        "CIDR ranges that may connect to the engine's TLS port 2376. Default: none."),
                optional(
                        "open_ports",
                        stringList,
                        "Ports open to the internet, such as \"443\", \"53/udp\" or \"30000-30100\"."),
                optional(
                                "security_groups",
                                stringList,
                                "IDs or names of existing security groups, used unchanged instead of skep's own.")
                        .replacing(),
                optional(
                                "extra_security_groups",
                                stringList,
                                "IDs or names of existing security groups, used unchanged in addition to skep's own.")
                        .replacing(),
                optional(
                        "reached_by",
                        new Type.OneOf(List.of("public", "private")),
                        "Which address skep connects to. Default: the public one, unless there is none or a jump host is set."),
                optional("key", new Type.Text(), "The SSH private key file. Default: a key that skep generates."));
    }

    private static Schema jumpSchema() {
        return Schema.of(
                optional("host", new Type.Reference(Kinds.HOST), "A host of the topology to use as the jump host."),
                optional("address", new Type.Text(), "Name or IP address of a jump host outside the topology."),
                defaulted("port", new Type.Number(true), Values.number(22), "The SSH port."),
                optional("user", new Type.Text(), "The SSH user on the jump host. Default: the host's user."),
                optional(
                        "key", new Type.Text(), "The SSH private key file for the jump host. Default: the host's key."),
                optional(
                        "host_key",
                        new Type.Text(),
                        "The jump host's public host key. Default: as listed in ~/.ssh/known_hosts."));
    }
}
