package io.skep.plans.core.refresh;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.apply.RefreshCache;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.JumpResolver;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Predicate;

/** The window of one run: what was seen so far, and what is known. Safe for any thread where its maps are. */
public record RefreshView(
        OperationContext setting,
        Ownership ownership,
        ResourceOutputs facts,
        Map<Address, Observed> found,
        RefreshCache hints,
        Predicate<Address> absentFromTopology)
        implements ReadContext {

    public RefreshView(OperationContext setting, Ownership ownership, ResourceOutputs facts, Map<Address, Observed> found) {
        this(setting, ownership, facts, found, new RefreshCache(), _ -> false);
    }

    @Override
    public Path folder() {
        return setting.folder();
    }

    @Override
    public Path ownFolder() {
        return setting.ownFolder();
    }

    @Override
    public Instant now() {
        return setting.pace().now();
    }

    @Override
    public Observed seen(Address address) {
        return found.getOrDefault(address, new Observed.Absent());
    }

    @Override
    public boolean unwanted(Address address) {
        return absentFromTopology.test(address);
    }

    @Override
    public SortedMap<Address, Entries> outputs(String kind) {
        return facts.ofKind(kind);
    }

    @Override
    public SortedSet<Address> having(String kind, String output, String text) {
        return facts.having(kind, output, text);
    }

    @Override
    public Entries outputs(Address address) {
        return facts.of(address);
    }

    @Override
    public Optional<RegistryCredentials> login(String server) throws RemoteException, InterruptedException {
        return setting.logins().login(server);
    }

    @Override
    public ReadOnlyConnection look(Address host) throws RemoteException, InterruptedException {
        if (seen(host).stopped()) {
            throw new RemoteException(host.label() + " is stopped, or has lost its address", true);
        }
        return setting.hosts().look(host, route(host, resolution()));
    }

    /** Returns a host's outputs as a connection needs them: with its jump hosts, its secrets and absolute paths. */
    public Entries route(Address host, DeferredValues resolution) throws RemoteException {
        LocalPaths paths = new LocalPaths(folder());
        Entries outputs = resolution.clear(new JumpResolver(facts::of).to(host));
        Optional<Path> missing = paths.missingGeneratedKey(outputs);
        if (missing.isPresent()) {
            throw new RemoteException(host.label() + ": " + GeneratedKeys.missing(missing.get()), false);
        }
        return paths.resolve(outputs);
    }

    public DeferredValues resolution() {
        return new DeferredValues(setting.resolving(), facts::of);
    }
}
