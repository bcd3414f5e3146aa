package io.skep.swarm.service.spec;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectOutputs;
import io.skep.swarm.network.Networks;
import io.skep.swarm.secret.ContentKind;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The swarm objects that a service's references currently resolve to.
 *
 * @param networks the network IDs, by reference
 * @param deposedNetworks the IDs of deposed networks, which stay attached until all services have moved to their
 *     replacements
 * @param contents the ID and name of each secret and config, by kind and reference
 */
public record ServiceReferences(
        Map<String, String> networks, Set<String> deposedNetworks, Map<ContentKind, Map<String, Entries>> contents) {

    /** Creates references without deposed networks. */
    public ServiceReferences(Map<String, String> networks, Map<ContentKind, Map<String, Entries>> contents) {
        this(networks, Set.of(), contents);
    }

    public static ServiceReferences resolve(EngineReader manager, ReadContext context, ServiceSpec spec)
            throws RemoteException, InterruptedException {
        Map<ContentKind, Map<String, Entries>> contents = new EnumMap<>(ContentKind.class);
        for (ContentKind kind : ContentKind.values()) {
            Map<String, Entries> resolved = new TreeMap<>();
            for (String source : spec.contentReferences(kind)) {
                resolved.put(source, kind.resolve(manager, context, source));
            }
            contents.put(kind, resolved);
        }
        List<String> networks = spec.networkReferences();
        return new ServiceReferences(
                Networks.resolveIds(manager, context, networks), Networks.deposedIds(context, networks), contents);
    }

    /**
     * Returns a service's observed values as if it used the current version of each rotated secret and config.
     *
     * @param deposed the outputs of the old versions
     */
    public static Entries withOldContentsAsCurrent(Entries observed, ServiceSpec spec, Map<Address, Entries> deposed) {
        Entries values = observed;
        for (ContentKind kind : ContentKind.values()) {
            Map<String, String> references = referencesByOldName(kind, spec, deposed);
            if (!references.isEmpty()) {
                values = FileMapper.renameSources(values, kind, references);
            }
        }
        return values;
    }

    private static Map<String, String> referencesByOldName(
            ContentKind kind, ServiceSpec spec, Map<Address, Entries> deposed) {
        Map<String, String> references = new HashMap<>();
        for (String source : spec.contentReferences(kind)) {
            Address content = Address.parseReference(kind.keyword(), source);
            deposed.forEach((old, outputs) -> {
                if (old.withoutDeposedSuffix().equals(content)) {
                    ObjectOutputs.of(outputs).name().ifPresent(name -> references.put(name, source));
                }
            });
        }
        return references;
    }

    /** Returns a spec's references to secrets and configs, by object ID. */
    public static Map<String, String> contentReferencesById(ReadContext context, ServiceSpec spec) {
        Map<String, String> references = new HashMap<>();
        for (ContentKind kind : ContentKind.values()) {
            for (String source : spec.contentReferences(kind)) {
                kind.acceptableIds(context, source).forEach(id -> references.put(id, source));
            }
        }
        return references;
    }
}
