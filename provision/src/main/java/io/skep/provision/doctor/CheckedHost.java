package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.problem.Problem;
import java.time.Duration;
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
 * @param installProblems the reasons why an engine cannot be installed; empty if it can be, or if none will be installed
 */
record CheckedHost(
        String name, ReadOnlyConnection connection, HostInspection inspection, List<Problem> installProblems) {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * Inspects hosts concurrently. Hosts that are unreachable or time out are omitted, because the steps on those hosts
     * wait for them and report the failure.
     *
     * @param firstInstall the hosts that get an engine for the first time
     */
    static SortedMap<Address, CheckedHost> inspectAll(
            ReadContext context,
            SortedSet<Address> hosts,
            SortedSet<Address> firstInstall,
            HostRequirements requirements,
            Supplier<Instant> clock)
            throws InterruptedException {
        List<Address> addresses = List.copyOf(hosts);
        List<Callable<CheckedHost>> tasks = new ArrayList<>();
        RequiredRegistries registries = new RequiredRegistries(context, requirements.resources());
        for (Address host : addresses) {
            SortedSet<String> names = registries.of(host);
            tasks.add(() -> inspect(context, host, firstInstall.contains(host), requirements, names, clock));
        }
        TreeMap<Address, CheckedHost> results = new TreeMap<>();
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<CheckedHost>> futures =
                    executor.invokeAll(tasks, TimeLimits.scale(TIMEOUT).toSeconds(), TimeUnit.SECONDS);
            for (int index = 0; index < addresses.size(); index++) {
                collectResult(results, addresses.get(index), futures.get(index));
            }
        } finally {
            executor.shutdownNow();
        }
        return results;
    }

    private static void collectResult(TreeMap<Address, CheckedHost> results, Address host, Future<CheckedHost> future)
            throws InterruptedException {
        try {
            results.put(host, future.get());
        } catch (CancellationException e) {
            return; // the inspection timed out
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof RemoteException)) {
                throw new IllegalStateException("failed to inspect " + host, e.getCause());
            }
        }
    }

    private static CheckedHost inspect(
            ReadContext context,
            Address host,
            boolean firstInstall,
            HostRequirements requirements,
            SortedSet<String> registries,
            Supplier<Instant> clock)
            throws RemoteException, InterruptedException {
        String name = HostOutputs.of(context.outputs(host)).nameOr(host);
        ReadOnlyConnection connection = context.connectReadOnly(host);
        HostInspection inspection = HostInspector.inspect(connection, requirements.dataRoot(host), registries, clock);
        EngineSpec engine = requirements.engine(host);
        return new CheckedHost(
                name, connection, inspection, firstInstall ? findInstallProblems(name, connection, engine) : List.of());
    }

    private static List<Problem> findInstallProblems(String name, ReadOnlyConnection host, EngineSpec engine)
            throws RemoteException, InterruptedException {
        HostFacts facts = HostFacts.of(host);
        Optional<EngineInstaller> installer = EngineSources.find(facts, engine);
        if (installer.isEmpty()) {
            return List.of(Problem.error(
                    "system",
                    name,
                    EngineSources.unsupportedReason(facts, engine),
                    "Install Docker Engine on the host manually, and skep will configure it"));
        }
        CommandResult unresolved = host.query(installer.get().checkDns());
        return unresolved.isSuccess() && !unresolved.stdout().isBlank()
                ? List.of(Problem.error(
                        "dns",
                        name,
                        "cannot resolve any package server: "
                                + String.join(", ", unresolved.stdout().strip().split("\\s+", -1)),
                        "Fix /etc/resolv.conf, or configure a proxy in /etc/apt/apt.conf.d"))
                : List.of();
    }
}
