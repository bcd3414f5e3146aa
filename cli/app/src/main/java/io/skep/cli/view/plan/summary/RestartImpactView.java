package io.skep.cli.view.plan.summary;

import io.skep.cli.impact.HostReboot;
import io.skep.cli.impact.InterruptedUnit;
import io.skep.cli.impact.PlanImpact;
import io.skep.cli.view.brief.AddressList;
import io.skep.cli.view.plan.summary.ImpactView.Item;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Lists the hosts that reboot, the engines that restart without a drain, and the other units that are interrupted. */
record RestartImpactView(PlanImpact impact) {

    /** What the hosts of one line have in common. A cause can quote an option from the topology, so it is no part of the note. */
    private record Group(String cause, String note) {}

    /** Says what a node is drained for, if it returns on the same machine. */
    static String restartOf(PlanImpact impact, Address node) {
        Optional<HostReboot> reboot = impact.rebootOf(node);
        if (reboot.isEmpty()) {
            return "engine restart";
        } else if (reboot.get().certain()) {
            return "reboot";
        }
        return reboot.get().restartsEngineAnyway() ? "engine restart or reboot" : "may reboot";
    }

    List<Item> reboots(boolean certain) {
        List<Address> hosts = impact.reboots().stream()
                .filter(reboot -> reboot.certain() == certain)
                .map(HostReboot::host)
                .toList();
        return items(
                hosts, host -> new Group(impact.rebootOf(host).orElseThrow().cause(), rebootNote(host)));
    }

    /** An engine that restarts only with its host is listed among the reboots instead. */
    List<Item> undrainedEngines(Predicate<Address> isListed) {
        List<Address> hosts = impact.undrainedRestarts().stream()
                .filter(host -> isListed.test(host)
                        && impact.rebootOf(host)
                                .map(HostReboot::restartsEngineAnyway)
                                .orElse(true))
                .toList();
        return items(
                hosts, host -> new Group(impact.restartCauses().getOrDefault(host.toString(), ""), /* note= */ ""));
    }

    List<Item> units() {
        Map<Group, List<Address>> groups = new LinkedHashMap<>();
        for (InterruptedUnit unit : impact.units()) {
            Group group = new Group(describe(unit), unit.stops() ? "stop" : "restart");
            groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(unit.host());
        }
        List<Item> items = new ArrayList<>();
        groups.forEach(
                (group, hosts) -> items.add(new Item(AddressList.text(hosts) + ": " + group.cause(), group.note())));
        return items;
    }

    private static String describe(InterruptedUnit unit) {
        if (unit.description().isEmpty()) {
            return unit.name();
        } else if (unit.newDescription().isEmpty()) {
            return "%s, \"%s\"".formatted(unit.name(), unit.description());
        }
        return "%s, no longer \"%s\" but \"%s\"".formatted(unit.name(), unit.description(), unit.newDescription());
    }

    private String rebootNote(Address host) {
        List<String> notes = new ArrayList<>();
        if (impact.undrainedRestarts().contains(host)) {
            notes.add("without a drain");
        }
        int restarts = impact.rebootOf(host).orElseThrow().restarts();
        if (restarts > 1) {
            notes.add("the engine restarts up to " + restarts + " times");
        }
        return String.join("; ", notes);
    }

    private static List<Item> items(List<Address> hosts, Function<Address, Group> groupOf) {
        Map<Group, List<Address>> groups = new LinkedHashMap<>();
        for (Address host : hosts) {
            groups.computeIfAbsent(groupOf.apply(host), _ -> new ArrayList<>()).add(host);
        }
        List<Item> items = new ArrayList<>();
        groups.forEach((group, members) -> {
            String because = group.cause().isEmpty() ? "" : ": because of " + group.cause();
            items.add(new Item(AddressList.text(members) + because, group.note()));
        });
        return items;
    }
}
