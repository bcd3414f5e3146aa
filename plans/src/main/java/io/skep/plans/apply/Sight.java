package io.skep.plans.apply;

import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Looking;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Route;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Seen;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Predicate;

/** The window of one run: what was seen so far, and what is known. Safe for any thread where its maps are. */
record Sight(
        Setting setting,
        Ownership ownership,
        Facts facts,
        Map<Address, Seen> found,
        Hints hints,
        Predicate<Address> absentFromTopology)
        implements Window {

    Sight(Setting setting, Ownership ownership, Facts facts, Map<Address, Seen> found) {
        this(setting, ownership, facts, found, new Hints(), _ -> false);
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
    public Seen seen(Address address) {
        return found.getOrDefault(address, new Seen.Absent());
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
    public Optional<Login> login(String server) throws RemoteException, InterruptedException {
        return setting.logins().login(server);
    }

    @Override
    public Looking look(Address host) throws RemoteException, InterruptedException {
        if (seen(host).stopped()) {
            throw new RemoteException(host.label() + " is stopped, or has lost its address", true);
        }
        return setting.hosts().look(host, route(host, resolution()));
    }

    /** Returns a host's outputs as a connection needs them: with its jump hosts, its secrets and absolute paths. */
    Entries route(Address host, Resolution resolution) throws RemoteException {
        LocalPaths paths = new LocalPaths(folder());
        Entries outputs = resolution.clear(new Route(facts::of).to(host));
        Optional<Path> missing = paths.missingGeneratedKey(outputs);
        if (missing.isPresent()) {
            throw new RemoteException(host.label() + ": " + GeneratedKeys.missing(missing.get()), false);
        }
        return paths.resolve(outputs);
    }

    Resolution resolution() {
        return new Resolution(setting.resolving(), facts::of);
    }
}
