package io.skep.drivers.qemu;

import io.skep.plans.remote.Command;
import java.util.List;

/** An immutable invocation of a QEMU program. It never contains a secret. */
record QemuCommand(List<String> words) {

    QemuCommand {
        words = List.copyOf(words);
    }

    static QemuCommand of(String... words) {
        return new QemuCommand(List.of(words));
    }

    /** Returns the command line, quoted for a shell. */
    @Override
    public String toString() {
        return Command.quoted(words);
    }
}
