package io.skep.plans.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Something that listens on a host: a program, a container's published port, or the routing mesh.
 *
 * @param ports a port or a range, such as {@code 80/tcp}
 * @param user what listens, for messages
 * @param program the name of its process, if the listener is a socket that has one
 * @param isDockers whether Docker Engine has opened the port
 */
public record PortListener(String address, String ports, String user, Optional<String> program, boolean isDockers) {

    /**
     * Lists the listening sockets, and the containers' published ports, which have no socket if the userland proxy is
     * off. It asks the engine only if that runs, because connecting to the engine's socket would start it.
     */
    public static final Command COMMAND = Command.readOnly("sh", "-c", """
            sockets=$(ss -Hlntup 2> /dev/null || netstat -lntup) || exit
            printf '%s\\n' "$sockets" | sed 's/^/socket /'
            [ -d "/proc/$(cat /var/run/docker.pid 2> /dev/null || echo none)" ] || exit 0
            timeout 30 docker ps \\
                --format 'container {{.Names}} service={{.Label "com.docker.swarm.service.name"}} {{.Ports}}'
            """);

    private static final Pattern SOCKET = Pattern.compile("socket (tcp|udp)6? .*? (\\S+):(\\d+) .*");
    private static final Pattern PROGRAM = Pattern.compile("users:\\(\\(\"([^\"]+)\"| \\d+/([^ :]+)");
    private static final Pattern CONTAINER = Pattern.compile("container (\\S+) service=(\\S*) (.*)");
    private static final Pattern PUBLISHED = Pattern.compile("([^ ,]+):([\\d-]+)->[\\d-]+/(\\w+)");
    private static final Pattern LOOPBACK = Pattern.compile("\\[?(::ffff:)?127\\..*|\\[?::1]?|.*%lo");
    private static final Set<String> DOCKERS_PROGRAMS = Set.of("dockerd", "docker-proxy");

    /** Reads the output of {@link #COMMAND}. Containers come after the proxies that listen for them. */
    public static List<PortListener> parse(String output) {
        List<PortListener> listeners = new ArrayList<>();
        for (String line : output.lines().toList()) {
            Matcher socket = SOCKET.matcher(line);
            Matcher container = CONTAINER.matcher(line);
            if (socket.matches()) {
                listeners.add(ofSocket(socket.group(2), socket.group(3) + "/" + socket.group(1), line));
            } else if (container.matches()) {
                String user = container.group(2).isEmpty()
                        ? "container " + container.group(1)
                        : "service " + container.group(2);
                PUBLISHED
                        .matcher(container.group(3))
                        .results()
                        .forEach(port -> listeners.add(new PortListener(
                                port.group(1), port.group(2) + "/" + port.group(3), user, Optional.empty(), true)));
            }
        }
        return listeners;
    }

    private static PortListener ofSocket(String address, String ports, String line) {
        Matcher program = PROGRAM.matcher(line);
        if (!program.find()) {
            return new PortListener(address, ports, "the kernel", Optional.empty(), false);
        }
        String name = Objects.requireNonNullElse(program.group(1), program.group(2));
        String user = name.equals("dockerd") ? "Docker Engine or its routing mesh" : "program " + name;
        return new PortListener(address, ports, user, Optional.of(name), DOCKERS_PROGRAMS.contains(name));
    }

    /** Returns whether no other machine can reach it. */
    public boolean isLoopback() {
        return LOOPBACK.matcher(address).matches();
    }

    /** Returns whether it is known to hold the port for IPv4. */
    public boolean isIpv4() {
        return !address.contains(":");
    }
}
