package io.skep.provision.wireguard;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.net.PublicAddresses;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.HostAddresses;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.facts.TopologyFacts;
import java.util.List;
import java.util.Optional;

/**
 * The address from which a node sends its overlay traffic, or will once it has joined.
 *
 * @param chosen the node's {@code data_path_addr} or {@code advertise_addr}: an address, an interface or a subnet
 */
public record DataPathAddress(Address host, Optional<String> chosen) {

    /** The settings of a driver that tell the address of a machine before it exists, in the order of their precedence. */
    private static final List<String> DRIVER_SETTINGS = List.of("private_address", "address", "subnet");

    public static DataPathAddress of(Address node, Entries spec) {
        return new DataPathAddress(
                node.host(),
                Values.revealed(chosenIn(spec)) instanceof Value.Text(String text)
                        ? Optional.of(text)
                        : Optional.empty());
    }

    static Value chosenIn(Entries nodeSpec) {
        Value dataPath = nodeSpec.get("data_path_addr");
        return dataPath instanceof Value.Nothing ? nodeSpec.get("advertise_addr") : dataPath;
    }

    /** Returns the address, or empty if the host or the chosen interface does not exist yet. Reads the host only if it must. */
    Optional<String> resolve(ReadContext context) throws RemoteException, InterruptedException {
        if (chosen.filter(HostAddresses::isIpLiteral).isPresent()) {
            return chosen;
        }
        Optional<String> usual = HostOutputs.of(context.outputs(host)).internalAddress();
        if (usual.isEmpty()) {
            return usual;
        } else if (chosen.isPresent()) {
            HostAddresses addresses = addresses(context);
            return addresses.isDown(chosen.get())
                    ? Optional.empty()
                    : Optional.of(addresses.resolve("data_path_addr", chosen.get()));
        }
        // An adopted node may advertise any address of its host.
        Optional<String> advertised = advertised(context);
        if (advertised.isPresent()
                && (advertised.equals(usual) || addresses(context).contains(advertised.get()))) {
            return advertised;
        }
        return HostAddresses.isIpLiteral(usual.get()) ? usual : lookUp(context, usual.get());
    }

    /** Like {@link #resolve}, but makes do with what the state says of a host that does not answer. */
    public Optional<String> find(ReadContext context) throws InterruptedException {
        Optional<String> recorded = chosen.or(() -> advertised(context));
        if (recorded.filter(HostAddresses::isIpLiteral).isPresent()) {
            return recorded;
        }
        try {
            return context.reachability(host).isSilent() ? Optional.empty() : resolve(context);
        } catch (RemoteException | UserError reportedByEngine) {
            // Every node has an engine, whose refresh reports the host. UnencryptedJoinCheck asks again before the node
            // joins.
            return Optional.empty();
        }
    }

    /** Returns whether the address is known to be public. */
    boolean isPublic(ReadContext context, Entries hostSpec) throws InterruptedException {
        return find(context).map(PublicAddresses::isPublic).orElseGet(() -> isDeclaredPublic(hostSpec));
    }

    /** Judges by the topology alone. */
    boolean isDeclaredPublic(Entries hostSpec) {
        return chosen.or(() -> declared(hostSpec))
                .filter(PublicAddresses::isPublic)
                .isPresent();
    }

    private static Optional<String> declared(Entries hostSpec) {
        Entries settings = Values.entriesOf(hostSpec, "settings");
        return DRIVER_SETTINGS.stream()
                .filter(name -> !(settings.get(name) instanceof Value.Nothing))
                .findFirst()
                .flatMap(name -> Values.textOf(settings, name));
    }

    /** A refresh reads a tunnel before its node, and so has only the node's outputs in the state. */
    private Optional<String> advertised(ReadContext context) {
        Entries outputs = context.outputs(host.node());
        if (outputs.equals(Entries.NONE)) {
            outputs = context.cache()
                    .get(RefreshTarget.Lookup.class)
                    .filter(refresh -> refresh.dependencies().containsKey(host.node()))
                    .map(refresh -> refresh.targets().apply(host.node()).outputs())
                    .orElse(outputs);
        }
        return TopologyFacts.SwarmNode.of(outputs).address().filter(address -> !address.isEmpty());
    }

    private HostAddresses addresses(ReadContext context) throws RemoteException, InterruptedException {
        return HostAddresses.read(context.connectReadOnly(host), host.label());
    }

    private Optional<String> lookUp(ReadContext context, String name) throws RemoteException, InterruptedException {
        String answer = context.connectReadOnly(host)
                .query(Command.readOnly("getent", "ahostsv4", name))
                .stdout();
        return Optional.of(answer.strip().split("\\s+", 2)[0]).filter(HostAddresses::isIpLiteral);
    }
}
