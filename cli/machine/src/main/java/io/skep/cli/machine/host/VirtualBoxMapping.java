package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.cloud.CloudFlags;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Maps the {@code virtualbox} driver to skep's own VirtualBox driver. Docker Machine's driver boots boot2docker, which
 * is discontinued.
 */
record VirtualBoxMapping(MachineContext context) implements DriverMapping {
    static final String NAME = "virtualbox";
    private static final String IGNORED_USAGE = "Accepted for compatibility and ignored";

    private static final CloudFlags FLAGS = new CloudFlags(NAME, """
            cpu-count    | NUMBER | VIRTUALBOX_CPU_COUNT    | 1     | CPU         | | number of CPUs for the machine (-1 to use all available CPUs)
            memory       | NUMBER | VIRTUALBOX_MEMORY_SIZE  | 1024  | Memory      | | Size of memory for host in MB
            disk-size    | NUMBER | VIRTUALBOX_DISK_SIZE    | 20000 | DiskSize    | | Size of disk for host in MB
            image        | TEXT   | VIRTUALBOX_IMAGE        |       | Image       | | File or URL of a cloud image; Debian 13's by default
            share-folder | TEXT   | VIRTUALBOX_SHARE_FOLDER |       | ShareFolder | | Directory to share, as dir:name; it is mounted at /name
            """);
    private static final MachineFlag NO_SHARE =
            MachineFlag.bool("virtualbox-no-share", "Do not share a directory").withEnvVar("VIRTUALBOX_NO_SHARE");
    private static final List<MachineFlag> IGNORED = Stream.concat(
                    Stream.of(
                                    "boot2docker-url",
                                    "import-boot2docker-vm",
                                    "hostonly-cidr",
                                    "hostonly-nictype",
                                    "hostonly-nicpromisc",
                                    "nat-nictype",
                                    "ui-type")
                            .map(name -> MachineFlag.text("virtualbox-" + name, "", IGNORED_USAGE)),
                    Stream.of("host-dns-resolver", "hostonly-no-dhcp", "no-dns-proxy", "no-vtx-check")
                            .map(name -> MachineFlag.bool("virtualbox-" + name, IGNORED_USAGE)))
            .toList();

    @Override
    public List<MachineFlag> flags() {
        return Stream.of(FLAGS.all(), List.of(NO_SHARE), IGNORED)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void configure(MachineConfig machine, ParsedArguments arguments) {
        IGNORED.stream()
                .filter(flag -> !arguments.explicitValues(flag.name()).isEmpty())
                .forEach(flag -> context.err()
                        .println("WARNING: --" + flag.name()
                                + " is ignored. The machine boots from a cloud image, and skep selects its network."));
        int cpus = arguments.number("virtualbox-cpu-count");
        String image = arguments.text("virtualbox-image");
        String share = arguments.bool(NO_SHARE.name()) ? "" : arguments.text("virtualbox-share-folder");
        if (!share.isEmpty() && !share.matches(".+:[^:]+")) {
            throw MachineError.failed(
                    "--virtualbox-share-folder must have the format dir:name, such as /home/me/src:src");
        }
        FLAGS.store(machine, arguments);
        machine.put(cpus < 1 ? Runtime.getRuntime().availableProcessors() : cpus, DRIVER_BLOCK, "CPU");
        machine.put(image.contains("://") ? image : toAbsolutePath(image), DRIVER_BLOCK, "Image");
        machine.put(toAbsolutePath(share), DRIVER_BLOCK, "ShareFolder");
        machine.assignLineage();
    }

    /** Makes the path absolute, because later commands may run in another working directory. */
    private static String toAbsolutePath(String path) {
        return path.isEmpty() ? "" : Path.of(path).toAbsolutePath().toString();
    }

    @Override
    public Driver driver(MachineConfig machine) {
        return Drivers.named(NAME);
    }

    /**
     * Copies the CPU count and memory size into the config, because docker-machine users resize machines in VirtualBox
     * itself.
     */
    @Override
    public void refresh(MachineConfig machine, Entries observedSettings) {
        Hardware hardware = Hardware.READER.read(observedSettings);
        hardware.cpus().ifPresent(cpus -> machine.put(cpus, DRIVER_BLOCK, "CPU"));
        hardware.memory().ifPresent(bytes -> machine.put(bytes >> 20, DRIVER_BLOCK, "Memory"));
    }

    /**
     * Returns an endpoint with the machine's host-only network address, which scripts expect, instead of the loopback
     * address and forwarded port.
     */
    @Override
    public Endpoint endpoint(Found host) {
        Endpoint ssh = host.endpoint().orElseThrow();
        return new Endpoint(
                host.privateAddress().orElseThrow(),
                22,
                ssh.user(),
                ssh.credentials().key(),
                ssh.trust());
    }

    @Override
    public Entries settings(MachineConfig machine) {
        Entries settings = Entries.of(Map.of(
                "host_only",
                Values.bool(true),
                "cpus",
                Values.number(machine.number(DRIVER_BLOCK, "CPU")),
                "memory",
                Values.number((long) machine.number(DRIVER_BLOCK, "Memory") << 20),
                "disk",
                Values.number((long) machine.number(DRIVER_BLOCK, "DiskSize") << 20)));
        String image = machine.text(DRIVER_BLOCK, "Image");
        if (!image.isEmpty()) {
            settings = settings.with("image", Values.text(image));
        }
        String share = machine.text(DRIVER_BLOCK, "ShareFolder");
        if (share.isEmpty()) {
            return settings;
        }
        int colon = share.lastIndexOf(':');
        String mountPoint = Path.of("/").resolve(share.substring(colon + 1)).toString();
        return settings.with("folders", Values.textEntries(Map.of(mountPoint, share.substring(0, colon))));
    }

    private record Hardware(Optional<Long> cpus, Optional<Long> memory) {
        static final SpecReader<Hardware> READER = SpecReader.of(Hardware.class);
    }
}
