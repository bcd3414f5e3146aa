package io.skep.cli.adopt;

import io.skep.plans.files.GeneratedHcl;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.adopt.LiveSwarm;
import io.skep.swarm.document.AdoptedResource;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The file that asks for a live swarm: its settings, all that is in it, and the blocks that take it up. Pure.
 *
 * @param hosts ids of hosts and engines that no state has yet, by address; they are taken up too
 */
public record AdoptedTopology(LiveSwarm live, SortedMap<Address, String> hosts) {

    /** The whole file, laid out. */
    public String text() {
        HclBlockWriter blocks =
                new HclBlockWriter(live.objects().stream().map(AdoptedResource::address).collect(Collectors.toSet()));
        StringBuilder text = new StringBuilder(
                live.swarm().map(swarm -> blocks.block(swarm, false)).orElse(""));
        live.objects().forEach(each -> text.append('\n').append(blocks.block(each, true)));
        hosts.forEach((address, id) -> text.append(taken(address.toString(), id)));
        live.swarm().ifPresent(swarm -> text.append(taken(swarm.address().kind(), swarm.id())));
        live.blocks()
                .forEach((_, own) ->
                        own.forEach(each -> text.append(taken(each.address().toString(), each.id()))));
        live.objects().forEach(each -> text.append(taken(each.address().toString(), each.id())));
        return GeneratedHcl.format("adopted.hcl", text.toString());
    }

    private static String taken(String to, String id) {
        return "\nimport {\nto = " + to + "\nid = " + ValuePrinter.quoted(id) + "\n}\n";
    }
}
