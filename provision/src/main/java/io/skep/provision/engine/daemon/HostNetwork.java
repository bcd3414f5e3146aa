package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.util.List;

/**
 * What a host's network says about an engine that listens there.
 *
 * @param addresses of the host, but for those of container networks and those that come and go by themselves
 * @param listens whether somebody listens on the port
 * @param handed whether the engine's service takes its sockets from systemd, as packaged units do; also where only what Docker Machine made of it
 *     keeps it from that
 */
public record HostNetwork(List<String> addresses, boolean listens, boolean handed) {

    /** What no other command has. */
    public static final String MARK = "/proc/net/tcp6";

    /** Reads it for a port. */
    public static Command reading(int port) {
        // The kernel's own list needs no program that a host may lack; 0A is a socket that listens.
        String script = """
            ip -o addr show scope global 2> /dev/null | grep -vE ' (temporary|deprecated|tentative|dadfailed)' |
            while read -r number name family address rest; do
              case $name in docker*|br-*|veth*|virbr*|cni*|flannel*) ;; *) echo "address ${address%%%%/*}" ;; esac
            done
            grep -hqE '^ *[0-9]+: [0-9A-F]+:%1$s [0-9A-F]+:0000 0A ' /proc/net/tcp /proc/net/tcp6 2> /dev/null && echo listens
            {
              systemctl show -p ExecStart docker.service
              [ ! -e %2$s ] || cat "$(systemctl show -p FragmentPath docker.service | cut -d = -f 2-)"
            } | grep -q 'fd://' && echo handed
            exit 0
            """.formatted("%04X".formatted(port), TlsFiles.MACHINE);
        return Command.reading("sh", "-c", script);
    }

    static HostNetwork of(ReadOnlyConnection host, int port) throws RemoteException, InterruptedException {
        CommandResult output = host.look(reading(port));
        if (!output.ok()) {
            throw new RemoteException(
                    "cannot tell the host's addresses: " + output.err().strip(), false);
        }
        return parse(output.out());
    }

    static HostNetwork parse(String printed) {
        List<String> lines = printed.lines().map(String::strip).toList();
        return new HostNetwork(
                lines.stream()
                        .filter(line -> line.startsWith("address "))
                        .map(line -> line.substring("address ".length()))
                        .distinct()
                        .toList(),
                lines.contains("listens"),
                lines.contains("handed"));
    }
}
