package io.skep.cli.machine.host;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Checks whether a TCP port accepts connections. */
public final class OpenPort {
    private static final int DIAL = 3_000;

    private OpenPort() {}

    /** Tries to connect once, with a timeout of three seconds. */
    public static boolean answers(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), DIAL);
            return true;
        } catch (IOException silent) {
            return false;
        }
    }
}
