package io.skep.cli.acceptance.harness;

import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a lived-in host does for its owner at one moment, as {@code bin/read-server.sh} prints it.
 *
 * @param boot changes with every boot
 * @param units those that are active or failed, by name
 * @param working what was tried with success, such as {@code apt-get update} or {@code name resolution in ledger}
 * @param failing what was tried in vain, with its output
 */
public record ServerSnapshot(
        String boot, Map<String, Unit> units, List<Route> routes, Set<String> working, Map<String, String> failing) {

    /**
     * A unit of systemd.
     *
     * @param exited whether it is active only because it once ran to its end
     * @param invocation changes with every start
     */
    public record Unit(boolean failed, boolean exited, String invocation) {}

    /** An IPv4 route, as {@code ip route} prints it. */
    public record Route(String text) {

        boolean leadsToDockersBridge() {
            return text.matches(".* dev (docker0|docker_gwbridge|br-[0-9a-f]{12})( .*)?");
        }

        /** Returns whether both routes claim an address. A default route claims only what no other does. */
        boolean overlaps(Route other) {
            if (isDefault() || other.isDefault()) {
                return false;
            }
            int sharedBits = Integer.numberOfLeadingZeros(address() ^ other.address());
            return sharedBits >= Math.min(prefixLength(), other.prefixLength());
        }

        private boolean isDefault() {
            return text.startsWith("default ");
        }

        private int address() {
            return ByteBuffer.wrap(Inet4Address.ofLiteral(destination()[0]).getAddress())
                    .getInt();
        }

        private int prefixLength() {
            return destination().length == 1 ? Integer.SIZE : Integer.parseInt(destination()[1]);
        }

        private String[] destination() {
            return text.replaceFirst("^(blackhole|unreachable|prohibit) ", "")
                    .split(" ", 2)[0]
                    .split("/", 2);
        }
    }

    static ServerSnapshot parse(String text) {
        String boot = "";
        Map<String, Unit> units = new TreeMap<>();
        List<Route> routes = new ArrayList<>();
        Set<String> working = new TreeSet<>();
        Map<String, String> failing = new TreeMap<>();
        for (String line : text.lines().toList()) {
            String[] fields = line.split("\\|", line.startsWith("fails|") ? 3 : -1);
            switch (fields[0]) {
                case "boot" -> boot = fields[1];
                case "unit" ->
                    units.put(fields[1], new Unit(fields[2].equals("failed"), fields[3].equals("exited"), fields[4]));
                case "route" -> routes.add(new Route(fields[1]));
                case "works" -> working.add(fields[1]);
                case "fails" -> failing.put(fields[1], fields[2]);
                default -> throw new AssertionError("read-server.sh printed: " + line);
            }
        }
        return new ServerSnapshot(boot, units, routes, working, failing);
    }
}
