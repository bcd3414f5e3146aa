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
 * What may be set for a host on QEMU.
 *
 * @param bridge of this machine that joins hosts and machine; empty: hosts are among themselves
 * @param kvm whether the processor's support for machines may be used
 */
record QemuSettings(VmSettings machine, Optional<String> bridge, boolean kvm) {

    private static final String KVM = "kvm";

    /** Settings that count from the next start. */
    static final List<String> FROM_START = List.of("cpus", KVM, "memory");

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

    /** Whether machines with these settings run alike: what is in {@link #FROM_START} is the same. */
    static boolean runAlike(Entries some, Entries others) {
        return some.get("cpus").equals(others.get("cpus"))
                && some.get("memory").equals(others.get("memory"))
                && usesKvm(some) == usesKvm(others);
    }

    private static boolean usesKvm(Entries settings) {
        return Values.boolOf(settings, KVM).orElse(true);
    }
}
