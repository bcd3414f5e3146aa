package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.HostAddresses;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.Optional;

/**
 * Determines the address that a node advertises to other nodes. The engine accepts IP addresses and interface names,
 * but not host names.
 *
 * <p>Also detects a member whose host no longer has its advertised address. That check relies on the host's own list of
 * addresses, and reports no change if the host cannot list them.
 */
public final class AdvertiseAddress {

    private static final Duration INTERFACE_TIMEOUT = Duration.ofMinutes(2);

    private AdvertiseAddress() {}

    /**
     * Returns the address to advertise. Uses {@code advertise_addr} from the node's spec (an address, an interface or a
     * subnet of the host) if it is set, then the host's private address, then the address that skep connects to. A host
     * name is resolved on the host itself.
     *
     * @param configured the value of {@code advertise_addr}
     */
    public static String resolve(ReadContext context, Address host, Optional<String> configured)
            throws RemoteException, InterruptedException {
        if (configured.isPresent()) {
            return HostAddresses.isIpLiteral(configured.get())
                    ? configured.get()
                    : HostAddresses.read(context.connectReadOnly(host), host.label())
                            .resolve(NodeAddresses.ADVERTISE, configured.get());
        }
        String address = defaultAddress(context, host)
                .orElseThrow(() -> new RemoteException(
                        host.label() + ": the host's address is unknown. Set advertise_addr", /* retryable= */ false));
        return isIpAddress(address) ? address : resolveOnHost(context, host, address);
    }

    /**
     * Waits until a host has the private address that its driver reports. A cloud may attach that interface after the
     * host has booted, and a node that advertises an address which it lacks is unreachable.
     */
    static void awaitPrivateAddress(ApplyContext context, Address host) throws RemoteException, InterruptedException {
        HostOutputs outputs = HostOutputs.of(context.outputs(host));
        // Do not wait for the address that skep connects to. It evidently works, even if NAT keeps
        // it off the host's interfaces.
        Optional<String> awaited = outputs.internalAddress()
                .filter(address -> isIpAddress(address) && !outputs.address().equals(Optional.of(address)));
        // Do not wait on a machine that skep did not create either. Its private address comes from
        // the topology, and may be a NAT address that no interface ever gets.
        if (awaited.isEmpty() || outputs.isMadeElsewhere()) {
            return;
        }
        Backoff backoff = context.backoff(INTERFACE_TIMEOUT, Duration.ofSeconds(2));
        while (HostAddresses.read(context.connectReadOnly(host), host.label()).lacks(awaited.get())) {
            if (backoff.attempt() == 1) {
                context.progress("Waiting for the private address " + awaited.get());
            }
            if (!backoff.awaitNext()) {
                throw new RemoteException(
                                host.label() + ": no interface has got the private address " + awaited.get() + " "
                                        + TimeLimits.within(INTERFACE_TIMEOUT) + ", so other nodes could not reach it",
                                /* retryable= */ false)
                        .advising(NextStep.manual("Reboot the host, or configure its private interface, and apply"
                                + " again. To use another address, or a translated one, set advertise_addr in its"
                                + " swarm block."));
            }
        }
    }

    /** Returns the host's private address if it has one, otherwise the address that skep connects to. */
    private static Optional<String> defaultAddress(ReadContext context, Address host) {
        return HostOutputs.of(context.outputs(host)).internalAddress();
    }

    private static boolean isIpAddress(String address) {
        return address.matches("[0-9.]+") || address.contains(":");
    }

    private static String resolveOnHost(ReadContext context, Address host, String name)
            throws RemoteException, InterruptedException {
        CommandResult result = context.connectReadOnly(host).query(Command.readOnly("getent", "ahostsv4", name));
        String[] fields = result.stdout().strip().split("\\s+", 2);
        if (!result.isSuccess() || !isIpAddress(fields[0]) || fields[0].isEmpty() || fields[0].startsWith("127.")) {
            throw new RemoteException(
                    host.label() + ": the host name " + name
                            + " does not resolve to an address that other nodes can reach. Set swarm { advertise_addr = \"...\" }",
                    /* retryable= */ false);
        }
        return fields[0];
    }

    /**
     * Returns whether the member's address has changed, so that the node must leave the swarm and
     * join it again.
     *
     * @param nodeSpec the spec with which the node joined
     */
    public static boolean hasMoved(ReadContext context, Address host, Membership membership, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        String advertised = membership.address();
        // A swarm's only manager cannot leave and rejoin. ForcedCluster.readvertise changes its
        // address instead.
        if (membership.isInactive() || advertised.isEmpty() || membership.isOnlyManager()) {
            return false;
        }
        Optional<String> configured = NodeSpec.of(nodeSpec).advertiseAddr().known();
        if (configured.isPresent() && HostAddresses.isIpLiteral(configured.get())) {
            return false;
        }
        if (configured.isEmpty()
                && defaultAddress(context, host).filter(advertised::equals).isPresent()) {
            return false;
        }
        // A configured interface or subnet must still resolve to the advertised address. Without
        // one, it is enough that the host still has that address.
        HostAddresses current = HostAddresses.read(context.connectReadOnly(host), host.label());
        if (configured.filter(current::isDown).isPresent()) {
            // There is no other address to join with, and the plan must be able to repair the interface.
            return false;
        }
        return !current.addresses().isEmpty()
                && (configured.isPresent()
                        ? !current.resolve(NodeAddresses.ADVERTISE, configured.get())
                                .equals(advertised)
                        : !current.contains(advertised));
    }

    /**
     * Returns whether a member advertises an address that its host no longer has, and that its spec does not ask for.
     *
     * @param nodeSpec the desired spec, whose {@code advertise_addr} may be a public address that is not on the host
     */
    public static boolean hasLostAddress(ReadContext context, Address host, Membership membership, Entries nodeSpec)
            throws RemoteException, InterruptedException {
        String advertised = membership.address();
        Optional<String> expected =
                NodeSpec.of(nodeSpec).advertiseAddr().known().or(() -> defaultAddress(context, host));
        if (advertised.isEmpty() || expected.equals(Optional.of(advertised))) {
            return false;
        }
        HostAddresses current = HostAddresses.read(context.connectReadOnly(host), host.label());
        return current.lacks(advertised)
                && NodeSpec.of(nodeSpec)
                        .advertiseAddr()
                        .known()
                        .filter(current::isDown)
                        .isEmpty();
    }
}
