package io.skep.drivers.vm;

import io.skep.drivers.HostTag;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Collection;

/** Ports of this machine by which virtual machines are reached, below those that systems give to whoever connects. */
public final class FreePort {

    private static final int FIRST = 22000;
    private static final int MANY = 8000;

    private FreePort() {}

    /** One that nothing listens on and nobody has; where it is searched first depends on who it is for. */
    public static int choose(Collection<Integer> taken, HostTag whom) {
        int start = Math.floorMod(whom.hashCode(), MANY);
        for (int tried = 0; tried < MANY; tried++) {
            int port = FIRST + (start + tried) % MANY;
            if (!taken.contains(port) && free(port)) {
                return port;
            }
        }
        throw new UserError("No port between " + FIRST + " and " + (FIRST + MANY) + " is free on this machine.");
    }

    /** Whether nothing on this machine listens on a port. */
    public static boolean free(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
