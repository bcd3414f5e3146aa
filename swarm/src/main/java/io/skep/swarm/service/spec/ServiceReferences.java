package io.skep.swarm.service.spec;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.network.Networks;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.secret.Contents;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the references of a service mean in the swarm at this moment.
 *
 * @param networks the ids of its networks, by what it calls them
 * @param formerNetworks the ids of what these were before, on which it stays until all services have moved
 * @param contents ids and names of its secrets and configs, by kind and reference
 */
public record ServiceReferences(
        Map<String, String> networks, Set<String> formerNetworks, Map<ContentKind, Map<String, Entries>> contents) {

    /** A service that refers to nothing. */
    static final ServiceReferences NONE = new ServiceReferences(Map.of(), Map.of());

    /** Where no network was replaced. */
    public ServiceReferences(Map<String, String> networks, Map<ContentKind, Map<String, Entries>> contents) {
        this(networks, Set.of(), contents);
    }

    public static ServiceReferences of(EngineReader manager, ReadContext window, Entries spec) throws RemoteException, InterruptedException {
        Map<ContentKind, Map<String, Entries>> contents = new EnumMap<>(ContentKind.class);
        for (ContentKind sort : ContentKind.values()) {
            Map<String, Entries> known = new TreeMap<>();
            for (String source : FileMapper.sources(spec, sort)) {
                known.put(source, Contents.referred(manager, window, sort, source));
            }
            contents.put(sort, known);
        }
        List<String> networks = NetworkMapper.references(spec);
        return new ServiceReferences(Networks.ids(manager, window, networks), Networks.formers(window, networks), contents);
    }

    /** What a spec calls the secrets and configs it refers to, by their ids. */
    public static Map<String, String> byId(ReadContext window, Entries spec) {
        Map<String, String> references = new HashMap<>();
        for (ContentKind sort : ContentKind.values()) {
            for (String source : FileMapper.sources(spec, sort)) {
                Contents.ids(window, sort, source).forEach(id -> references.put(id, source));
            }
        }
        return references;
    }
}
