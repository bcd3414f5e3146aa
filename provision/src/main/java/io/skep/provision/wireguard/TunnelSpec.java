package io.skep.provision.wireguard;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The spec of one host's WireGuard interface.
 *
 * @param address the tunnel address, if the topology chooses it
 * @param endpoint where the peers reach the host; empty if they cannot
 * @param dataPathPort the port of the overlay traffic; set only for one of the {@link DataPathTunnels}, which has no subnet
 * @param dataPathAddr the address that the node of such a tunnel chooses
 */
record TunnelSpec(
        String host,
        @Named("interface") String device,
        String subnet,
        long port,
        long mtu,
        Optional<String> address,
        MaybeKnown<String> endpoint,
        MaybeKnown<Long> dataPathPort,
        MaybeKnown<String> dataPathAddr) {

    static final String ENDPOINT_FORM =
            "an IP address or a DNS name, with or without a port, such as \"203.0.113.7:51820\"";

    private static final SpecReader<TunnelSpec> READER = SpecReader.of(TunnelSpec.class);
    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[[\\p{XDigit}:.]+]|\\w[\\w.-]*):([1-9]\\d{0,4})");

    static TunnelSpec of(Entries spec) {
        return READER.read(spec);
    }

    static boolean isEndpoint(String text) {
        Matcher withPort = WITH_PORT.matcher(text);
        return withPort.matches()
                ? Integer.parseInt(withPort.group(1)) <= 65535
                : text.matches("(\\w[\\w.-]*)?") || Cidr.parseAddress(text).isPresent();
    }

    Address hostAddress() {
        return Address.parse(host);
    }

    boolean isDataPath() {
        return dataPathPort.isSet();
    }

    DataPathAddress dataPath() {
        return new DataPathAddress(hostAddress(), dataPathAddr.known());
    }

    Cidr network() {
        return Cidr.parseIpv4(subnet).orElseThrow();
    }

    /** Returns the interface's settings as the host stores them. */
    List<String> settings(String tunnelAddress) {
        if (isDataPath()) {
            return List.of(tunnelAddress, Long.toString(port), Long.toString(mtu), Long.toString(dataPathPort.get()));
        }
        return List.of(tunnelAddress + "/" + network().prefixLength(), Long.toString(port), Long.toString(mtu));
    }

    MeshPeer toPeer(String publicKey, String tunnelAddress) {
        String endpoint = isDataPath() ? tunnelAddress : this.endpoint.known().orElse("");
        return new MeshPeer(host, device, publicKey, tunnelAddress, withPort(endpoint));
    }

    private String withPort(String text) {
        if (text.isEmpty() || WITH_PORT.matcher(text).matches()) {
            return text;
        }
        return (text.contains(":") ? "[" + text + "]" : text) + ":" + port;
    }
}
