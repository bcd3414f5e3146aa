package io.skep.provision.firewall.owner;

import io.skep.plans.hcl.net.PublicAddresses;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.provision.firewall.owner.FilterRule.Packet;
import io.skep.provision.firewall.owner.FilterRule.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;

/**
 * The packet filter of a host, without skep's own rules. It is read from the kernel, so it does not matter which program
 * has loaded it. Docker forwards a published port to its container, past the rules for the host's own ports.
 */
public final class OwnersFirewall {

    /** The file that holds a simulated host's answer to {@link #COMMAND}. Without it, the host filters nothing. */
    public static final String SIMULATED = "/run/packet-filter";

    /** Listing a legacy table would load its kernel module, so that is done only if it is in use. */
    public static final Command COMMAND = Command.readOnly("sh", "-c", """
            PATH=$PATH:/usr/sbin:/sbin
            {
              ip -4 route show default | sed -n 's/.* dev \\([^ ]*\\).*/device \\1/p'
              ip -4 -o addr show scope global | awk '{ print "address", $2, $4 }'
              ! grep -qx filter /proc/net/ip_tables_names || iptables-legacy-save -t filter || iptables-save -t filter
              iptables-nft-save -t filter || { iptables -V | grep -q nf_tables && iptables-save -t filter; }
              nft -j list ruleset
            } 2> /dev/null
            :
            """);

    /** The interfaces through which strangers connect. */
    private final Set<String> devices = new TreeSet<>();

    private final List<FilterTable> tables = new ArrayList<>();

    private OwnersFirewall() {}

    public static OwnersFirewall read(ReadOnlyConnection connection, Address host)
            throws RemoteException, InterruptedException {
        try {
            return parse(connection.query(COMMAND).stdout());
        } catch (JacksonException e) {
            throw new RemoteException(host.label() + ": nft printed invalid JSON", /* retryable= */ false, e);
        }
    }

    static OwnersFirewall parse(String output) {
        OwnersFirewall firewall = new OwnersFirewall();
        List<String> lines = output.lines().toList();
        firewall.tables.addAll(IptablesListing.parse(lines));
        boolean listsIptables = !firewall.tables.isEmpty();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            if (line.startsWith("device ") || (line.startsWith("address ") && PublicAddresses.isPublic(words[2]))) {
                firewall.devices.add(words[1]);
            } else if (line.startsWith("{")) {
                NftListing.parse(line).stream()
                        .filter(table -> !table.name().matches("inet skep(_swarm)?"))
                        // nft lists the table of iptables too, but not all of its conditions.
                        .filter(table -> !(listsIptables
                                && table.name().equals("ip filter")
                                && table.inputs().containsKey("INPUT")))
                        .forEach(firewall.tables::add);
            }
        }
        if (firewall.devices.isEmpty()) {
            firewall.devices.add("");
        }
        return firewall;
    }

    /**
     * Returns the name of the firewall that keeps some clients from a port, which Docker would open to them. Returns empty
     * if the port is open to all, or if the owner filters Docker's ports in {@code DOCKER-USER}.
     */
    public Optional<String> bypassedBy(String protocol, int port) {
        for (String device : devices) {
            Packet packet = new Packet(device, protocol, port);
            // No rule names port 0, so it shows what the chain does by default.
            if (!isFilteredForDocker(packet) && !isFilteredForDocker(new Packet(device, protocol, 0))) {
                Optional<FilterTable> denying =
                        tables.stream().filter(table -> table.denies(packet)).findFirst();
                if (denying.isPresent()) {
                    return denying.map(OwnersFirewall::nameOf);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns how to open a port such as {@code 80/tcp} in the firewall of that name. */
    public static String howToAllow(String name, String port) {
        return switch (name) {
            case "ufw" -> "run `ufw prepend allow " + port + "`";
            case "firewalld" -> "run `firewall-cmd --add-port=" + port + "` with and without --permanent";
            default -> "accept " + port + " in the input rules of " + name;
        };
    }

    private boolean isFilteredForDocker(Packet packet) {
        return tables.stream()
                .anyMatch(table -> table.verdict("DOCKER-USER", packet).equals(Optional.of(Verdict.DENY)));
    }

    private static String nameOf(FilterTable table) {
        if (table.chains().containsKey("ufw-before-input")) {
            return "ufw";
        } else if (table.name().equals("inet firewalld") || table.chains().containsKey("INPUT_ZONES")) {
            return "firewalld";
        }
        return table.name().equals("iptables") ? "iptables" : "nftables";
    }
}
