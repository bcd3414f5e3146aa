package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.InstallUrlOption;
import java.io.PrintWriter;

/** Options of {@code create} that scripts still type as they were right in their time, and what becomes of them for a new machine. */
final class LegacyCreateOptions {
    private static final String INSTALLER = "engine-install-url";
    private static final String STORAGE = "engine-storage-driver";
    private static final String OVERLAY = "overlay";

    private LegacyCreateOptions() {}

    /** The storage driver that was asked for, or the one that took its place: engines since 24.0 do not start with {@code overlay}. */
    static String storageDriver(ParsedArguments typed) {
        String asked = typed.text(STORAGE);
        return asked.equals(OVERLAY) ? "overlay2" : asked;
    }

    /** Says what is done otherwise than it was typed. */
    static void warn(MachineInvocation call) {
        PrintWriter err = call.err();
        if (call.typed().text(STORAGE).equals(OVERLAY)) {
            err.println("WARNING: engines since 24.0 have no storage driver overlay: this machine gets overlay2.");
        }
        if (call.typed().says(INSTALLER) && call.typed().text(INSTALLER).equals(InstallUrlOption.USUAL)) {
            err.println(
                    "WARNING: the usual --engine-install-url is not run: the engine comes from the system's packages.");
        }
    }
}
