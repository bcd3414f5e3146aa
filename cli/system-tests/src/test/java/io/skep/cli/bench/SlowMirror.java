package io.skep.cli.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/** An HTTP proxy for one package mirror, for {@code bench/race.sh}. All downloads share one bandwidth. */
final class SlowMirror {

    private final long bitsPerSecond;
    private long freeAtNanos = System.nanoTime();

    private SlowMirror(long bitsPerSecond) {
        this.bitsPerSecond = bitsPerSecond;
    }

    /** Takes the address to listen on, the mirror's host and the Mbit/s. Prints its port, and runs until killed. */
    public static void main(String[] args) throws IOException {
        SlowMirror link = new SlowMirror(Long.parseLong(args[2]) * 1_000_000);
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName(args[0]))) {
            System.out.println(server.getLocalPort());
            while (true) {
                Socket client = server.accept();
                Socket mirror = new Socket(args[1], 80);
                Thread.startVirtualThread(() -> link.copy(client, mirror));
                Thread.startVirtualThread(() -> link.copy(mirror, client));
            }
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[32_768];
        try (from;
                to) {
            for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                Thread.sleep(reserve(length));
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (IOException | InterruptedException _) {
            // One side has hung up, and closing both tells the other.
        }
    }

    /** Returns how long these bytes wait for their turn. A sleep that overran is made up for. */
    private synchronized Duration reserve(int bytes) {
        long now = System.nanoTime();
        freeAtNanos = Math.max(freeAtNanos, now - 20_000_000) + bytes * 8_000_000_000L / bitsPerSecond;
        return Duration.ofNanos(freeAtNanos - now);
    }
}
