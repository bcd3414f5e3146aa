package io.skep.cli.adopt;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.format.HclFormatter;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.adopt.LiveSwarm;
import io.skep.swarm.document.AdoptedResource;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Generates the HCL file that describes a live swarm: its settings, its objects, and the {@code import} blocks that
 * bring them under management. Has no side effects.
 *
 * @param hosts the IDs of hosts and engines that are not in the state yet, by address; they are imported too
 */
public record AdoptedTopology(LiveSwarm live, SortedMap<Address, String> hosts) {

    /** Returns the formatted content of the file. */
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
        return laidOut("adopted.hcl", text.toString());
    }

    /** Formats HCL that skep generated. */
    public static String laidOut(String name, String text) {
        Diagnostics problems = new Diagnostics();
        return HclFormatter.format(new SourceFile(name, text), problems)
                .orElseThrow(() -> new UserError("Cannot format the generated file " + name + ": " + problems.list()));
    }

    private static String taken(String to, String id) {
        return "\nimport {\nto = " + to + "\nid = " + ValuePrinter.quoted(id) + "\n}\n";
    }
}
