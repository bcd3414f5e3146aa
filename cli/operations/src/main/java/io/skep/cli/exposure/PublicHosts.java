package io.skep.cli.exposure;

import io.skep.drivers.host.HostSpec;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.hcl.net.PublicAddresses;
import io.skep.plans.remote.HostAddresses;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.facts.TopologyFacts;
import io.skep.provision.firewall.Members;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether strangers may reach a node's host. If that cannot be known yet, they may. */
final class PublicHosts {

    /** The drivers whose machines are on a network of this computer, and have only the address that skep knows. */
    private static final Set<String> LOCAL_DRIVERS = Set.of("simulated", "lab", "qemu", "virtualbox");

    private PublicHosts() {}

    /** Judges a host by the topology alone, as is necessary before its machine exists. */
    static boolean isPublicWhenNew(Resource host, Entries node) {
        HostSpec.Stored spec = HostSpec.Stored.of(host.spec());
        Optional<String> address = Values.textOf(spec.merged(), "address");
        if (advertisesPublicAddress(node)) {
            return true;
        } else if (LOCAL_DRIVERS.contains(spec.driver())) {
            return address.or(() -> Values.textOf(spec.merged(), "subnet"))
                    .filter(PublicAddresses::isPublic)
                    .isPresent();
        }
        return !spec.driver().equals("generic")
                || address.map(PublicHosts::mayBePublic).orElse(true);
    }

    /** Judges a host that answers. One that skep reaches through a VPN may have a public interface too. */
    static boolean isPublic(ReadContext context, Resource declared, Entries node)
            throws RemoteException, InterruptedException {
        Address host = declared.address();
        String driver = HostSpec.Stored.of(declared.spec()).driver();
        HostOutputs outputs = HostOutputs.of(context.outputs(host));
        if (advertisesPublicAddress(node)
                || outputs.address().filter(PublicHosts::mayBePublic).isPresent()
                // A server that exists may be about to give way to another.
                || (driver.equals("generic") && isPublicWhenNew(declared, node))) {
            return true;
        }
        return !LOCAL_DRIVERS.contains(driver)
                && HostAddresses.read(context.connectReadOnly(host), host.label()).addresses().stream()
                        .anyMatch(own -> !own.isDockerBridge() && PublicAddresses.isPublic(own.address()));
    }

    private static boolean advertisesPublicAddress(Entries node) {
        TopologyFacts.SwarmNode spec = TopologyFacts.SwarmNode.of(node);
        return Stream.of(spec.advertiseAddr(), spec.dataPathAddr())
                .flatMap(address -> address.known().stream())
                .anyMatch(address -> PublicAddresses.isPublic(Members.withoutPort(address)));
    }

    /** A name may stand for a public address that is translated to a private one. */
    private static boolean mayBePublic(String address) {
        return Cidr.parseAddress(address).map(PublicAddresses::isPublic).orElse(!address.equals("localhost"));
    }
}
