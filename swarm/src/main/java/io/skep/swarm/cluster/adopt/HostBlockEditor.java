package io.skep.swarm.cluster.adopt;

import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.AdoptedResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
     * @throws UserError if only some instances of a host block are in a legacy swarm, or if the block is not in an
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

    /** Returns the blocks to add, by host block name. */
    private SortedMap<String, List<AdoptedResource>> groupByHostName() {
        TreeMap<String, List<AdoptedResource>> byName = new TreeMap<>();
        blocks.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        block -> block.address().block(), LinkedHashMap::new, Collectors.toList()))
                .forEach((address, instances) -> {
                    if (instances.size()
                            < blocks.keySet().stream()
                                    .filter(host -> host.block().equals(address.host()))
                                    .count()) {
                        throw new UserError("Only some instances of " + address.host() + " are in the "
                                + blockType(instances.getFirst())
                                + ". Declare a separate host block for each kind of node.");
                    }
                    byName.computeIfAbsent(address.name(), _ -> new ArrayList<>())
                            .add(merge(instances));
                });
        return byName;
    }

    /**
     * Returns one block for all instances of a repeated host. An attribute that differs between
     * them becomes a lookup, such as {@code lookup({ a = "manager" }, each.key, "worker")}. An
     * instance that is added later gets the default: the role {@code worker}, and null for other
     * attributes.
     */
    private static AdoptedResource merge(List<AdoptedResource> instances) {
        AdoptedResource first = instances.getFirst();
        TreeMap<String, Value> body = new TreeMap<>();
        instances.forEach(instance -> body.putAll(instance.body().entries()));
        body.replaceAll((name, value) -> {
            if (instances.stream()
                    .allMatch(instance -> instance.body().get(name).equals(value))) {
                return value;
            }
            Value otherwise = name.equals("role") ? Values.text("worker") : Value.NOTHING;
            TreeMap<String, Value> byKey = new TreeMap<>();
            instances.forEach(instance -> byKey.put(
                    instance.address().unquotedKey().orElseThrow(),
                    instance.body().get(name)));
            byKey.values().removeIf(own -> own.equals(otherwise) || own instanceof Value.Nothing);
            String key = first.address().key().orElseThrow().startsWith("\"") ? "each.key" : "count.index";
            return HclBlockWriter.expression("lookup(" + HclLiterals.value(new Entries(byKey)) + ", " + key + ", "
                    + HclLiterals.value(otherwise) + ")");
        });
        return first.withBody(new Entries(body));
    }

    private static String blockType(AdoptedResource block) {
        return block.address().is(Kinds.NODE) ? "swarm" : block.address().kind();
    }

    /**
     * Returns the file's text with the blocks added, and removes each host block that it finds from
     * {@code byName}.
     */
    private static String editFile(SourceFile file, SortedMap<String, List<AdoptedResource>> byName) {
        List<Block> hosts = new ArrayList<>(
                HclSyntax.parseHcl(file, new Diagnostics()).body().blocks("host"));
        // Edit from the end of the file, so that an insertion does not shift the remaining offsets.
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
