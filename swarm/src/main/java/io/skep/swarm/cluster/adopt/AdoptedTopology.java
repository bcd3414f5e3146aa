package io.skep.swarm.cluster.adopt;

import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.HclLiterals;
import io.skep.swarm.engineapi.document.AdoptedResource;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Generates the topology file for an existing swarm: its settings, its objects, and the {@code import} blocks that
 * bring them under skep's management. Has no side effects.
 *
 * @param variables the names of the sensitive variables that the objects use
 * @param hostIds the import IDs, by address, of hosts and engines that are not in a state yet and are imported as well
 * @param names the expression for the name of each object that a provider's resource manages
 */
public record AdoptedTopology(
        LiveSwarm live, Set<String> variables, SortedMap<Address, String> hostIds, Map<Address, String> names) {

    /** Returns the formatted contents of the file. */
    public String render() {
        HclBlockWriter writer = new HclBlockWriter(
                live.objects().stream().map(AdoptedResource::address).collect(Collectors.toSet()), names);
        StringBuilder text = new StringBuilder(
                live.swarm().map(swarm -> writer.block(swarm, false)).orElse(""));
        variables.forEach(name -> text.append("\nvariable \"" + name + "\" {\ntype = string\nsensitive = true\n}\n"));
        live.objects().forEach(resource -> text.append('\n').append(writer.block(resource, true)));
        hostIds.forEach((address, id) -> text.append(importBlock(address.reference(), id)));
        live.swarm().ifPresent(swarm -> text.append(importBlock(swarm.address().kind(), swarm.id())));
        live.hostBlocks()
                .forEach((_, hostBlocks) -> hostBlocks.forEach(
                        resource -> text.append(importBlock(resource.address().reference(), resource.id()))));
        live.objects()
                .forEach(resource -> text.append(importBlock(resource.address().reference(), resource.id())));
        return GeneratedFiles.format("adopted.hcl", text.toString());
    }

    private static String importBlock(String to, String id) {
        return "\nimport {\nto = " + to + "\nid = " + HclLiterals.string(id) + "\n}\n";
    }
}
