package io.skep.cli.machine.host;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Checks whether a TCP port accepts connections. */
public final class TcpPortCheck {
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private TcpPortCheck() {}

    /** Tries to connect once, with a timeout of three seconds. */
    public static boolean isOpen(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
