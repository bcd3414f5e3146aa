package io.skep.provision.firewall;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The ports in use on a host that a plan's firewall change closes to other machines. A plan stores them among its
 * forecasts, and shows each with the program or container that listens on it.
 *
 * @param read false if the host was not read, so that any port which its firewall does not open may be affected
 */
public record ClosedPorts(Address host, boolean read, List<Use> uses) {

    private static final String KEY = "closed_ports";
    private static final SpecReader<Forecasts> READER = SpecReader.of(Forecasts.class);

    /**
     * What listens on some ports.
     *
     * @param user a phrase such as {@code container db}
     * @param ports as an {@code allow} block takes them
     */
    public record Use(String user, List<String> ports) {}

    private record Forecasts(List<Stored> closedPorts) {}

    private record Stored(String address, List<Use> uses) {}

    /**
     * Returns the hosts on which a plan closes ports in use. An affected host that has no forecast counts as unread.
     */
    public static List<ClosedPorts> fromStored(Entries forecasts, PlanEffects effects) {
        Map<Address, ClosedPorts> stored = new HashMap<>();
        for (Stored entry : READER.read(forecasts).closedPorts()) {
            Address host = Address.parse(entry.address());
            stored.put(host, new ClosedPorts(host, true, entry.uses()));
        }
        return effects.subjects(Effect.ClosesPorts.class).stream()
                .map(host -> stored.getOrDefault(host, new ClosedPorts(host, false, List.of())))
                .filter(closed -> !closed.read() || !closed.uses().isEmpty())
                .toList();
    }

    /** Groups single ports by what uses them. Consecutive ports, such as 8000 and 8001, become a range. */
    static ClosedPorts of(Address host, SortedMap<FirewallPort, String> users) {
        Map<String, List<FirewallPort>> byUser = new LinkedHashMap<>();
        users.forEach((port, user) -> append(byUser.computeIfAbsent(user, _ -> new ArrayList<>()), port));
        List<Use> uses = new ArrayList<>();
        byUser.forEach((user, ranges) ->
                uses.add(new Use(user, ranges.stream().map(FirewallPort::text).toList())));
        return new ClosedPorts(host, true, uses);
    }

    private static void append(List<FirewallPort> ranges, FirewallPort port) {
        for (int index = 0; index < ranges.size(); index++) {
            FirewallPort range = ranges.get(index);
            if (range.protocol().equals(port.protocol()) && range.last() + 1 == port.first()) {
                ranges.set(index, new FirewallPort(range.protocol(), range.first(), port.last()));
                return;
            }
        }
        ranges.add(port);
    }

    /** Returns the entries that a plan stores among its forecasts. The keys belong to the format of saved plans. */
    static Entries toStored(List<ClosedPorts> hosts) {
        return hosts.isEmpty()
                ? Entries.NONE
                : Entries.NONE.with(
                        KEY,
                        new Value.Items(
                                hosts.stream().<Value>map(ClosedPorts::toStored).toList()));
    }

    private Entries toStored() {
        List<Value> stored = uses.stream()
                .<Value>map(use ->
                        Entries.NONE.with("user", Values.text(use.user())).with("ports", Values.texts(use.ports())))
                .toList();
        return Entries.NONE.with("address", Values.text(host.toString())).with("uses", new Value.Items(stored));
    }
}
