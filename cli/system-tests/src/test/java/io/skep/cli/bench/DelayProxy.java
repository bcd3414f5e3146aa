package io.skep.cli.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Makes hosts seem far away, for {@code bench/far.sh}. It forwards a loopback port to each host's SSH port, and delays
 * the data by half the round-trip time in each direction.
 */
final class DelayProxy {

    private DelayProxy() {}

    /** Takes the round-trip time in milliseconds and the hosts. Prints their ports on one line, and runs until killed. */
    public static void main(String[] args) throws IOException {
        long delayNanos =
                Duration.ofMillis(Long.parseLong(args[0])).dividedBy(2).toNanos();
        List<String> ports = new ArrayList<>();
        for (String host : List.of(args).subList(1, args.length)) {
            ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            ports.add(String.valueOf(server.getLocalPort()));
            Thread.ofPlatform().start(() -> serve(server, host, delayNanos));
        }
        System.out.println(String.join(" ", ports));
    }

    private static void serve(ServerSocket server, String host, long delayNanos) {
        try (server) {
            while (true) {
                Socket near = server.accept();
                Socket far = new Socket(host, 22);
                near.setTcpNoDelay(true);
                far.setTcpNoDelay(true);
                new Direction(near, far, delayNanos, new LinkedBlockingQueue<>()).start();
                new Direction(far, near, delayNanos, new LinkedBlockingQueue<>()).start();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Data that is on its way. An empty packet ends the connection. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Packet(long dueNanos, byte[] data) {}

    private record Direction(Socket from, Socket to, long delayNanos, BlockingQueue<Packet> inFlight) {

        void start() {
            Thread.startVirtualThread(this::receive);
            Thread.startVirtualThread(this::deliver);
        }

        private void receive() {
            byte[] buffer = new byte[65_536];
            int length;
            do {
                try {
                    length = Math.max(0, from.getInputStream().read(buffer));
                } catch (IOException _) {
                    // A reset is passed on as the end of the connection.
                    length = 0;
                }
                inFlight.add(new Packet(System.nanoTime() + delayNanos, Arrays.copyOf(buffer, length)));
            } while (length > 0);
        }

        private void deliver() {
            try (to) {
                Packet packet;
                do {
                    packet = inFlight.take();
                    Thread.sleep(Duration.ofNanos(packet.dueNanos() - System.nanoTime()));
                    to.getOutputStream().write(packet.data());
                } while (packet.data().length > 0);
            } catch (IOException | InterruptedException _) {
                // The receiver has gone. The other direction reads the closed socket, and tells the sender.
            }
        }
    }
}
