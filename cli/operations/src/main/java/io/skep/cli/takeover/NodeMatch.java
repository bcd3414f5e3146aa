package io.skep.cli.takeover;

import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateAddresses;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.swarm.cluster.adopt.SwarmMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pairs a node of an existing swarm with the VM in the Terraform state that it runs on.
 *
 * @param addresses where the node answered, the preferred address first
 * @param resource the object of the state that is its machine, or empty for a {@code generic} host
 */
public record NodeMatch(SwarmMember node, List<String> addresses, Optional<Address> resource) {

    /** The choice for a node whose machine is not in the state. It gets a host with the {@code generic} driver. */
    public static final String GENERIC = "generic";

    /** The choice that leaves a node out. */
    public static final String SKIP = "skip";

    /** Asks the user which machine a node runs on, if skep cannot tell. Returns one of the choices. */
    @FunctionalInterface
    public interface Chooser {
        String choose(SwarmMember node, String reason, List<String> choices);
    }

    /**
     * Matches the nodes to the objects that have their addresses. A node that is down and does not answer is left out.
     *
     * @param given the user's choices, by a node's hostname or ID
     */
    public static List<NodeMatch> of(
            List<SwarmMember> nodes,
            SwarmSearch search,
            State state,
            HostLogin login,
            Map<String, String> given,
            Chooser chooser) {
        given.keySet().forEach(name -> requireNode(name, nodes));
        Function<SwarmMember, Optional<String>> chosen =
                node -> Optional.ofNullable(given.getOrDefault(node.id(), given.get(node.hostname())));
        List<SwarmMember> wanted = nodes.stream()
                .filter(node -> !chosen.apply(node).equals(Optional.of(SKIP))
                        && !(node.down() && node.host().isEmpty()))
                .toList();
        List<ObjectAddress> found = ObjectAddress.in(state);
        requireReached(wanted, search, found, login);
        List<NodeMatch> matches = new ArrayList<>();
        for (SwarmMember node : wanted) {
            List<String> addresses = search.addressesOf(node);
            String choice = chosen.apply(node).orElseGet(() -> choose(node, addresses, state, found, chooser));
            if (!choice.equals(SKIP)) {
                matches.add(new NodeMatch(node, addresses, resourceOf(choice, state, matches)));
            }
        }
        return matches;
    }

    private static void requireNode(String name, List<SwarmMember> nodes) {
        if (nodes.stream()
                .noneMatch(node -> node.hostname().equals(name) || node.id().equals(name))) {
            List<String> hostnames = nodes.stream().map(SwarmMember::hostname).toList();
            throw new UserError(
                    "-match names the node \"" + name + "\", but the swarm has " + Wording.list(hostnames, 20) + ".");
        }
    }

    /** Returns the addresses of the VMs that have the node's advertised address, and then that address itself. */
    private static List<String> likelyAddresses(SwarmMember node, List<ObjectAddress> found) {
        Set<Address> vms = found.stream()
                .filter(address -> address.isOfVm() && address.ip().equals(node.address()))
                .map(ObjectAddress::resource)
                .collect(Collectors.toSet());
        Stream<String> ofVms = found.stream()
                .filter(address -> vms.contains(address.resource()))
                .map(ObjectAddress::ip);
        return Stream.concat(ofVms, Stream.of(node.address())).toList();
    }

    private static void requireReached(
            List<SwarmMember> nodes, SwarmSearch search, List<ObjectAddress> found, HostLogin login) {
        Map<String, String> unknown = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        for (SwarmMember node :
                nodes.stream().filter(node -> node.host().isEmpty()).toList()) {
            List<String> addresses = likelyAddresses(node, found);
            Optional<String> failure = addresses.stream()
                    .flatMap(address -> search.failureAt(address).stream())
                    .findFirst();
            problems.add(node.hostname() + ": "
                    + failure.orElse("no known host key, or no engine, at " + addresses.getFirst()));
            if (failure.isEmpty()) {
                unknown.put(node.id(), addresses.getFirst());
            }
        }
        if (!problems.isEmpty()) {
            List<NextStep> steps = new ArrayList<>(List.of(NextStep.manual(
                    "For nodes behind a bastion, add -jump=ADDRESS. To leave a node out, add -match=NODE=" + SKIP
                            + ".")));
            if (!unknown.isEmpty()) {
                steps.addFirst(NextStep.manual(login.keyscanAdvice(unknown.values())));
            }
            throw new UserError("Cannot reach every node of the swarm.\n  " + String.join("\n  ", problems), steps);
        }
    }

    private static String choose(
            SwarmMember node, List<String> addresses, State state, List<ObjectAddress> found, Chooser chooser) {
        List<ObjectAddress> own = found.stream()
                .filter(address -> addresses.contains(address.ip()))
                .toList();
        List<String> vms = namesOf(own.stream().filter(ObjectAddress::isOfVm));
        if (vms.size() == 1) {
            return vms.getFirst();
        }
        // A node may answer at a floating address, and tell the swarm the one that its VM has.
        List<String> likely = namesOf(Stream.concat(
                found.stream()
                        .filter(address -> address.isOfVm() && address.ip().equals(node.address())),
                own.stream()));
        List<Address> allVms = ObjectAddress.vmsIn(state);
        Stream<String> withoutAddress = allVms.stream()
                .filter(vm ->
                        found.stream().noneMatch(address -> address.resource().equals(vm)))
                .map(Address::toString);
        if (likely.isEmpty() && allVms.isEmpty()) {
            return GENERIC;
        }
        String reason = vms.size() > 1
                ? "Several VMs of the state have its address " + addresses.getFirst() + "."
                : "No VM of the state has its address " + addresses.getFirst()
                        + ". If Terraform created it, the state may be stale.";
        return chooser.choose(
                node,
                reason,
                Stream.of(likely.stream(), withoutAddress, Stream.of(GENERIC, SKIP))
                        .flatMap(names -> names)
                        .toList());
    }

    private static List<String> namesOf(Stream<ObjectAddress> addresses) {
        return addresses
                .map(address -> address.resource().toString())
                .distinct()
                .toList();
    }

    private static Optional<Address> resourceOf(String choice, State state, List<NodeMatch> earlier) {
        if (choice.equals(GENERIC)) {
            return Optional.empty();
        }
        Address resource = StateAddresses.parse(choice);
        if (!Kinds.isProviderResource(resource.kind())
                || state.resource(resource).isEmpty()) {
            throw new UserError(choice + " is no instance of a provider's resource in the state.");
        }
        for (NodeMatch match : earlier) {
            if (match.resource.equals(Optional.of(resource))) {
                throw new UserError(
                        resource + " would be the machine of two nodes, one of them " + match.node.hostname() + ".",
                        NextStep.manual("Give each its own with -match=NODE=RESOURCE."));
            }
        }
        return Optional.of(resource);
    }
}
