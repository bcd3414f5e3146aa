package io.skep.drivers.qemu;

import io.skep.drivers.vm.VmSettings;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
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
                    Attribute.optional(
                                    "bridge",
                                    new Type.Text(),
                                    "A bridge, such as br0, through which this machine reaches the hosts directly.")
                            .replacing(),
                    Attribute.defaulted(
                            KVM,
                            new Type.Bool(),
                            Values.bool(true),
                            "Whether to use KVM if it is available; false makes QEMU emulate the CPU."))
            .withAttributes(VmSettings.attributes());

    static QemuSettings of(Entries settings) {
        return new QemuSettings(VmSettings.of(settings), Values.textOf(settings, "bridge"), usesKvm(settings));
    }

    /** Returns whether both settings have the same values for everything in {@link #RESTART_SETTINGS}. */
    static boolean haveSameRestartSettings(Entries first, Entries second) {
        return first.get("cpus").equals(second.get("cpus"))
                && first.get("memory").equals(second.get("memory"))
                && usesKvm(first) == usesKvm(second);
    }

    private static boolean usesKvm(Entries settings) {
        return Values.boolOf(settings, KVM).orElse(true);
    }
}
