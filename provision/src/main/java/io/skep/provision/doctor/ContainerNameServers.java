package io.skep.provision.doctor;

import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Wording;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the name servers of a host's containers with the host's own. An engine copies them when a container starts,
 * and never again. Only IPv4 addresses are compared, because the engine drops the others on most networks.
 *
 * @param configured those in {@code /etc/resolv.conf}
 * @param inherited those that the engine gives to a new container
 * @param containers those of each running container that has chosen none itself, by its name
 */
public record ContainerNameServers(
        Set<String> configured, Set<String> inherited, SortedMap<String, Set<String>> containers) {

    /** Prints nothing if the engine does not run, or does not use the host's name servers. */
    public static final Command COMMAND = Command.readOnly(
            "sh", "-c", TimeLimits.scaleScript(Scripts.load(ContainerNameServers.class, "name-servers.sh")));

    /** The engine looks behind this stub of systemd-resolved, and behind no other. */
    private static final Set<String> RESOLVED_STUB = Set.of("127.0.0.53");

    private static final Set<String> DOCKER_FALLBACK = Set.of("8.8.8.8", "8.8.4.4");
    private static final int MAX_LISTED = 5;

    /** Returns the warnings about a host. */
    public static List<Problem> check(String name, ReadOnlyConnection host)
            throws RemoteException, InterruptedException {
        String output = host.query(COMMAND).stdout();
        return output.isBlank() ? List.of() : parse(output).findings(name);
    }

    private static ContainerNameServers parse(String output) {
        Set<String> configured = Set.of();
        Set<String> resolved = Set.of();
        SortedMap<String, Set<String>> containers = new TreeMap<>();
        for (String line : output.lines().toList()) {
            String[] words = line.strip().split("\\s+", -1);
            switch (words[0]) {
                case "host" -> configured = addresses(words, 1);
                case "resolved" -> resolved = addresses(words, 1);
                case "container" -> containers.put(words[1], addresses(words, 2));
                default -> {}
            }
        }
        return new ContainerNameServers(
                configured, configured.equals(RESOLVED_STUB) ? resolved : configured, containers);
    }

    private static Set<String> addresses(String[] words, int first) {
        return Arrays.stream(words, first, words.length)
                .filter(word -> Cidr.parseIpv4(word).isPresent())
                .collect(Collectors.toSet());
    }

    private List<Problem> findings(String host) {
        List<Problem> findings = new ArrayList<>();
        List<String> outdated = containers.keySet().stream()
                .filter(container -> isOutdated(containers.getOrDefault(container, Set.of())))
                .toList();
        if (!outdated.isEmpty()) {
            Set<String> old = outdated.stream()
                    .flatMap(container -> containers.getOrDefault(container, Set.of()).stream())
                    .collect(Collectors.toSet());
            findings.add(Problem.warning(
                    "dns",
                    host,
                    "the host's name servers are " + list(inherited) + ", but these containers still ask " + list(old)
                            + ": " + Wording.list(outdated, MAX_LISTED),
                    "Restart them: a task with `docker service update --force SERVICE` on a manager, and another"
                            + " container with `docker restart`"));
        }
        if (reachableFromDefaultBridge().isEmpty()) {
            findings.add(Problem.warning(
                    "dns",
                    host,
                    "the host has no IPv4 name server that the default bridge can reach, so Docker sends the queries of"
                            + " builds, and of tasks and containers without a network, to Google's 8.8.8.8 and 8.8.4.4",
                    "Set options = { dns = [\"ADDRESS\"] } in the engine block, with a name server that is not on the"
                            + " loopback interface. That restarts the engine"));
        }
        return findings;
    }

    /** No servers at all means that they could not be read. */
    private boolean isOutdated(Set<String> servers) {
        Set<String> reachable = reachableFromDefaultBridge();
        return !servers.isEmpty()
                && !List.of(configured, inherited, reachable.isEmpty() ? DOCKER_FALLBACK : reachable)
                        .contains(servers);
    }

    /** On other networks, the engine's own resolver forwards to a stub on the host's loopback interface. */
    private Set<String> reachableFromDefaultBridge() {
        return inherited.stream().filter(server -> !server.startsWith("127.")).collect(Collectors.toSet());
    }

    private static String list(Set<String> servers) {
        return servers.isEmpty() ? "none" : servers.stream().sorted().collect(Collectors.joining(", "));
    }
}
