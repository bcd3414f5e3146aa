package io.skep.drivers.rules;

import io.skep.drivers.host.HostSpec;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudPorts;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.SortedMap;
import java.util.function.Predicate;

/** Tells whether the firewall that a cloud driver creates for a host blocks a port. It reads only the topology. */
public final class CloudFirewall {
    private static final String OPEN_PORTS = CloudAccess.OPEN_PORTS.name();

    private CloudFirewall() {}

    /** Returns true only if it is certain that clients can reach no port of a range on the host. */
    public static boolean closes(
            SortedMap<Address, Resource> resources, Address host, String protocol, int first, int last) {
        Resource resource = resources.get(host);
        if (resource == null || !isOnlyBehindDriverFirewall(HostSpec.Stored.of(resource.spec()))) {
            return false;
        }
        Predicate<CloudPorts> overlaps =
                open -> open.protocol().equals(protocol) && open.first() <= last && first <= open.last();
        return !mayOpen(HostSpec.Stored.of(resource.spec()).merged(), overlaps);
    }

    /** Clients may reach a host in another way if it has the user's own security groups, or no public address. */
    private static boolean isOnlyBehindDriverFirewall(HostSpec.Stored host) {
        Entries settings = host.merged();
        boolean driverCreatesFirewall =
                Drivers.named(host.driver()).settings().attribute(OPEN_PORTS).isPresent();
        return driverCreatesFirewall
                && isKnownToBeEmpty(settings, "security_groups")
                && isKnownToBeEmpty(settings, "extra_security_groups")
                && isUnsetOrTrue(settings.get("firewall"))
                && isUnsetOrTrue(settings.get(CloudAccess.PUBLIC_ADDRESS.name()));
    }

    private static boolean isKnownToBeEmpty(Entries settings, String name) {
        return !OpaqueValues.containsUnknown(settings.get(name))
                && Values.itemsOf(settings, name).isEmpty();
    }

    private static boolean isUnsetOrTrue(Value value) {
        return value instanceof Value.Nothing || value.equals(Values.bool(true));
    }

    private static boolean mayOpen(Entries settings, Predicate<CloudPorts> wanted) {
        return OpaqueValues.containsUnknown(settings.get(OPEN_PORTS))
                || Values.itemsOf(settings, OPEN_PORTS).stream().anyMatch(entry -> opens(entry, wanted));
    }

    private static boolean opens(Value entry, Predicate<CloudPorts> wanted) {
        if (!(Values.revealed(entry) instanceof Value.Text(String text))) {
            return false;
        }
        return CloudPorts.parse(text).filter(wanted).isPresent();
    }
}
