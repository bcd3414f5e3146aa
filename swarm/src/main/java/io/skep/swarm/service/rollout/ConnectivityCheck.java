package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.spec.EndpointMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks that a converged service is reachable over the network. If the kernel has no ip_vs module, the engine reports
 * tasks as running even though neither virtual IPs nor the routing mesh work.
 */
final class ConnectivityCheck {

    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private ConnectivityCheck() {}

    /**
     * Fails if the routing mesh cannot serve a published port, and warns if a port, name or virtual IP does not
     * respond.
     */
    static void check(ApplyContext world, Address service, Entries spec, RolloutSnapshot reading)
            throws RemoteException, InterruptedException {
        if (reading.running().isEmpty()) {
            return;
        }
        String name = ObjectNames.docker(service);
        List<Entries> ports = EndpointMapper.sorted(Values.itemsOf(spec, "port"));
        List<Entries> ingress =
                ports.stream().filter(port -> mode(port).equals("ingress")).toList();
        boolean vip = Values.textOf(spec, "endpoint_mode").orElse("vip").equals("vip")
                && !Values.textsOf(spec, "networks").isEmpty();
        if (!ingress.isEmpty()) {
            mesh(world, name, ingress);
        }
        SortedSet<Address> hosts = hostsOf(world, reading);
        if (vip) {
            warnOfVirtualAddress(world, name, hosts);
        }
        if (!Values.textsOf(spec, "networks").isEmpty()) {
            DnsProbe.check(world, name, reading);
        }
        for (Entries port : ports) {
            if (mode(port).equals("host")) {
                for (Address host : hosts) {
                    warnOfSilence(world, name, host, port);
                }
            }
        }
    }

    private static void mesh(ApplyContext world, String name, List<Entries> ports)
            throws RemoteException, InterruptedException {
        if (!(Managers.find(world) instanceof Managers.Found.Reached reached)) {
            return;
        }
        Address host = reached.host();
        if (!balances(world, host)) {
            throw new RemoteException(
                    "Service " + name + " publishes port " + published(ports.getFirst()) + " through the routing mesh, but the kernel of " + ObjectNames.shown(host) + " has no ip_vs. The tasks are running but unreachable." + " Set mode = \"host\" in the port block, or load the ip_vs module",
                    false);
        }
        for (Entries port : ports) {
            warnOfSilence(world, name, host, port);
        }
    }

    private static void warnOfVirtualAddress(ApplyContext world, String name, SortedSet<Address> hosts)
            throws InterruptedException {
        for (Address host : hosts) {
            try {
                if (!balances(world, host)) {
                    world.say(
                            "warning: service " + name + " has a virtual IP on its network, but the kernel of " + ObjectNames.shown(host) + " has no ip_vs. The service name resolves, but connections fail." + " Set endpoint_mode = \"dnsrr\", or load the ip_vs module");
                    return;
                }
            } catch (RemoteException silent) {
                world.say("warning: could not check whether " + ObjectNames.shown(host) + " has ip_vs: " + ErrorText.of(silent));
            }
        }
    }

    private static void warnOfSilence(ApplyContext world, String name, Address host, Entries port)
            throws InterruptedException {
        Optional<String> address = Values.textOf(world.outputs(host.as("node")), "address");
        Optional<Long> published = Values.longOf(port, "published");
        if (address.isEmpty()
                || published.isEmpty()
                || !Values.textOf(port, "protocol").orElse("tcp").equals("tcp")) {
            return;
        }
        Command knock = knock(address.get(), published.get());
        Backoff backoff = world.backoff(LIMIT, PAUSE);
        try {
            while (!world.look(host).look(knock).ok()) {
                if (!backoff.awaitNext()) {
                    world.say("warning: service " + name + " converged, but port " + published(port) + " does not respond on " + ObjectNames.shown(host) + ". Check that the application listens on port " + Values.longOf(port, "target").orElse(0L));
                    return;
                }
            }
        } catch (RemoteException silent) {
            world.say("warning: could not check port " + published(port) + " on " + ObjectNames.shown(host) + ": " + ErrorText.of(silent));
        }
    }

    /** Returns a command that opens a TCP connection and closes it. */
    static Command knock(String address, long port) {
        return Command.reading("timeout", "3", "bash", "-c", "exec 3<>/dev/tcp/" + address + "/" + port);
    }

    /**
     * Returns a command that succeeds if the kernel has ip_vs. The result is meaningful only after the engine has had a
     * reason to load the module.
     */
    static Command balancing() {
        return Command.reading("test", "-e", "/proc/net/ip_vs").or(Command.reading("test", "-d", "/sys/module/ip_vs"));
    }

    private static boolean balances(ApplyContext world, Address host) throws RemoteException, InterruptedException {
        return world.look(host).look(balancing()).ok();
    }

    private static SortedSet<Address> hostsOf(ApplyContext world, RolloutSnapshot reading) {
        TreeSet<Address> hosts = new TreeSet<>();
        reading.running().forEach(task -> hostOf(world, task.nodeId()).ifPresent(hosts::add));
        return hosts;
    }

    /** Returns the host of the node with the given ID, or empty if the node is not in the state. */
    static Optional<Address> hostOf(ApplyContext world, String nodeId) {
        return world.outputs("node").entrySet().stream()
                .filter(node -> Values.textOf(node.getValue(), "node_id")
                        .filter(nodeId::equals)
                        .isPresent())
                .map(node -> node.getKey().as("host"))
                .findFirst();
    }

    private static String mode(Entries port) {
        return Values.textOf(port, "mode").orElse("ingress");
    }

    private static String published(Entries port) {
        return Values.longOf(port, "published").map(String::valueOf).orElse("(any)");
    }
}
