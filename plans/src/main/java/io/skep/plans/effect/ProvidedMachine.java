package io.skep.plans.effect;

import io.skep.plans.resource.Address;
import java.util.List;

/**
 * A host's present machine, if it consists of a provider's resources. Their steps act on the host, although they have other addresses.
 *
 * @param resources the VM, and then its parts, such as its boot disk
 * @param restartedBy those resources whose planned change may reboot the machine
 * @param stillNamed whether the host's block, if it has one, names all of the resources
 */
public record ProvidedMachine(Address host, List<Address> resources, List<Address> restartedBy, boolean stillNamed) {

    public ProvidedMachine {
        resources = List.copyOf(resources);
        restartedBy = List.copyOf(restartedBy);
    }

    public Address vm() {
        return resources.getFirst();
    }
}
