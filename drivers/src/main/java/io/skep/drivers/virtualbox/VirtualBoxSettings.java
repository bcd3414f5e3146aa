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
 * What may be set for a host on VirtualBox.
 *
 * @param adapter a host-only interface of this machine that joins hosts and machine; empty: hosts are among themselves
 * @param folders of this machine by where they are in the host
 */
record VirtualBoxSettings(VmSettings machine, Optional<String> adapter, SortedMap<String, String> folders) {
    /** Docker Machine's flags, and the settings they stand for. */
    private static final String FLAGS = """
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
            .withAliases("virtualbox-", FLAGS);

    static VirtualBoxSettings of(Entries settings) {
        return new VirtualBoxSettings(
                VmSettings.of(settings), Values.textOf(settings, "adapter"), Values.textMapOf(settings, "folders"));
    }

    static List<String> problems(Entries settings) {
        List<String> problems = new ArrayList<>(VmSettings.problems(settings));
        Values.textMapOf(settings, "folders").keySet().stream()
                .filter(place -> !place.matches("/[A-Za-z0-9._/-]+"))
                .forEach(place -> problems.add(
                        "folders: \"" + place + "\" is not where a folder can be in a host; write \"/src\"."));
        if (hostOnly(settings)) {
            Stream.of("adapter", "subnet", "address")
                    .filter(name -> Values.textOf(settings, name).isPresent())
                    .forEach(name -> problems.add(name + ": with host_only skep chooses it; keep one of the two."));
        }
        return problems;
    }

    static boolean hostOnly(Entries settings) {
        return Values.boolOf(settings, "host_only").orElse(false);
    }
}
