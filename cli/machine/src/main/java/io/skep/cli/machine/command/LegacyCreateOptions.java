package io.skep.cli.machine.command;

import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.InstallUrlOption;
import io.skep.cli.machine.invocation.MachineInvocation;
import java.io.PrintWriter;

/** Handles {@code create} flag values that are obsolete but that existing scripts still pass. */
final class LegacyCreateOptions {
    private static final String INSTALL_URL_FLAG = "engine-install-url";
    private static final String STORAGE_DRIVER_FLAG = "engine-storage-driver";
    private static final String OVERLAY = "overlay";

    private LegacyCreateOptions() {}

    /**
     * Returns the requested storage driver, with {@code overlay} replaced by {@code overlay2}. Docker Engine 24.0 and
     * later does not start with {@code overlay}.
     */
    static String storageDriver(ParsedArguments arguments) {
        String requested = arguments.text(STORAGE_DRIVER_FLAG);
        return requested.equals(OVERLAY) ? "overlay2" : requested;
    }

    /** Prints a warning for each flag value that skep replaces or ignores. */
    static void warn(MachineInvocation invocation) {
        PrintWriter err = invocation.err();
        if (invocation.arguments().text(STORAGE_DRIVER_FLAG).equals(OVERLAY)) {
            err.println("WARNING: Docker Engine 24.0 removed the overlay storage driver. This machine uses overlay2.");
        }
        if (invocation.arguments().isSet(INSTALL_URL_FLAG)
                && invocation.arguments().text(INSTALL_URL_FLAG).equals(InstallUrlOption.DEFAULT_URL)) {
            err.println("WARNING: skep does not run the default --engine-install-url script."
                    + " It installs Docker Engine from the distribution's packages.");
        }
    }
}
