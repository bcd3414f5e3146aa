package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Docker Machine's options of {@code create -d virtualbox}: as they are typed, as they are recorded, and as settings of skep's driver. */
final class VirtualBoxFlags {
    private static final String UNUSED = "Accepted and not used";

    static final List<MachineFlag> ALL = Stream.of(
                    Stream.of(
                            MachineFlag.number(
                                            "virtualbox-cpu-count",
                                            1,
                                            "number of CPUs for the machine (-1 to use all there are)")
                                    .orVariable("VIRTUALBOX_CPU_COUNT"),
                            MachineFlag.number("virtualbox-memory", 1024, "Size of memory for host in MB")
                                    .orVariable("VIRTUALBOX_MEMORY_SIZE"),
                            MachineFlag.number("virtualbox-disk-size", 20000, "Size of disk for host in MB")
                                    .orVariable("VIRTUALBOX_DISK_SIZE"),
                            MachineFlag.text("virtualbox-image", "", "File or URL of a cloud image; Debian 13's by default")
                                    .orVariable("VIRTUALBOX_IMAGE"),
                            MachineFlag.text(
                                            "virtualbox-share-folder",
                                            "",
                                            "A folder to share, as dir:name; it is mounted at /name")
                                    .orVariable("VIRTUALBOX_SHARE_FOLDER"),
                            MachineFlag.truth("virtualbox-no-share", "Share no folder").orVariable("VIRTUALBOX_NO_SHARE")),
                    Stream.of(
                                    "boot2docker-url",
                                    "import-boot2docker-vm",
                                    "hostonly-cidr",
                                    "hostonly-nictype",
                                    "hostonly-nicpromisc",
                                    "nat-nictype",
                                    "ui-type")
                            .map(name -> MachineFlag.text("virtualbox-" + name, "", UNUSED)),
                    Stream.of("host-dns-resolver", "hostonly-no-dhcp", "no-dns-proxy", "no-vtx-check")
                            .map(name -> MachineFlag.truth("virtualbox-" + name, UNUSED)))
            .flatMap(flags -> flags)
            .toList();

    private VirtualBoxFlags() {}

    /** What is recorded of them; of those that are typed and not used a warning tells. */
    static Map<String, @Nullable Object> fields(ParsedArguments typed, PrintWriter err) {
        ALL.stream()
                .filter(flag ->
                        flag.usage().equals(UNUSED) && !typed.given(flag.name()).isEmpty())
                .forEach(flag -> err.println("WARNING: --" + flag.name()
                        + " is not used: the machine starts from a cloud image, in a network that is chosen for it."));
        int cpus = typed.number("virtualbox-cpu-count");
        String image = typed.text("virtualbox-image");
        String share = typed.truth("virtualbox-no-share") ? "" : typed.text("virtualbox-share-folder");
        if (!share.isEmpty() && !share.matches(".+:[^:]+")) {
            throw MachineError.failed("--virtualbox-share-folder is written as dir:name, such as /home/me/src:src");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("CPU", cpus < 1 ? Runtime.getRuntime().availableProcessors() : cpus);
        fields.put("Memory", typed.number("virtualbox-memory"));
        fields.put("DiskSize", typed.number("virtualbox-disk-size"));
        fields.put("Image", image.contains("://") ? image : absolute(image));
        fields.put("ShareFolder", absolute(share));
        return fields;
    }

    /** Later commands are typed in other folders. */
    private static String absolute(String path) {
        return path.isEmpty() ? "" : Path.of(path).toAbsolutePath().toString();
    }

    static Entries settings(MachineConfig machine) {
        Entries settings = Entries.of(Map.of(
                "host_only",
                Values.bool(true),
                "cpus",
                Values.number(machine.number("Driver", "CPU")),
                "memory",
                Values.number((long) machine.number("Driver", "Memory") << 20),
                "disk",
                Values.number((long) machine.number("Driver", "DiskSize") << 20)));
        String image = machine.text("Driver", "Image");
        if (!image.isEmpty()) {
            settings = settings.with("image", Values.text(image));
        }
        String share = machine.text("Driver", "ShareFolder");
        if (share.isEmpty()) {
            return settings;
        }
        int colon = share.lastIndexOf(':');
        String place = Path.of("/").resolve(share.substring(colon + 1)).toString();
        return settings.with("folders", Values.textEntries(Map.of(place, share.substring(0, colon))));
    }
}
