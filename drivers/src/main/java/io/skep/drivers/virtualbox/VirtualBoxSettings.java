package io.skep.drivers.virtualbox;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.replacing;

import io.skep.drivers.vm.VmSettings;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of a VirtualBox host.
 *
 * @param adapter a local host-only interface that connects the hosts and this machine; if empty, the hosts share an
 *     internal network
 * @param sharedFolders the local directories to share, keyed by their mount points in the host
 */
record VirtualBoxSettings(VmSettings vmSettings, Optional<String> adapter, SortedMap<String, String> sharedFolders) {
    /** Docker Machine's flags, each with the setting that it is an alias for. */
    private static final String FLAG_ALIASES = """
            cpu-count  cpus
            memory     memory  m
            disk-size  disk  m
            """;

    static final Schema SCHEMA = Schema.of(
                    replacing(
                            "host_only",
                            BOOL,
                            "Whether this machine reaches the hosts directly, through a host-only network that skep chooses."),
                    replacing(
                            "adapter",
                            TEXT,
                            "A host-only interface, such as vboxnet0, through which this machine reaches the hosts directly."),
                    replacing(
                            "folders",
                            new Type.MapOf(TEXT, false),
                            "Shared directories: each path in the host maps to a directory on this machine."))
            .withAttributes(VmSettings.attributes())
            .withAliases("virtualbox-", FLAG_ALIASES);

    private record Fields(
            boolean hostOnly,
            Optional<String> adapter,
            SortedMap<String, String> folders,
            Optional<String> subnet,
            Optional<String> address) {}

    private static final SpecReader<Fields> READER = SpecReader.of(Fields.class, SCHEMA);

    static VirtualBoxSettings of(Entries settings) {
        Fields fields = READER.readKnownParts(settings);
        return new VirtualBoxSettings(VmSettings.of(settings), fields.adapter(), fields.folders());
    }

    static List<String> validate(Entries settings) {
        List<String> problems = new ArrayList<>(VmSettings.validate(settings));
        Fields fields = READER.readKnownParts(settings);
        fields.folders().keySet().stream()
                .filter(mountPoint -> !mountPoint.matches("/[A-Za-z0-9._/-]+"))
                .forEach(mountPoint -> problems.add("folders: \"" + mountPoint
                        + "\" is not a valid mount point. Use an absolute path such as \"/src\"."));
        if (fields.hostOnly()) {
            Stream.of(
                            fields.adapter().map(_ -> "adapter"),
                            fields.subnet().map(_ -> "subnet"),
                            fields.address().map(_ -> "address"))
                    .flatMap(Optional::stream)
                    .forEach(
                            name -> problems.add(
                                    name
                                            + ": cannot be set together with host_only, which chooses it automatically. Remove one of them."));
        }
        return problems;
    }

    static boolean isHostOnly(Entries settings) {
        return READER.readKnownParts(settings).hostOnly();
    }

    /** Returns the name of the VirtualBox shared folder for a mount point in the host. */
    static String shareName(String mountPoint) {
        return mountPoint.substring(1).replace('/', '-');
    }

    /** Returns the cloud-config that mounts the shared folders, if there are any. */
    Optional<String> mounts() {
        if (sharedFolders.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(sharedFolders.keySet().stream()
                .map(mountPoint ->
                        "  - [ \"" + shareName(mountPoint) + "\", \"" + mountPoint + "\", vboxsf, nofail ]\n")
                .collect(Collectors.joining("", "#cloud-config\nmounts:\n", "")));
    }
}
