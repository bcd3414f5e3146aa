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
 * Evaluates the inspected hosts before a plan is applied. Only problems that are certain to break this plan are errors;
 * the rest are warnings. Problems that apply fixes by itself are not reported. Has no side effects.
 */
record PreflightChecks(HostRequirements demands, AffectedHosts hosts, SortedMap<Address, CheckedHost> looked) {

    /** Returns the findings for each host that gets an engine or joins the swarm. */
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
                // Only a warning: the local clock may be the wrong one.
                .map(each -> each.check().equals("clock") ? each.lesser() : each)
                .forEach(found::add);
        return found;
    }

    private boolean concerns(Address host, Finding finding) {
        return switch (finding.check()) {
            // Apply unlocks the node, or makes it leave and rejoin.
            case "swarm" -> false;
            case "pools", "kernel" -> hosts.joining().contains(host);
            case DiskChecks.STORAGE -> overlaid(host);
            default -> true;
        };
    }

    /** Returns whether the host's engine uses an overlay storage driver, which is the default. */
    private boolean overlaid(Address host) {
        return demands.spec(host.as("engine"))
                .flatMap(spec -> Values.textOf(spec, "storage_driver"))
                .filter(driver -> !driver.startsWith("overlay"))
                .isEmpty();
    }

    /** Returns the findings from comparing the hosts that will form one swarm. */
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

    /** Returns the manager whose clock is the reference, preferring an existing member to a joining host. */
    private Optional<Address> reference() {
        return looked.entrySet().stream()
                .map(Map.Entry::getKey)
                .filter(host -> demands.manager(host)
                        && (hosts.members().contains(host) || hosts.joining().contains(host)))
                .min((one, other) -> Boolean.compare(
                        !hosts.members().contains(one), !hosts.members().contains(other)));
    }
}
