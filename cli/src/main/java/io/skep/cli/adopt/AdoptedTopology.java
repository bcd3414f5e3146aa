package io.skep.cli.adopt;

import io.skep.plans.files.GeneratedHcl;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.adopt.LiveSwarm;
import io.skep.swarm.document.AdoptedResource;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Generates the topology file for an existing swarm: its settings, its objects, and the {@code import} blocks that
 * bring them under skep's management. Has no side effects.
 *
 * @param hosts the import IDs, by address, of hosts and engines that are not in a state yet and are imported as well
 */
public record AdoptedTopology(LiveSwarm live, SortedMap<Address, String> hosts) {

    /** Returns the formatted contents of the file. */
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
