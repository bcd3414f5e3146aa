package io.skep.drivers.qemu;

import static io.skep.drivers.support.DriverSchemas.BOOL;
import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.drivers.support.DriverSchemas.replacing;
import static io.skep.plans.schema.Attribute.defaulted;

import io.skep.drivers.vm.VmSettings;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a QEMU host.
 *
 * @param bridge a local bridge that connects the hosts and this machine; if empty, the hosts share a private network
 * @param kvm whether hardware virtualization may be used
 */
record QemuSettings(VmSettings vmSettings, Optional<String> bridge, boolean kvm) {

    private static final String KVM = "kvm";

    /** The settings that take effect at the next start. */
    static final List<String> RESTART_SETTINGS = List.of("cpus", KVM, "memory");

    static final Schema SCHEMA = Schema.of(
                    replacing(
                            "bridge",
                            TEXT,
                            "A bridge, such as br0, through which this machine reaches the hosts directly."),
                    defaulted(
                            KVM,
                            BOOL,
                            Values.bool(true),
                            "Whether to use KVM if it is available; false makes QEMU emulate the CPU."))
            .withAttributes(VmSettings.attributes());

    private record Fields(Optional<String> bridge, boolean kvm, Value cpus, Value memory) {}

    private static final SpecReader<Fields> READER = SpecReader.of(Fields.class, SCHEMA);

    static QemuSettings of(Entries settings) {
        Fields fields = READER.readKnownParts(settings);
        return new QemuSettings(VmSettings.of(settings), fields.bridge(), fields.kvm());
    }

    /** Returns whether both settings have the same values for everything in {@link #RESTART_SETTINGS}. */
    static boolean haveSameRestartSettings(Entries first, Entries second) {
        Fields before = READER.readKnownParts(first);
        Fields after = READER.readKnownParts(second);
        return before.cpus().equals(after.cpus())
                && before.memory().equals(after.memory())
                && before.kvm() == after.kvm();
    }
}
