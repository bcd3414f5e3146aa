package io.skep.swarm.stack.convert;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeMerger;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.ContentType;
import io.skep.swarm.service.ServiceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/** From the model of a stack to the resources it asks for: networks its services join, secrets, configs and services. */
public final class StackConverter {

    private final StackModel stack;
    private final EvaluatedBlock item;

    public StackConverter(StackModel stack, EvaluatedBlock item) {
        this.stack = stack;
        this.item = item;
    }

    /**
     * The resources.
     *
     * @param wait how long a service may make no progress; empty for as long as any
     */
    public List<Resource> resources(Optional<String> wait) {
        List<Resource> resources = new ArrayList<>();
        usedNetworks().forEach((key, entry) -> network(key, entry).ifPresent(resources::add));
        contents("secrets", ContentKind.SECRET, resources);
        contents("configs", ContentKind.CONFIG, resources);
        stack.model().mapping("services").entries().forEach((name, entry) -> {
            if (entry.value() instanceof Mapping service) {
                resources.add(service(name, service, entry.place(), wait));
            }
        });
        return resources;
    }

    /** The networks that services join, with what the file says of them. */
    private SequencedMap<String, Entry> usedNetworks() {
        TreeMap<String, Entry> used = new TreeMap<>();
        stack.model().mapping("services").entries().forEach((_, entry) -> {
            if (entry.value() instanceof Mapping service) {
                used.putAll(ComposeMerger.networks(service));
            }
        });
        used.replaceAll((key, entry) -> stack.declared("networks", key)
                .map(declared -> new Entry(stack.model().mapping("networks").place(key), declared))
                .orElse(new Entry(entry.place(), new Mapping(Map.of(), entry.place()))));
        return used;
    }

    private Optional<Resource> network(String key, Entry entry) {
        boolean declared = stack.declared("networks", key).isPresent();
        if (!(entry.value() instanceof Mapping network)
                || StackNames.external(network)
                || !(declared || key.equals(ComposeMerger.DEFAULT_NETWORK))) {
            return Optional.empty();
        }
        BlockType block = NetworkType.block();
        BlockDraft draft = new BlockDraft(block.schema(), "networks." + key, entry.place(), stack.leftOut());
        NetworkDraft.fill(network, draft, stack);
        return Optional.of(resource(block, stack.address("network", key, network), draft.entries(), entry.place()));
    }

    private void contents(String section, ContentKind kind, List<Resource> resources) {
        stack.model().mapping(section).entries().forEach((key, entry) -> {
            if (entry.value() instanceof Mapping content && !StackNames.external(content)) {
                BlockType block = ContentType.block(kind);
                BlockDraft draft = new BlockDraft(block.schema(), section + "." + key, entry.place(), stack.leftOut());
                if (new ContentDraft(stack, kind, section + "." + key, entry.place()).fill(content, draft)) {
                    resources.add(
                            resource(block, stack.address(kind.word(), key, content), draft.entries(), entry.place()));
                }
            }
        });
    }

    private Resource service(String name, Mapping service, SourceRange place, Optional<String> wait) {
        BlockType block = ServiceType.block();
        BlockDraft draft = new BlockDraft(block.schema(), "services." + name, place, stack.leftOut());
        ComposeService written = new ComposeService(name, service, draft, stack);
        ServiceKeys.check(name, service, stack.leftOut());
        ContainerConverter.lower(written);
        EnvironmentConverter.lower(written);
        LabelsConverter.lower(written);
        DeployConverter.lower(written);
        ResourcesConverter.lower(written);
        SecurityConverter.lower(written);
        HealthcheckConverter.lower(written);
        LoggingConverter.lower(written);
        PortsConverter.lower(written);
        VolumesConverter.lower(written);
        TmpfsConverter.lower(written);
        FilesConverter.lower(written);
        NetworksConverter.lower(written);
        ServiceKeys.warnIfIgnoredByDocker(written);
        wait.ifPresent(text -> draft.put("wait", Values.text(text), "wait", item.place()));
        return resource(block, stack.names().address("service", name), draft.entries(), place);
    }

    /** A block of the topology's language, carried out as if it stood there. */
    private Resource resource(BlockType block, Address address, Entries body, SourceRange place) {
        EvaluatedBlock as = new EvaluatedBlock(address, body, new TreeMap<>(), item.needs(), place, item.problems(), item.beside());
        return block.resources(as).getFirst();
    }
}
