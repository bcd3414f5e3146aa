package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.InstallUrlOption;
import java.io.PrintWriter;

/** Handles {@code create} flag values that are obsolete but that existing scripts still pass. */
final class LegacyCreateOptions {
    private static final String INSTALLER = "engine-install-url";
    private static final String STORAGE = "engine-storage-driver";
    private static final String OVERLAY = "overlay";

    private LegacyCreateOptions() {}

    /**
     * Returns the requested storage driver, with {@code overlay} replaced by {@code overlay2}. Docker Engine 24.0 and
     * later does not start with {@code overlay}.
     */
    static String storageDriver(ParsedArguments typed) {
        String asked = typed.text(STORAGE);
        return asked.equals(OVERLAY) ? "overlay2" : asked;
    }

    /** Prints a warning for each flag value that skep replaces or ignores. */
    static void warn(MachineInvocation call) {
        PrintWriter err = call.err();
        if (call.typed().text(STORAGE).equals(OVERLAY)) {
            err.println("WARNING: Docker Engine 24.0 removed the overlay storage driver. This machine uses overlay2.");
        }
        if (call.typed().says(INSTALLER) && call.typed().text(INSTALLER).equals(InstallUrlOption.USUAL)) {
            err.println(
                    "WARNING: skep does not run the default --engine-install-url script." + " It installs Docker Engine from the distribution's packages.");
        }
    }
}
