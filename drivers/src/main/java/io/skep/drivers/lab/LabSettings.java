package io.skep.drivers.lab;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.SIZE;
import static io.skep.drivers.support.DriverSchemas.STRINGS;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.isSet;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a lab host.
 *
 * @param system {@code debian:bookworm} or {@code debian:trixie}
 * @param withEngine whether Docker Engine is preinstalled
 * @param engineSuite a newer Debian suite, such as {@code sid}, to take the Docker Engine packages from
 * @param kernel the kernel that the host runs on
 * @param from what the host image is built from, {@code packages} or {@code image}; if empty, whichever this machine
 *     supports
 * @param memory the memory limit in bytes, or the total memory of a host with its own kernel
 * @param cpuLimit the CPU limit, such as {@code 1.5}
 * @param disk the size of {@code /var/lib/docker} in bytes, which is then a tmpfs, or a block device if the host has
 *     its own kernel
 * @param publishedPorts the ports to publish on the machine that runs the lab, such as {@code 8080:80}
 * @param subnet the subnet of the topology's network
 * @param address a fixed address in that subnet
 */
record LabSettings(
        String system,
        Optional<Boolean> withEngine,
        Optional<String> engineSuite,
        LabKernel kernel,
        Optional<String> from,
        Optional<Long> memory,
        @Named("cpus") Value cpuLimit,
        Optional<Long> disk,
        @Named("publish_ports") List<String> publishedPorts,
        Optional<String> subnet,
        Optional<String> address) {

    static final String BOOKWORM = "debian:bookworm";
    static final String TRIXIE = "debian:trixie";

    private static final long MIN_OWN_KERNEL_MEMORY = 256L << 20;

    static final Schema SCHEMA = Schema.of(
            replacing(
                    "system",
                    new Type.OneOf(List.of(BOOKWORM, TRIXIE)),
                    Values.text(BOOKWORM),
                    "The operating system."),
            replacing(
                    "with_engine",
                    BOOL,
                    "Whether the distribution's Docker Engine is preinstalled, as on some cloud images."),
            replacing(
                    "engine_suite",
                    new Type.OneOf(List.of("sid")),
                    "Take the Docker Engine packages from this Debian suite, which has the newest. Needs debian:trixie."),
            replacing(
                    "kernel",
                    new Type.OneOf(LabKernel.keywords()),
                    Values.text(LabKernel.SHARED.keyword()),
                    "Whether the host shares this machine's kernel, or boots its own (user-mode Linux)."),
            replacing("memory", SIZE, "Memory limit. Default with its own kernel: 512m."),
            replacing("cpus", new Type.Number(false), "CPU limit, such as 1.5."),
            replacing("disk", SIZE, "Size of /var/lib/docker: a tmpfs, or a disk if the host has its own kernel."),
            replacing(
                    "publish_ports",
                    STRINGS,
                    "Ports to publish on the machine that runs the containers, such as \"8080:80\"."),
            replacing("subnet", TEXT, "Subnet of the topology's network; the same for all hosts."),
            replacing("address", TEXT, "A fixed address in the subnet."),
            optional(
                    "from",
                    new Type.OneOf(List.of("packages", "image")),
                    "How the host image is built: from Debian packages (needs root), or from the image debian:SUITE."));

    private static final SpecReader<LabSettings> READER = SpecReader.of(LabSettings.class, SCHEMA);
    private static final SpecReader<LabSettings> WITHOUT_DEFAULTS = SpecReader.of(LabSettings.class);

    static LabSettings of(Entries settings) {
        return READER.readKnownParts(settings);
    }

    Optional<BigDecimal> cpus() {
        return cpuLimit instanceof Numeric limit ? Optional.of(limit.number()) : Optional.empty();
    }

    /** Returns the Debian suite, such as {@code bookworm}. */
    String suite() {
        return system.substring(system.indexOf(':') + 1);
    }

    static List<String> validate(Entries settings) {
        List<String> problems = new ArrayList<>();
        // Without the schema's default, because the system may not be known yet.
        LabSettings given = WITHOUT_DEFAULTS.readKnownParts(settings);
        if (given.kernel == LabKernel.OWN) {
            if (!given.system.isEmpty() && !given.system.equals(TRIXIE)) {
                problems.add("kernel = \"own\" requires Debian trixie, which packages that kernel. Set system = \""
                        + TRIXIE + "\".");
            }
            if (given.memory.orElse(MIN_OWN_KERNEL_MEMORY) < MIN_OWN_KERNEL_MEMORY) {
                problems.add("kernel = \"own\" requires memory = \"256m\" or more.");
            }
        }
        if (given.engineSuite.isPresent() && given.system.equals(BOOKWORM)) {
            problems.add(
                    "engine_suite requires Debian trixie, because those packages need its C library. Set system = \""
                            + TRIXIE + "\".");
        }
        if (isSet(settings, "address") && !isSet(settings, "subnet")) {
            problems.add(
                    "A fixed address requires the network's subnet. Set it, for example subnet = \"10.10.10.0/24\".");
        }
        for (String port : given.publishedPorts) {
            if (!port.matches("(?:[0-9.]+:)?(?:\\d+:)?\\d+(?:/(?:tcp|udp|sctp))?")) {
                problems.add("publish_ports: \"" + port
                        + "\" is not a valid port mapping. Use a value such as \"8080:80\".");
            }
        }
        return problems;
    }
}
