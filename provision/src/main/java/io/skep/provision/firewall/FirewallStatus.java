package io.skep.provision.firewall;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.facts.KeyedLines;
import io.skep.provision.facts.TopologyFacts;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a host reports about its firewall, and the facts about the host that the rules depend on.
 *
 * @param lines the output of {@link #COMMAND}
 * @param hostOutputs the outputs of the host resource
 */
record FirewallStatus(KeyedLines lines, Entries hostOutputs) {

    static final Command COMMAND = Command.readOnly("sh", "-c", """
        sshd -T 2> /dev/null | sed -n 's/^listenaddress .*:\\([0-9][0-9]*\\).*/ssh \\1/p'
        for path in /sys/class/net/br-*; do [ ! -e "$path" ] || echo "bridge ${path##*/}"; done
        ! command -v nft > /dev/null || echo nft
        [ -d /etc/skep/firewall ] || exit 0
        echo installed
        for name in control rules.nft members.nft; do
          echo "${name%.nft} $(sha256sum 2> /dev/null < "/etc/skep/firewall/$name" | cut -d ' ' -f 1)"
        done
        if live=$(nft list table inet skep 2> /dev/null); then
          echo loaded
          [ -e /run/skep-firewall/trial ] || [ "$live" != "$(cat /run/skep-firewall/loaded 2> /dev/null)" ] || echo intact
        fi
        if [ -e /etc/runlevels/default/skep-firewall ] || systemctl is-enabled --quiet skep-firewall 2> /dev/null; then
          echo enabled
        fi
        """);

    static FirewallStatus read(ReadOnlyConnection connection, Address host, Entries hostOutputs)
            throws RemoteException, InterruptedException {
        CommandResult result = connection.query(COMMAND);
        FirewallScripts.requireSuccess(result, host, "cannot read the firewall");
        return new FirewallStatus(KeyedLines.of(result.stdout().lines()), hostOutputs);
    }

    boolean has(String flag) {
        return lines.has(flag);
    }

    /**
     * Returns the ports of sshd's configuration and the port that skep connects to. They differ if a socket unit
     * listens for sshd, or if the port is forwarded, as it is from this machine's loopback address.
     */
    SortedSet<Long> sshPorts() {
        TreeSet<Long> ports =
                lines.all("ssh").stream().map(Long::valueOf).collect(Collectors.toCollection(TreeSet::new));
        if (ports.isEmpty()) {
            ports.add(22L);
        }
        if (!HostOutputs.of(hostOutputs).address().orElse("").startsWith("127.")) {
            TopologyFacts.Host.of(hostOutputs).port().ifPresent(ports::add);
        }
        return ports;
    }

    /** Returns the interfaces whose names only start like those of Docker's bridges, such as {@code br-ex}. */
    List<String> otherBridges() {
        return lines.all("bridge").stream()
                .filter(name -> !name.matches("br-[0-9a-f]{12}"))
                .toList();
    }
}
