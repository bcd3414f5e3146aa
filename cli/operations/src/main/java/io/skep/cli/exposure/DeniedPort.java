package io.skep.cli.exposure;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.firewall.owner.OwnersFirewall;
import io.skep.provision.warning.SettingWarnings;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A service's published port that its owner's firewall denies on a host.
 *
 * @param firewall a name such as {@code ufw}
 */
record DeniedPort(Address service, ServiceSpec.Port port, Address host, String firewall) {

    /** The first of the ports from which the swarm and the kernel choose, if a service names none. */
    private static final int FIRST_OF_MESH = 30_000;

    private static final int FIRST_OF_HOST = 32_768;
    private static final int MAX_NAMES = 5;

    /** Returns the ports of a service's spec that are open while it runs. One in host mode needs a task. */
    static List<ServiceSpec.Port> publishedBy(Entries values) {
        ServiceSpec spec = ServiceSpec.of(values);
        return spec.ports().stream()
                .filter(port ->
                        !port.published().isUnknown() && port.protocol().known().isPresent())
                .filter(port -> !port.isHostMode()
                        || spec.hasLastingTasks()
                        || spec.mode().isJob())
                .toList();
    }

    static Optional<DeniedPort> of(Address service, ServiceSpec.Port port, Address host, OwnersFirewall firewall) {
        long number = numberOf(port).orElse(port.isHostMode() ? (long) FIRST_OF_HOST : FIRST_OF_MESH);
        return firewall.bypassedBy(port.protocol().get(), (int) number)
                .map(name -> new DeniedPort(service, port, host, name));
    }

    /** Returns whether two ports are the same to a client. */
    static boolean isSame(ServiceSpec.Port one, ServiceSpec.Port other) {
        return numberOf(one).equals(numberOf(other))
                && one.protocol().known().equals(other.protocol().known())
                && (numberOf(one).isPresent() || one.target().equals(other.target()));
    }

    private static Optional<Long> numberOf(ServiceSpec.Port port) {
        return port.published().known().filter(number -> number > 0);
    }

    /** Returns a warning for each port of each service, which names all of its hosts. */
    static List<Diagnostic> warnings(List<DeniedPort> denied) {
        return denied.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.service, one.port, one.firewall), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.getFirst()
                        .warning(same.stream().map(DeniedPort::host).toList()))
                .toList();
    }

    private Diagnostic warning(List<Address> hosts) {
        Optional<String> text =
                numberOf(port).map(number -> number + "/" + port.protocol().get());
        String names = Wording.list(hosts.stream().map(Address::label).toList(), MAX_NAMES);
        return SettingWarnings.PORT_BYPASSES_FIREWALL
                .about(
                        service,
                        service + " publishes " + text.orElse("a port that Docker chooses") + ", which " + firewall
                                + " denies on " + names
                                + ". Docker bypasses that firewall, and opens the port to everyone.")
                .withHint("To keep it closed, remove the port, or add a firewall block to " + names
                        + ". To open it, "
                        + text.map(known -> OwnersFirewall.howToAllow(firewall, known) + " there.")
                                .orElse("give it a number, and allow that in " + firewall + "."));
    }
}
