package io.skep.drivers.vm;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What may be set for every virtual machine that starts from a cloud image, whatever runs it.
 *
 * @param memory in MB
 * @param disk in MB
 * @param subnet among the topology's hosts
 * @param address fixed, of that subnet
 * @param publish ports of the host that are reached on this machine, {@code 8080:80} or {@code 53:53/udp}
 */
public record VmSettings(
        CloudImage image,
        long cpus,
        long memory,
        long disk,
        Cidr subnet,
        Optional<String> address,
        List<String> publish) {

    /** Who may log in to it. */
    public static final String USER = "skep";

    private static final String SUBNET = "192.168.94.0/24";
    private static final long MB = 1 << 20;
    private static final long MEMORY = 1024 * MB;
    private static final long DISK = 20480 * MB;

    /** The settings that every such driver has. */
    public static List<Attribute> attributes() {
        return List.of(
                Attribute.optional("image", new Type.Text(), "File or URL of a cloud image. Default: Debian 13.")
                        .replacing(),
                Attribute.optional(
                        "checksum",
                        new Type.Text(),
                        "The image's SHA-256 or SHA-512, or the URL or file of a list such as SHA512SUMS."),
                Attribute.defaulted("cpus", new Type.Number(true), Values.number(1), "Number of CPUs."),
                Attribute.defaulted("memory", new Type.Size(), Values.number(MEMORY), "Amount of memory."),
                Attribute.defaulted("disk", new Type.Size(), Values.number(DISK), "Size of the disk.")
                        .replacing(),
                Attribute.optional(
                                "subnet",
                                new Type.Text(),
                                "Subnet of the topology's hosts, the same for all; " + SUBNET + " unless written.")
                        .replacing(),
                Attribute.optional("address", new Type.Text(), "A fixed address in the subnet.")
                        .replacing(),
                Attribute.optional(
                                "publish_ports",
                                new Type.ListOf(new Type.Text(), false),
                                "Ports of the host published on this machine, such as \"8080:80\".")
                        .replacing());
    }

    /** Reads settings that have no problems. */
    public static VmSettings of(Entries settings) {
        Optional<String> checksum = Values.textOf(settings, "checksum");
        return new VmSettings(
                Values.textOf(settings, "image")
                        .map(source -> new CloudImage(source, checksum))
                        .orElseGet(CloudImage::debian),
                Values.longOf(settings, "cpus").orElse(1L),
                Values.longOf(settings, "memory").orElse(MEMORY) / MB,
                Values.longOf(settings, "disk").orElse(DISK) / MB,
                VmAddresses.parseSubnet(Values.textOf(settings, "subnet").orElse(SUBNET))
                        .orElseThrow(),
                Values.textOf(settings, "address"),
                Values.textsOf(settings, "publish_ports"));
    }

    /** What is wrong with settings that fit the schema, as whole sentences. */
    public static List<String> problems(Entries settings) {
        List<String> problems = new ArrayList<>();
        if (Values.textOf(settings, "checksum").isPresent()
                && Values.textOf(settings, "image").isEmpty()) {
            problems.add("checksum: it needs image; the usual one is checked by Debian's own list.");
        }
        Values.textOf(settings, "subnet")
                .filter(text -> VmAddresses.parseSubnet(text).isEmpty())
                .ifPresent(text ->
                        problems.add("subnet: \"" + text + "\" is not a subnet; one looks like \"" + SUBNET + "\"."));
        if (Values.longOf(settings, "memory").orElse(MEMORY) < 256 * MB) {
            problems.add("memory: a cloud image needs \"256m\" or more.");
        }
        for (String size : List.of("memory", "disk")) {
            if (Values.longOf(settings, size).orElse(MB) % MB != 0) {
                problems.add(size + ": write whole megabytes, such as \"1500m\".");
            }
        }
        for (String port : Values.textsOf(settings, "publish_ports")) {
            if (!port.matches("\\d{1,5}:\\d{1,5}(/(tcp|udp))?")) {
                problems.add(
                        "publish_ports: \"" + port + "\" is not a port; one looks like \"8080:80\" or \"53:53/udp\".");
            }
        }
        return problems;
    }

    /** The interfaces of a machine that has an address among the others. */
    public NoCloudSeed.Lan lan(String address) {
        return new NoCloudSeed.Lan(
                VmAddresses.mac(1, address), VmAddresses.mac(0, address), address + "/" + subnet.prefixLength());
    }

    /**
     * What may be written on the machine, for who has no record of it, of the settings that it was made with. An image's URL with a
     * password or a signature in it may be a secret and is left out; a checksum may change without the machine.
     */
    public static Entries kept(Entries settings) {
        boolean secret = Values.textOf(settings, "image")
                .filter(text -> text.matches(".*[?@].*"))
                .isPresent();
        Entries lasting = settings.with("checksum", Value.NOTHING);
        return secret ? lasting.with("image", Value.NOTHING) : lasting;
    }
}
