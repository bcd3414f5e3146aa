package io.skep.drivers.google;

import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Values;

/** The schema of the {@code driver "google" {}} block. {@link GoogleSettings} reads the values. */
final class GoogleSchema {
    /** Maps Docker Machine's flags to the equivalent settings. */
    private static final String MACHINE_FLAGS = """
            project               project
            zone                  zone
            machine-type          machine_type
            machine-image         image
            username              user
            network               network
            subnetwork            subnetwork
            use-internal-ip-only  private_only
            use-internal-ip       reach_privately
            address               external_address
            open-port             open_ports
            tags                  tags
            service-account       service_account
            scopes                scopes
            disk-size             disk  g
            disk-type             disk_type
            preemptible           spot
            """;

    private static final Type TEXT = new Type.Text();
    private static final Type BOOL = new Type.Bool();
    private static final Type TEXT_SET = new Type.ListOf(TEXT, false);
    private static final Type TEXT_MAP = new Type.MapOf(TEXT, true);

    static final Schema SCHEMA = Schema.of(
                    optional(
                                    "project",
                                    TEXT,
                                    "The project ID. Default: GOOGLE_CLOUD_PROJECT, or the project of the credentials.")
                            .replacing(),
                    optional("zone", TEXT, "The zone, such as \"europe-west1-b\".")
                            .replacing(),
                    optional("zones", new Type.ListOf(TEXT, true), "Zones across which hosts are spread by name."),
                    defaulted(
                                    "machine_type",
                                    TEXT,
                                    Values.text(GoogleSettings.DEFAULT_MACHINE_TYPE),
                                    "The machine type, such as \"e2-small\".")
                            .replacing(),
                    optional("image", TEXT, "An image name in image_project, or projects/PROJECT/global/images/NAME.")
                            .replacing(),
                    optional("image_family", TEXT, "An image family, whose newest image is used. Default: debian-13.")
                            .replacing(),
                    optional("image_project", TEXT, "The project that owns the image. Default: debian-cloud.")
                            .replacing(),
                    optional("network", TEXT, "The network's name or path. Default: default.")
                            .replacing(),
                    optional("subnetwork", TEXT, "The subnetwork's name in the zone's region, or its path.")
                            .replacing(),
                    optional("private_only", BOOL, "Whether to create the instance without an external IP.")
                            .replacing(),
                    optional("external_address", TEXT, "A reserved static external IP address, or its name.")
                            .replacing(),
                    optional(
                            "reach_privately",
                            BOOL,
                            "Whether skep connects to the private address even if there is an external one."),
                    optional("via", new Type.Reference(Kinds.HOST), "A host of the topology to use as a jump host."),
                    optional("firewall", BOOL, "Whether skep creates firewall rules. Default: true."),
                    optional(
                            "default_deny",
                            BOOL,
                            "Whether skep overrides the permissive rules of the default network. Default: true."),
                    optional("ssh_from", TEXT_SET, "IPv4 ranges that may connect by SSH, such as \"203.0.113.7/32\"."),
                    optional("engine_from", TEXT_SET, "IPv4 ranges that may connect to the engine's TLS port 2376."),
                    optional(
                            "open_ports", TEXT_SET, "Ports open to the internet, such as \"80\" or \"8000-8010/udp\"."),
                    optional("tags", TEXT_SET, "Additional network tags, for your own firewall rules and routes."),
                    optional("service_account", TEXT, "Email address of the instance's service account. Default: none.")
                            .replacing(),
                    optional(
                                    "scopes",
                                    TEXT_SET,
                                    "The service account's access scopes, as URLs or short names. Default: cloud-platform.")
                            .replacing(),
                    optional("disk", new Type.Size(), "Size of the boot disk. Default: the image's size.")
                            .replacing(),
                    optional("disk_type", TEXT, "Type of the boot disk. Default: pd-balanced.")
                            .replacing(),
                    optional("data_disk", new Type.Size(), "Size of a separate disk for Docker's data. Default: none.")
                            .replacing(),
                    optional("data_disk_type", TEXT, "Type of the data disk. Default: pd-balanced.")
                            .replacing(),
                    optional("spot", BOOL, "Whether to create a Spot VM, which Google may stop at any time.")
                            .replacing(),
                    optional("user", TEXT, "The SSH user. Default: skep.").replacing(),
                    optional("user_data", TEXT, "A script, starting with #!, that runs once as root on first boot."),
                    optional("labels", TEXT_MAP, "Labels of the instance and its disks."),
                    optional(
                            "metadata", TEXT_MAP, "Metadata of the instance, such as user-data or startup-script-url."),
                    optional("endpoint", TEXT, "URL of a Compute Engine emulator, which is used without credentials."))
            .withAliases("google-", MACHINE_FLAGS);

    private GoogleSchema() {}
}
