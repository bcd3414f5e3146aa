package io.skep.drivers.qemu;

import io.skep.plans.remote.Command;
import java.util.List;

/** An immutable invocation of a QEMU program. It never contains a secret. */
record QemuCommand(List<String> args) {

    QemuCommand {
        args = List.copyOf(args);
    }

    static QemuCommand of(String... args) {
        return new QemuCommand(List.of(args));
    }

    /** Returns the command line, quoted for a shell. */
    @Override
    public String toString() {
        return Command.quoteAll(args);
    }
}
