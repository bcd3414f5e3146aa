package io.skep.cli.adopt;

import io.skep.cli.takeover.SwarmFiles;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.swarm.engineapi.document.AdoptedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Renders the summary that {@code skep adopt} prints: the number of resources of each kind, the attributes that were
 * written to the generated topology, and the parts of the swarm that were not adopted. Has no side effects.
 */
public record AdoptReport(SwarmFiles files) {

    /** Returns the summary as text. */
    public String text() {
        String variables = files.variables().isEmpty()
                ? ""
                : "  " + SwarmFiles.VARIABLES + " sets the variables, in clear. .gitignore lists it.\n";
        return "Attributes written:\n" + summarizeByKind()
                + section("Values that may be secrets, and what stands for them", files.secrets())
                + variables
                + section(
                        "Addresses of VMs, written as text. Put the reference in its place, or it goes stale when the VM is replaced",
                        files.literalAddresses())
                + section("Not added to the topology, and left unchanged", notAdopted());
    }

    /** Returns a blank line, the title and the indented lines, or nothing if there are no lines. */
    static String section(String title, List<String> lines) {
        return lines.isEmpty()
                ? ""
                : lines.stream()
                        .map(line -> "  " + line + "\n")
                        .collect(Collectors.joining("", "\n" + title + ":\n", ""));
    }

    /** Returns one line for each part of the live swarm that the generated topology does not describe. */
    public List<String> notAdopted() {
        List<String> notAdopted = new ArrayList<>(files.live().skipped());
        files.live().members().stream()
                .filter(member -> member.host().isEmpty())
                .map(member -> "node " + member.hostname() + " (" + member.address() + ") "
                        + (member.down()
                                ? "is down. If it is gone for good, run `docker node rm " + member.id() + "`"
                                : "is not a host in this topology"))
                .forEach(notAdopted::add);
        resources()
                .forEach(resource ->
                        resource.unsupported().forEach(detail -> notAdopted.add(resource.address() + ": " + detail)));
        return notAdopted;
    }

    /** Returns a line for each kind: how many resources were adopted, and the attributes that any of them sets. */
    private String summarizeByKind() {
        SortedMap<String, List<AdoptedResource>> byKind = resources().stream()
                .collect(Collectors.groupingBy(
                        resource -> resource.address().kind(), TreeMap::new, Collectors.toList()));
        StringBuilder text = new StringBuilder();
        byKind.forEach((kind, resources) -> {
            SortedSet<String> paths = new TreeSet<>();
            resources.forEach(resource -> collectPaths("", resource.body(), resource, paths));
            String attributes = paths.isEmpty() ? "defaults only" : String.join(", ", paths);
            text.append("  " + kind + " (" + resources.size() + "): " + attributes + "\n");
        });
        return text.toString();
    }

    private List<AdoptedResource> resources() {
        List<AdoptedResource> resources = new ArrayList<>(files.live().nodes().values());
        files.live().swarm().ifPresent(resources::addFirst);
        resources.addAll(files.live().legacy().values());
        resources.addAll(files.live().objects());
        return resources;
    }

    /**
     * Adds the dotted path of each attribute that a body sets to {@code paths}.
     *
     * @param path the prefix of the paths: empty for the resource's own body, and otherwise ending in a dot
     */
    private static void collectPaths(String path, Entries body, AdoptedResource resource, SortedSet<String> paths) {
        for (Map.Entry<String, Value> entry : body.entries().entrySet()) {
            String entryPath = path + entry.getKey();
            // At the top level, the schema tells a block from a map. Deeper down, every map counts as a block.
            boolean isBlock =
                    !path.isEmpty() || resource.schema().block(entry.getKey()).isPresent();
            if (isBlock && entry.getValue() instanceof Entries inner) {
                collectPaths(entryPath + ".", inner, resource, paths);
            } else if (isBlock
                    && entry.getValue() instanceof Items(List<Value> items)
                    && items.stream().allMatch(Entries.class::isInstance)) {
                items.forEach(item -> collectPaths(entryPath + ".", (Entries) item, resource, paths));
            } else {
                paths.add(entryPath);
            }
        }
    }
}
