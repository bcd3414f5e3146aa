package io.skep.provision.engine.preflight;

import io.skep.plans.core.apply.PreflightContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.EngineStatusReader;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.step.EngineProblem;
import io.skep.provision.engine.step.SettingsChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the engine changes of a plan that would fail, so that apply can refuse them before it drains a node or restarts an engine. */
public final class EnginePreflight {

    private final PreflightContext context;
    private final SortedMap<Address, EngineCheck> checks = new TreeMap<>();

    public EnginePreflight(Plan plan, PreflightContext context) {
        this.context = context;
        Map<Address, Change> changes = new HashMap<>();
        plan.changes().stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .forEach(change -> changes.put(change.address(), change));
        Map<Address, List<Step>> steps =
                plan.steps().stream().map(PlannedStep::step).collect(Collectors.groupingBy(Step::address));
        boolean disruptive = changes.values().stream()
                .anyMatch(change -> change.address().kind().equals("node") && !(change instanceof Change.Create));
        plan.wanted().forEach((engine, resource) -> {
            if (!engine.kind().equals(EngineType.KIND)) {
                return;
            }
            Change host = changes.get(engine.as("host"));
            Change node = changes.get(engine.as("node"));
            boolean member = plan.wanted().containsKey(engine.as("node"));
            boolean joinsOrReboots = member && node != null && (host != null || !(node instanceof Change.Update));
            List<Step> own = steps.getOrDefault(engine, List.of());
            if (joinsOrReboots || own.stream().anyMatch(EngineCheck::mayRestart)) {
                checks.put(
                        engine.as("host"),
                        new EngineCheck(
                                context, engine, resource.spec(), own, member, subject(engine, host), disruptive));
            }
        });
    }

    private EngineCheck.Subject subject(Address engine, @Nullable Change host) {
        Observed seen = context.seen(engine.as("host"));
        if (!(seen instanceof Observed.Present) || seen.stopped() || context.seen(engine) instanceof Observed.Unreachable) {
            return EngineCheck.Subject.NO_HOST;
        }
        if (host instanceof Change.Replace replace) {
            return replace.differences().isEmpty() ? EngineCheck.Subject.IDENTICAL_HOST : EngineCheck.Subject.NO_HOST;
        }
        return EngineCheck.Subject.THE_HOST;
    }

    /** The hosts that {@link #problems} contacts. */
    public SortedSet<Address> hosts() {
        return checks.values().stream()
                .filter(check -> check.subject() != EngineCheck.Subject.NO_HOST)
                .map(check -> check.engine().as("host"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Runs the checks and returns their problems, in the order of the hosts. */
    public List<EngineProblem> problems() throws InterruptedException {
        List<EngineProblem> problems = new ArrayList<>();
        if (context.parallelism() == 1) {
            for (EngineCheck check : checks.values()) {
                problems.addAll(check.call());
            }
            return problems;
        }
        ExecutorService threads = Executors.newFixedThreadPool(
                context.parallelism(), Thread.ofVirtual().factory());
        try {
            for (Future<List<EngineProblem>> result : threads.invokeAll(checks.values())) {
                problems.addAll(result.get());
            }
            return problems;
        } catch (ExecutionException failed) {
            throw new IllegalStateException("the preflight check of an engine failed", failed.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    /**
     * For doctor: what in the current settings of a host would keep its engine from starting, or from joining the swarm.
     *
     * @param name the host's name
     * @param member whether the host is to be in the swarm
     */
    public static List<EngineProblem> ofCurrentSettings(String name, ReadOnlyConnection host, boolean member)
            throws RemoteException, InterruptedException {
        EngineStatus status = EngineStatusReader.of(host);
        EngineFiles files;
        try {
            files = EngineFiles.of(host, name);
        } catch (UserError unreadable) {
            return List.of(EngineCheck.problem(name, unreadable));
        }
        SettingsChange none = new SettingsChange(name, status, HostSetup.of(host), files, files);
        return Stream.concat(
                        none.liveRestore().filter(_ -> member).stream(),
                        status.installed()
                                ? Stream.concat(none.flagConflicts().stream(), none.masked().stream())
                                : Stream.empty())
                .toList();
    }
}
