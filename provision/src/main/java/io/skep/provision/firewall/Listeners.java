package io.skep.provision.firewall;

import io.skep.plans.remote.Command;
import java.util.Comparator;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What listens for other machines on a host: its programs, its containers' published ports, and the routing mesh. */
final class Listeners {

    /** The engine is asked only if it runs, because its socket would start it. Without a proxy, a published port has no socket. */
    static final Command COMMAND = Command.readOnly("sh", "-c", """
            sockets=$(ss -Hlntup 2> /dev/null || netstat -lntup) || exit
            printf '%s\\n' "$sockets" | sed 's/^/socket /'
            [ -d "/proc/$(cat /var/run/docker.pid 2> /dev/null || echo none)" ] || exit 0
            DOCKER_HOST=unix:///var/run/docker.sock timeout 30 docker ps \\
                --format 'container {{.Names}} service={{.Label "com.docker.swarm.service.name"}} {{.Ports}}'
            """);

    private static final Pattern SOCKET = Pattern.compile("socket (tcp|udp)6? .*? (\\S+):(\\d+) .*");
    private static final Pattern PROGRAM = Pattern.compile("users:\\(\\(\"([^\"]+)\"| \\d+/([^ :]+)");
    private static final Pattern CONTAINER = Pattern.compile("container (\\S+) service=(\\S*) (.*)");
    private static final Pattern PUBLISHED = Pattern.compile("([^ ,]+):([\\d-]+)->[\\d-]+/(\\w+)");
    private static final Pattern LOOPBACK = Pattern.compile("\\[?(::ffff:)?127\\..*|\\[?::1]?|.*%lo");
    private static final Comparator<FirewallPort> BY_NUMBER =
            Comparator.comparingInt(FirewallPort::first).thenComparing(FirewallPort::protocol);

    private Listeners() {}

    /** Returns what uses each port, from the output of {@link #COMMAND}. A range is split, because a part of it may stay open. */
    static SortedMap<FirewallPort, String> parse(String output) {
        SortedMap<FirewallPort, String> users = new TreeMap<>(BY_NUMBER);
        // Containers come last, and take the place of the proxies that listen for them.
        for (String line : output.lines().toList()) {
            Matcher socket = SOCKET.matcher(line);
            Matcher container = CONTAINER.matcher(line);
            if (socket.matches()) {
                add(users, socket.group(2), socket.group(3) + "/" + socket.group(1), program(line));
            } else if (container.matches()) {
                String user = container.group(2).isEmpty()
                        ? "container " + container.group(1)
                        : "service " + container.group(2);
                PUBLISHED
                        .matcher(container.group(3))
                        .results()
                        .forEach(port -> add(users, port.group(1), port.group(2) + "/" + port.group(3), user));
            }
        }
        return users;
    }

    private static void add(SortedMap<FirewallPort, String> users, String address, String ports, String user) {
        if (LOOPBACK.matcher(address).matches()) {
            return;
        }
        FirewallPort.parse(ports).ifPresent(range -> {
            for (int number = range.first(); number <= range.last(); number++) {
                users.put(new FirewallPort(range.protocol(), number, number), user);
            }
        });
    }

    private static String program(String line) {
        Matcher program = PROGRAM.matcher(line);
        if (!program.find()) {
            return "the kernel";
        }
        String name = Objects.requireNonNullElse(program.group(1), program.group(2));
        return name.equals("dockerd") ? "Docker Engine or its routing mesh" : "program " + name;
    }
}
