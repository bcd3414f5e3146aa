package io.skep.drivers.vm;

import io.skep.drivers.HostTag;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Collection;

/** Chooses local ports to forward to virtual machines, from a range below the operating system's ephemeral ports. */
public final class FreePort {

    private static final int FIRST_PORT = 22000;
    private static final int PORT_COUNT = 8000;

    private FreePort() {}

    /**
     * Returns a port that is neither in use nor already assigned. The host's tag determines where the search starts.
     */
    public static int choose(Collection<Integer> taken, HostTag tag) {
        int start = Math.floorMod(tag.hashCode(), PORT_COUNT);
        for (int offset = 0; offset < PORT_COUNT; offset++) {
            int port = FIRST_PORT + (start + offset) % PORT_COUNT;
            if (!taken.contains(port) && isFree(port)) {
                return port;
            }
        }
        throw new UserError(
                "No port between " + FIRST_PORT + " and " + (FIRST_PORT + PORT_COUNT) + " is free on this machine.");
    }

    /** Returns whether nothing on this machine listens on a port. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
