package io.skep.plans.backends.remote;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy for a local server that drops responses and connections on demand. */
public final class FaultInjectingProxy implements AutoCloseable {
    private final int targetPort;
    private final ServerSocket serverSocket;
    private final AtomicInteger responsesToDrop = new AtomicInteger();
    private final AtomicInteger connectionsToRefuse = new AtomicInteger();
    private final AtomicInteger droppedResponses = new AtomicInteger();
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();

    /** Starts a proxy for a local port. */
    public FaultInjectingProxy(int targetPort) throws IOException {
        this.targetPort = targetPort;
        this.serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    public int port() {
        return serverSocket.getLocalPort();
    }

    /** Drops the next response, after the server has processed the request. */
    public void dropNextResponse() {
        responsesToDrop.incrementAndGet();
    }

    /** Closes the next connections before any data is sent. */
    public void refuseConnections(int connections) {
        connectionsToRefuse.addAndGet(connections);
    }

    /** Returns the number of responses dropped so far. */
    public int droppedResponses() {
        return droppedResponses.get();
    }

    /** Closes all open connections. */
    public void closeConnections() {
        openSockets.forEach(FaultInjectingProxy::closeSocket);
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        closeConnections();
    }

    private void accept() {
        while (!serverSocket.isClosed()) {
            try {
                Socket client = serverSocket.accept();
                if (connectionsToRefuse.getAndUpdate(remaining -> Math.max(0, remaining - 1)) > 0) {
                    closeSocket(client);
                    continue;
                }
                Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                openSockets.add(client);
                openSockets.add(server);
                Thread.ofVirtual().start(() -> forward(client, server, false));
                Thread.ofVirtual().start(() -> forward(server, client, true));
            } catch (IOException e) {
                // The loop ends if the server socket was closed. Otherwise, accept the next connection.
            }
        }
    }

    private void forward(Socket from, Socket to, boolean isResponse) {
        byte[] bytes = new byte[8192];
        try (from;
                to) {
            InputStream stream = from.getInputStream();
            for (int length = stream.read(bytes); length >= 0; length = stream.read(bytes)) {
                if (isResponse && responsesToDrop.getAndUpdate(remaining -> Math.max(0, remaining - 1)) > 0) {
                    droppedResponses.incrementAndGet();
                    return;
                }
                to.getOutputStream().write(bytes, 0, length);
            }
        } catch (IOException e) {
            droppedResponses.addAndGet(0);
        } finally {
            openSockets.remove(from);
            openSockets.remove(to);
        }
    }

    private static void closeSocket(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
