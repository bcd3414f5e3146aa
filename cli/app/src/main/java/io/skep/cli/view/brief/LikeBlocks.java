package io.skep.cli.view.brief;

import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Merges similar new blocks into one entry of the short view. Three workers with the same driver become "3 hosts", and
 * so does a setting that one block puts on each of them. The common values are shown once, and a value that differs is
 * shown for each host.
 */
final class LikeBlocks {

    /**
     * The key by which blocks are grouped. The family is the block's address, or one common address for all hosts
     * without a key.
     */
    private record Likeness(Address family, List<String> notes, Value driver, Value role) {}

    private LikeBlocks() {}

    static List<Creation> merge(List<NewBlock> blocks, ResourceTypes types) {
        Map<Likeness, List<NewBlock>> groups = new LinkedHashMap<>();
        for (NewBlock block : blocks) {
            groups.computeIfAbsent(likeness(block, types), _ -> new ArrayList<>())
                    .add(block);
        }
        return groups.values().stream().map(group -> merged(group, types)).toList();
    }

    private static Likeness likeness(NewBlock block, ResourceTypes types) {
        Address address = block.address();
        Address family = address;
        if (address.is(Kinds.HOST) && address.key().isEmpty()) {
            family = Address.lowerBound(Kinds.HOST).withModule(address.module());
        } else if (!types.heading(address).plural().isEmpty()) {
            family = address.block();
        }
        Value role = Values.entriesOf(block.values(), "swarm").get("role");
        return new Likeness(family, block.notes(), block.values().get("driver"), role);
    }

    private static Creation merged(List<NewBlock> group, ResourceTypes types) {
        NewBlock first = group.getFirst();
        if (group.size() == 1) {
            return Creation.of(first.address(), first.notes(), first.values());
        }
        SortedMap<String, Entries> byHost = new TreeMap<>();
        group.forEach(block -> byHost.put(hostOf(block.address()), withoutOwnHost(block)));
        SequencedMap<String, Value> differing = new LinkedHashMap<>();
        Entries common = common(byHost, "", differing);
        return new Creation(
                group.stream().map(NewBlock::address).toList(),
                types.heading(first.address()).plural(),
                first.notes(),
                Creation.ordered(common),
                differing);
    }

    private static String hostOf(Address address) {
        return address.withModule("").label();
    }

    /** The key of a host setting names its host already. */
    private static Entries withoutOwnHost(NewBlock block) {
        return block.address().is(Kinds.HOST) ? block.values() : block.values().with(Kinds.HOST, Value.NOTHING);
    }

    /** Returns the values that look the same on all hosts, and adds the others to {@code differing} by their paths. */
    private static Entries common(SortedMap<String, Entries> byHost, String path, Map<String, Value> differing) {
        SortedSet<String> names = new TreeSet<>();
        byHost.values().forEach(values -> names.addAll(values.entries().keySet()));
        SortedMap<String, Value> common = new TreeMap<>();
        for (String name : names) {
            SortedMap<String, Value> values = new TreeMap<>();
            SortedMap<String, Entries> maps = new TreeMap<>();
            byHost.forEach((host, all) -> {
                values.put(host, all.get(name));
                if (all.get(name) instanceof Entries map) {
                    maps.put(host, map);
                }
            });
            String inner = path + ValuePrinter.printKey(name);
            if (values.values().stream().map(ValuePrinter::print).distinct().count() == 1) {
                common.put(name, values.firstEntry().getValue());
            } else if (maps.size() == values.size()) {
                Entries shared = common(maps, inner + ".", differing);
                if (!shared.entries().isEmpty()) {
                    common.put(name, shared);
                }
            } else {
                values.values().removeIf(Value.Nothing.class::isInstance);
                differing.put(inner + " by host", new Entries(values));
            }
        }
        return new Entries(common);
    }
}
