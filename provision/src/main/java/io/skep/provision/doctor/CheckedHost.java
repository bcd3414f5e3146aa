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
 * The data collected from one host for a plan's preflight checks.
 *
 * @param name the host's display name
 * @param unfit the reasons why an engine cannot be installed; empty if it can be, or if none will be installed
 */
record CheckedHost(String name, ReadOnlyConnection looking, HostInspection sight, List<Finding> unfit) {

    private static final int SECONDS = 60;

    /**
     * Inspects hosts concurrently. Hosts that are unreachable or time out are omitted, because the steps on those hosts
     * wait for them and report the failure.
     *
     * @param fresh the hosts that get an engine for the first time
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
                throw new IllegalStateException("failed to inspect " + host, failed.getCause());
            }
        }
    }

    private static CheckedHost one(ReadContext window, Address host, boolean fresh, HostRequirements demands, Supplier<Instant> now)
            throws RemoteException, InterruptedException {
        String name = Values.textOf(window.outputs(host), "name").orElse(host.label());
        ReadOnlyConnection looking = window.look(host);
        HostInspection sight = HostInspector.at(looking, demands.dataRoot(host), now);
        Entries engine = demands.spec(host.as("engine")).orElse(Entries.NONE);
        return new CheckedHost(name, looking, sight, fresh ? findInstallProblems(name, looking, engine) : List.of());
    }

    private static List<Finding> findInstallProblems(String name, ReadOnlyConnection host, Entries engine)
            throws RemoteException, InterruptedException {
        HostFacts facts = HostFacts.of(host);
        Optional<EngineInstaller> installer = EngineSources.find(facts, engine);
        if (installer.isEmpty()) {
            return List.of(new Finding(
                    true,
                    "system",
                    name,
                    EngineSources.unfit(facts, engine),
                    "Install Docker Engine on the host manually, and skep will configure it"));
        }
        CommandResult lost = host.look(installer.get().lost());
        return lost.ok() && !lost.out().isBlank()
                ? List.of(new Finding(
                        true,
                        "dns",
                        name,
                        "cannot resolve any package server: " + String.join(", ", lost.out().strip().split("\\s+", -1)),
                        "Fix /etc/resolv.conf, or configure a proxy in /etc/apt/apt.conf.d"))
                : List.of();
    }
}
