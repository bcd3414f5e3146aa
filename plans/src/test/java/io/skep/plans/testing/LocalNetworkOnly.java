package io.skep.plans.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Refuses connections from a test's JVM to anything beyond this machine. JUnit registers it for all tests.
 *
 * <p>Sockets and HTTP clients ask the default {@link ProxySelector} before they connect. For a foreign address, this
 * one names a proxy that does not exist, so the connection fails before a packet is sent. {@code pom.xml} does the
 * rest: it turns off DNS, and restricts child processes.
 */
public final class LocalNetworkOnly extends ProxySelector implements BeforeAllCallback {

    /** The name appears in the error of a refused connection. */
    static final InetSocketAddress NO_SUCH_PROXY =
            InetSocketAddress.createUnresolved("tests-may-not-leave-this-machine.invalid", 1);

    /** The interfaces behind which this machine's containers and virtual machines are. */
    private static final Pattern BRIDGE = Pattern.compile("docker\\w+|br-\\w+|vboxnet\\d+");

    @Override
    public void beforeAll(ExtensionContext context) {
        ProxySelector.setDefault(this);
    }

    @Override
    public List<Proxy> select(URI destination) {
        if (mayConnectTo(destination.getHost())) {
            return List.of(Proxy.NO_PROXY);
        }
        Proxy.Type type = destination.getScheme().equals("socket") ? Proxy.Type.SOCKS : Proxy.Type.HTTP;
        return List.of(new Proxy(type, NO_SUCH_PROXY));
    }

    @Override
    public void connectFailed(URI destination, SocketAddress proxy, IOException failure) {
        // The caller gets the failure, and there is no other proxy to try.
    }

    private static boolean mayConnectTo(String host) {
        try {
            return isLocal(InetAddress.getByName(host)) || isEngineOfTheLab(host);
        } catch (UnknownHostException _) {
            // The caller's own lookup fails too, with the error that a user would see.
            return true;
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isLocal(InetAddress address) throws SocketException {
        return address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || NetworkInterface.getByInetAddress(address) != null
                || NetworkInterface.networkInterfaces()
                        .filter(link -> BRIDGE.matcher(link.getName()).matches())
                        .flatMap(bridge -> bridge.getInterfaceAddresses().stream())
                        .anyMatch(subnet -> contains(subnet, address));
    }

    private static boolean contains(InterfaceAddress subnet, InetAddress address) {
        byte[] network = subnet.getAddress().getAddress();
        int hostBits = network.length * Byte.SIZE - subnet.getNetworkPrefixLength();
        BigInteger differingBits = new BigInteger(1, network).xor(new BigInteger(1, address.getAddress()));
        return network.length == address.getAddress().length && differingBits.bitLength() <= hostBits;
    }

    /** A developer may choose an engine on another machine for the lab's hosts. */
    private static boolean isEngineOfTheLab(String host) {
        return System.getenv().getOrDefault("DOCKER_HOST", "").startsWith("tcp://" + host + ":");
    }
}
