package io.skep.provision.doctor;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is to be said of hosts before a plan is carried out on them. Grave is only what is certain for this very plan: more is said as a warning, and
 * what apply mends by itself is not said. Pure.
 */
record PreflightChecks(HostRequirements demands, AffectedHosts hosts, SortedMap<Address, CheckedHost> looked) {

    /** What is said of each host on which something is done. */
    List<Finding> ofEach() {
        List<Finding> found = new ArrayList<>();
        for (Address host : hosts.subjects()) {
            CheckedHost look = looked.get(host);
            if (look != null) {
                found.addAll(ofOne(host, look));
            }
        }
        return found;
    }

    private List<Finding> ofOne(Address host, CheckedHost look) {
        List<Finding> found = new ArrayList<>(look.unfit());
        demands.rules().of(look.name(), look.sight()).stream()
                .filter(each -> concerns(host, each))
                // This machine may be the one whose clock is wrong.
                .map(each -> each.check().equals("clock") ? each.lesser() : each)
                .forEach(found::add);
        return found;
    }

    private boolean concerns(Address host, Finding finding) {
        return switch (finding.check()) {
            // Apply unlocks it, or has it leave and join anew.
            case "swarm" -> false;
            case "pools", "kernel" -> hosts.joining().contains(host);
            case DiskChecks.STORAGE -> overlaid(host);
            default -> true;
        };
    }

    /** Whether its engine lays the files of images over each other, as it does where no other storage driver is written. */
    private boolean overlaid(Address host) {
        return demands.spec(host.as("engine"))
                .flatMap(spec -> Values.textOf(spec, "storage_driver"))
                .filter(driver -> !driver.startsWith("overlay"))
                .isEmpty();
    }

    /** What is said of hosts together that are to be one swarm. */
    List<Finding> ofAll() {
        if (hosts.joining().isEmpty()) {
            return List.of();
        }
        List<Finding> found = new ArrayList<>();
        reference().ifPresent(other -> found.addAll(ofClocks(other)));
        TreeMap<String, HostInspection> sights = new TreeMap<>();
        for (Map.Entry<Address, CheckedHost> each : looked.entrySet()) {
            sights.put(each.getValue().name(), each.getValue().sight());
        }
        demands.rules().ofAll(sights).stream()
                .filter(each -> each.check().equals("mtu"))
                .forEach(found::add);
        return found;
    }

    private List<Finding> ofClocks(Address reference) {
        List<Finding> found = new ArrayList<>();
        CheckedHost other = looked.get(reference);
        for (Address host : hosts.joining()) {
            CheckedHost look = looked.get(host);
            if (look != null && other != null && !host.equals(reference)) {
                HostChecks.apart(look.name(), look.sight(), other.name(), other.sight())
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    /** Whose clock counts: that of a manager, and of one that is in the swarm already before one that is to be. */
    private Optional<Address> reference() {
        return looked.entrySet().stream()
                .map(Map.Entry::getKey)
                .filter(host -> demands.manager(host)
                        && (hosts.members().contains(host) || hosts.joining().contains(host)))
                .min((one, other) -> Boolean.compare(
                        !hosts.members().contains(one), !hosts.members().contains(other)));
    }
}
