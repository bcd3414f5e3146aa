package io.skep.drivers.virtualbox;

import io.skep.drivers.vm.VmSettings;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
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
                    Attribute.optional(
                                    "host_only",
                                    new Type.Bool(),
                                    "Whether this machine reaches the hosts directly, through a host-only network that skep chooses.")
                            .replacing(),
                    Attribute.optional(
                                    "adapter",
                                    new Type.Text(),
                                    "A host-only interface, such as vboxnet0, through which this machine reaches the hosts directly.")
                            .replacing(),
                    Attribute.optional(
                                    "folders",
                                    new Type.MapOf(new Type.Text(), false),
                                    "Shared directories: each path in the host maps to a directory on this machine.")
                            .replacing())
            .withAttributes(VmSettings.attributes())
            .withAliases("virtualbox-", FLAG_ALIASES);

    static VirtualBoxSettings of(Entries settings) {
        return new VirtualBoxSettings(
                VmSettings.of(settings), Values.textOf(settings, "adapter"), Values.textMapOf(settings, "folders"));
    }

    static List<String> validate(Entries settings) {
        List<String> problems = new ArrayList<>(VmSettings.validate(settings));
        Values.textMapOf(settings, "folders").keySet().stream()
                .filter(mountPoint -> !mountPoint.matches("/[A-Za-z0-9._/-]+"))
                .forEach(mountPoint -> problems.add("folders: \"" + mountPoint
                        + "\" is not a valid mount point. Use an absolute path such as \"/src\"."));
        if (isHostOnly(settings)) {
            Stream.of("adapter", "subnet", "address")
                    .filter(name -> Values.textOf(settings, name).isPresent())
                    .forEach(
                            name -> problems.add(
                                    name
                                            + ": cannot be set together with host_only, which chooses it automatically. Remove one of them."));
        }
        return problems;
    }

    static boolean isHostOnly(Entries settings) {
        return Values.boolOf(settings, "host_only").orElse(false);
    }
}
