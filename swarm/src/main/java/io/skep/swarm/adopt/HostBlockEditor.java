package io.skep.swarm.adopt;

import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.AdoptedResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds {@code engine} and swarm membership blocks to the {@code host} blocks of a topology. Existing nested blocks are
 * kept. Has no side effects.
 *
 * @param blocks the blocks to add, by host address
 */
public record HostBlockEditor(SortedMap<Address, List<AdoptedResource>> blocks) {

    private static final HclBlockWriter WRITER = new HclBlockWriter(Set.of());

    /**
     * Returns the new content of each file that changes, by file name.
     *
     * @throws UserError if the instances of one host block have different node settings, or if the block is not in an
     *     HCL file
     */
    public SortedMap<String, String> edit(List<SourceFile> files) {
        SortedMap<String, List<AdoptedResource>> byName = groupByHostName();
        TreeMap<String, String> changed = new TreeMap<>();
        for (SourceFile file : files) {
            if (file.name().endsWith(".hcl")) {
                String text = editFile(file, byName);
                if (!text.equals(file.text())) {
                    changed.put(file.name(), GeneratedFiles.format(file.name(), text));
                }
            }
        }
        if (!byName.isEmpty()) {
            throw new UserError(
                    "host." + byName.firstKey() + " is not declared in a *.hcl file in the topology directory. "
                            + "`skep adopt` can only edit host blocks in those files.");
        }
        return changed;
    }

    /** Returns the blocks to add, by host block name. All instances of a host block must need the same blocks. */
    private SortedMap<String, List<AdoptedResource>> groupByHostName() {
        TreeMap<String, List<AdoptedResource>> byName = new TreeMap<>();
        for (Map.Entry<Address, List<AdoptedResource>> host : blocks.entrySet()) {
            List<AdoptedResource> previous = byName.putIfAbsent(host.getKey().name(), host.getValue());
            if (previous != null && !bodies(previous).equals(bodies(host.getValue()))) {
                throw new UserError("The instances of host." + host.getKey().name() + " have different node settings: "
                        + previous.getFirst().address() + " and "
                        + host.getValue().getFirst().address()
                        + " differ in role, labels, availability or legacy swarm. "
                        + "Declare a separate host block for each kind of node.");
            }
        }
        return byName;
    }

    private static List<Entries> bodies(List<AdoptedResource> blocks) {
        return blocks.stream().map(AdoptedResource::body).toList();
    }

    private static String blockType(AdoptedResource block) {
        return block.address().is(Kinds.NODE) ? "swarm" : block.address().kind();
    }

    private static String editFile(SourceFile file, SortedMap<String, List<AdoptedResource>> byName) {
        List<Block> hosts = new ArrayList<>(
                HclSyntax.parseHcl(file, new Diagnostics()).body().blocks("host"));
        hosts.sort(Comparator.comparingInt((Block block) -> block.range().end().offset())
                .reversed());
        StringBuilder text = new StringBuilder(file.text());
        for (Block host : hosts) {
            List<AdoptedResource> blocks = host.labels().isEmpty()
                    ? null
                    : byName.remove(host.labels().getFirst().text());
            if (blocks != null) {
                StringBuilder addition =
                        new StringBuilder(host.body().blocks("engine").isEmpty() ? "\nengine {}\n" : "");
                blocks.stream()
                        .filter(nestedBlock ->
                                host.body().blocks(blockType(nestedBlock)).isEmpty())
                        .forEach(nestedBlock -> addition.append('\n')
                                .append(blockType(nestedBlock))
                                .append(WRITER.bodyWithBraces(nestedBlock.schema(), nestedBlock.body())));
                int brace = host.range().end().offset() - 1;
                boolean braceOnOwnLine = text.charAt(brace - 1) == '\n';
                text.insert(brace, (braceOnOwnLine || addition.isEmpty() ? "" : "\n") + addition);
            }
        }
        return text.toString();
    }
}
