package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.facts.HostFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One host as it was looked over for a plan.
 *
 * @param name as people call it
 * @param unfit why no engine can be fetched there; empty where one can, or where none is to be
 */
record CheckedHost(String name, ReadOnlyConnection looking, HostInspection sight, List<Finding> unfit) {

    private static final int SECONDS = 60;

    /**
     * Looks at several hosts at once. Those that do not answer, or not in time, are left out: the steps on them wait for them and say so.
     *
     * @param fresh those that get an engine for the first time
     */
    static SortedMap<Address, CheckedHost> all(
            ReadContext window, SortedSet<Address> hosts, SortedSet<Address> fresh, HostRequirements demands, Supplier<Instant> now)
            throws InterruptedException {
        List<Address> asked = List.copyOf(hosts);
        List<Callable<CheckedHost>> looks = new ArrayList<>();
        asked.forEach(host -> looks.add(() -> one(window, host, fresh.contains(host), demands, now)));
        TreeMap<Address, CheckedHost> all = new TreeMap<>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<CheckedHost>> answers = threads.invokeAll(looks, SECONDS, TimeUnit.SECONDS);
            for (int each = 0; each < asked.size(); each++) {
                note(all, asked.get(each), answers.get(each));
            }
        } finally {
            threads.shutdownNow();
        }
        return all;
    }

    private static void note(TreeMap<Address, CheckedHost> all, Address host, Future<CheckedHost> answer)
            throws InterruptedException {
        try {
            all.put(host, answer.get());
        } catch (CancellationException late) {
            return;
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof RemoteException)) {
                throw new IllegalStateException("the look over " + host + " failed", failed.getCause());
            }
        }
    }

    private static CheckedHost one(ReadContext window, Address host, boolean fresh, HostRequirements demands, Supplier<Instant> now)
            throws RemoteException, InterruptedException {
        String name = Values.textOf(window.outputs(host), "name").orElse(host.label());
        ReadOnlyConnection looking = window.look(host);
        HostInspection sight = HostInspector.at(looking, demands.dataRoot(host), now);
        Entries engine = demands.spec(host.as("engine")).orElse(Entries.NONE);
        return new CheckedHost(name, looking, sight, fresh ? unfit(name, looking, engine) : List.of());
    }

    private static List<Finding> unfit(String name, ReadOnlyConnection host, Entries engine)
            throws RemoteException, InterruptedException {
        HostFacts facts = HostFacts.of(host);
        Optional<EngineInstaller> installer = EngineSources.find(facts, engine);
        if (installer.isEmpty()) {
            return List.of(new Finding(
                    true,
                    "system",
                    name,
                    EngineSources.unfit(facts, engine),
                    "Install Docker Engine there by hand; skep then configures it"));
        }
        CommandResult lost = host.look(installer.get().lost());
        return lost.ok() && !lost.out().isBlank()
                ? List.of(new Finding(
                        true,
                        "dns",
                        name,
                        "it finds none of the servers that packages come from: "
                                + String.join(", ", lost.out().strip().split("\\s+", -1)),
                        "Mend /etc/resolv.conf, or name a proxy in /etc/apt/apt.conf.d"))
                : List.of();
    }
}
