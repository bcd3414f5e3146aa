package io.skep.drivers.openstack;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;

/** Defines the settings of a {@code driver "openstack"} block. */
final class OpenStackSchema {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAGS = """
            auth-url           auth_url
            region             region
            image-id           image
            image-name         image
            flavor-id          flavor
            flavor-name        flavor
            net-id             network
            net-name           network
            availability-zone  zone
            floatingip-pool    floating_pool
            sec-groups         security_groups
            ssh-user           user
            config-drive       config_drive
            """;

    static final String DEFAULT_USER = "skep";

    static final Schema SCHEMA = schema();

    private OpenStackSchema() {}

    private static Schema schema() {
        List<Attribute> attributes = new ArrayList<>(serverAttributes());
        attributes.addAll(placementAttributes());
        attributes.addAll(accessAttributes());
        return new Schema(attributes, List.of()).withAliases("openstack-", MACHINE_FLAGS);
    }

    private static List<Attribute> serverAttributes() {
        return List.of(
                Attribute.required(
                                "image",
                                new Type.Text(),
                                "The image's ID, name, or a pattern such as \"debian-13*\" that selects the newest match.")
                        .replacing(),
                optional(
                                "flavor",
                                new Type.Text(),
                                "The flavor's ID or name. Default: the smallest that satisfies cpus and memory.")
                        .replacing(),
                optional("cpus", new Type.Number(true), "Minimum number of CPUs, if flavor is not set.")
                        .replacing(),
                optional("memory", new Type.Size(), "Minimum memory, if flavor is not set.")
                        .replacing(),
                optional("disk_size", new Type.Size(), "Size of a volume to boot from. Default: the flavor's own disk.")
                        .replacing(),
                optional(
                                "config_drive",
                                new Type.Bool(),
                                "Whether cloud-init reads a config drive instead of the metadata service.")
                        .replacing(),
                defaulted(
                                "user",
                                new Type.Text(),
                                Values.text(DEFAULT_USER),
                                "The SSH user; created if it does not exist in the image.")
                        .replacing(),
                optional(
                        "user_data",
                        new Type.Text(),
                        "A cloud-config or script for the first boot, in addition to skep's own."),
                optional(
                        "metadata",
                        new Type.MapOf(new Type.Text(), true),
                        "Server metadata, in addition to skep's own."));
    }

    private static List<Attribute> placementAttributes() {
        return List.of(
                optional("auth_url", new Type.Text(), "URL of Keystone. Default: OS_AUTH_URL.")
                        .replacing(),
                optional("region", new Type.Text(), "Region. Default: OS_REGION_NAME, or the only one.")
                        .replacing(),
                optional("zone", new Type.Text(), "Availability zone. Default: chosen by the cloud.")
                        .replacing(),
                optional("network", new Type.Text(), "The network's ID or name. Default: the project's only network.")
                        .replacing(),
                optional(
                                "floating_pool",
                                new Type.Text(),
                                "ID or name of the network to allocate a floating IP from. Default: no floating IP.")
                        .replacing());
    }

    private static List<Attribute> accessAttributes() {
        Type stringList = new Type.ListOf(new Type.Text(), false);
        return List.of(
                optional("ssh_from", stringList, "CIDR ranges that may connect by SSH, such as [\"198.51.100.7/32\"]."),
                optional(
                        "open_ports",
                        stringList,
                        "Ports open to the internet, such as \"443\", \"53/udp\" or \"30000-30100\"."),
                optional(
                        "security_groups",
                        stringList,
                        "IDs or names of existing security groups, in addition to skep's own."));
    }
}
