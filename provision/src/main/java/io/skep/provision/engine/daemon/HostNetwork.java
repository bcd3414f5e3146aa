package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.FloatingAddresses;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.facts.KeyedLines;
import java.util.List;

/**
 * The network facts of a host that matter to an engine listening on a TCP port.
 *
 * @param addresses the host's addresses, excluding container networks and transient or floating addresses
 * @param listening whether any process listens on the port
 * @param socketActivated whether the engine's service uses systemd socket activation, as packaged units do; also true if only
 *     Docker Machine's drop-in disables it
 */
public record HostNetwork(List<String> addresses, boolean listening, boolean socketActivated) {

    /** A substring that occurs only in {@link #readCommand}. Simulated hosts use it to recognize that command. */
    public static final String COMMAND_MARKER = "/proc/net/tcp6";

    /** Returns the command that reads the facts for a port. */
    public static Command readCommand(int port) {
        // Reading /proc needs no tool that a host might lack. State 0A is LISTEN.
        String script = """
            ip -o addr show scope global 2> /dev/null | grep -vE ' (temporary|deprecated|tentative|dadfailed)|%3$s' |
            while read -r number name family address rest; do
              case $name in docker*|br-*|veth*|virbr*|cni*|flannel*) ;; *) echo "address ${address%%%%/*}" ;; esac
            done
            grep -hqE '^ *[0-9]+: [0-9A-F]+:%1$s [0-9A-F]+:0000 0A ' /proc/net/tcp /proc/net/tcp6 2> /dev/null && echo listens
            {
              systemctl show -p ExecStart docker.service
              [ ! -e %2$s ] || cat "$(systemctl show -p FragmentPath docker.service | cut -d = -f 2-)"
            } | grep -q 'fd://' && echo handed
            exit 0
            """.formatted("%04X".formatted(port), TlsFiles.MACHINE_DROP_IN, FloatingAddresses.REGEX);
        return Command.readOnly("sh", "-c", script);
    }

    static HostNetwork read(ReadOnlyConnection host, int port) throws RemoteException, InterruptedException {
        CommandResult output = host.query(readCommand(port));
        output.requireSuccess("cannot read the host's addresses");
        return parse(output.stdout());
    }

    static HostNetwork parse(String output) {
        KeyedLines lines = KeyedLines.of(output.lines().map(String::strip));
        return new HostNetwork(
                lines.all("address").stream().distinct().toList(), lines.has("listens"), lines.has("handed"));
    }
}
