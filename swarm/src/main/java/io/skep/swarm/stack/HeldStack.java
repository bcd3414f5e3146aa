package io.skep.swarm.stack;

import io.skep.plans.core.config.BlockType.Composite.Part;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.stack.compose.ComposeFiles;
import io.skep.swarm.stack.compose.ComposeReader;
import io.skep.swarm.stack.compose.ComposeVariables;
import io.skep.swarm.stack.compose.DeployDifferences;
import io.skep.swarm.stack.compose.StackNames;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * Gives the parts of a stack that the state stands in for. Their values are those of the stored resources. The Compose files
 * only add the keys that no name shows, as of a volume with a {@code name}, and may be missing or invalid.
 */
record HeldStack(EvaluatedBlock block, List<Resource> stored) {
    Map<String, Map<String, Part>> parts() {
        StackNames names = StackReader.quiet(block).names();
        Mapping model = writtenModel(names);
        for (Resource resource : stored) {
            Address address = resource.address();
            if (address.is(Kinds.SERVICE) || address.is(Kinds.NETWORK)) {
                model = withKey(model, address.kind(), ObjectNames.dockerName(address), names);
            }
            for (Value mount : Values.itemsOf(resource.spec(), "mount")) {
                if (mount instanceof Entries fields && fields.get("source") instanceof Value.Text(String source)) {
                    model = withKey(model, Kinds.VOLUME, source, names);
                }
            }
        }
        return new StackParts(
                        model,
                        names,
                        stored.stream().map(HeldStack::withoutSecrets).toList())
                .bySection();
    }

    private Mapping writtenModel(StackNames names) {
        List<String> paths = StackReader.composePaths(block.body().get("compose"));
        if (paths.isEmpty()) {
            return new Mapping(Map.of(), block.range());
        }
        Diagnostics ignored = new Diagnostics();
        ComposeReader reader = new ComposeReader(block.files(), ignored, new DeployDifferences(paths, ignored));
        Mapping model = new ComposeFiles(reader)
                .load(paths, ComposeVariables.ofShell(Map.of()).withProjectName(names.namespace()), block.range());
        return model.with("volumes", withoutGuessedNames(model.mapping("volumes")));
    }

    /** A volume's name may have a variable that is not at hand. So it counts only if a stored service mounts it. */
    private Mapping withoutGuessedNames(Mapping volumes) {
        List<String> mounted = stored.stream()
                .flatMap(resource -> OpaqueValues.texts(resource.spec().get("mount")))
                .toList();
        SequencedMap<String, YamlNode.Entry> certain = new LinkedHashMap<>(volumes.entries());
        certain.keySet()
                .removeIf(key -> !volumes.mapping(key)
                        .text("name")
                        .map(mounted::contains)
                        .orElse(true));
        return new Mapping(certain, volumes.range());
    }

    /** Adds the key of an object whose name in Docker starts with the stack's. */
    private Mapping withKey(Mapping model, String kind, String name, StackNames names) {
        if (!name.startsWith(names.name(""))) {
            return model;
        }
        String section = Objects.requireNonNull(StackParts.SECTIONS.get(kind));
        String key = name.substring(names.name("").length());
        return model.with(section, model.mapping(section).with(key, new Mapping(Map.of(), block.range())));
    }

    /** The state has only the digest of a secret, which no other block can use. */
    private static Resource withoutSecrets(Resource resource) {
        return resource.withSpec(Parts.withoutValues(resource.spec(), OpaqueValues::containsSecret));
    }
}
