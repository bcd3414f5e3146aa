package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sends requests to the swarm through whichever known manager responds. */
public final class Managers {

    private static final Duration NO_LEADER_LIMIT = Duration.ofSeconds(90);

    private Managers() {}

    /** The result of searching for a manager. */
    public sealed interface Found {

        /** A manager of this state's swarm responded. */
        record Reached(Address host, EngineReader engine, Membership membership) implements Found {}

        /**
         * The swarm does not exist: no manager is known, or every known manager either reports that it is in no swarm
         * or is on a host that is certainly gone.
         */
        record Gone() implements Found {}

        /**
         * No manager can serve requests, and the swarm may still exist. {@code leaderless} is present if managers
         * respond but have no leader.
         */
        record Silent(String why, Optional<LeaderlessSwarm> headless) implements Found {}
    }

    /**
     * A manager that the state does not list as one. It is cached because nothing else points to it between the refresh
     * of the manager it replaced and its own refresh.
     */
    private record Successor(Address host) {}

    /** An operation performed through a manager. It must be safe to repeat through another manager. */
    public interface Act<T> {
        T on(EngineApi manager) throws RemoteException, InterruptedException;
    }

    /** Reads a resource through a manager. */
    public interface Look {
        Observed at(EngineReader manager) throws RemoteException, InterruptedException;
    }

    /**
     * Reads a resource in the swarm. The result is absent if there is no swarm, and unreachable if no manager responds.
     *
     * <p>The manager that served the previous read is tried first, because a search costs an engine more than most
     * reads and waits for every unresponsive manager.
     */
    public static Observed look(ReadContext window, Look look) throws InterruptedException {
        Optional<Found.Reached> last = window.hints().of(Found.Reached.class);
        if (last.isPresent()) {
            try {
                // Trust only a present result: a demoted manager does not reject a network query, it just finds
                // nothing.
                if (look.at(last.get().engine()) instanceof Observed.Present present) {
                    return present;
                }
            } catch (RemoteException _) {
                // If this manager was not the cause, the read after the search hits the same error and reports it.
                window.hints().drop(last.get());
            }
        }
        return switch (find(window)) {
            case Found.Gone() -> new Observed.Absent();
            case Found.Silent(String why, var _) -> new Observed.Unreachable(why);
            case Found.Reached reached -> {
                window.hints().leave(reached);
                try {
                    yield look.at(reached.engine());
                } catch (RemoteException error) {
                    yield new Observed.Unreachable(ErrorText.of(error));
                }
            }
        };
    }

    /** Searches for a manager that responds, without retrying. */
    public static Found find(ReadContext window) throws InterruptedException {
        List<String> silent = new ArrayList<>();
        TreeSet<Address> leaderless = new TreeSet<>();
        TreeMap<Address, String> others = new TreeMap<>();
        NavigableSet<Address> recorded = recorded(window);
        window.hints().of(Successor.class).ifPresent(successor -> recorded.add(successor.host()));
        List<Address> hosts = new ArrayList<>(hosts(window, recorded));
        Collection<Address> witnesses = recorded.isEmpty() ? List.copyOf(hosts) : recorded;
        for (int index = 0; index < hosts.size(); index++) {
            Address host = hosts.get(index);
            boolean counts = witnesses.contains(host);
            try {
                EngineReader engine = HostEngines.look(window, host);
                Membership membership = Membership.of(engine);
                Optional<String> why = unfit(window, host, membership);
                if (why.isEmpty()) {
                    if (!counts) {
                        window.hints().leave(new Successor(host));
                    }
                    return new Found.Reached(host, engine, membership);
                }
                successors(window, membership).stream()
                        .filter(successor -> !hosts.contains(successor))
                        .forEach(hosts::add);
                if (counts && membership.leaderless()) {
                    leaderless.add(host);
                } else if (counts) {
                    others.put(host, why.get());
                }
                if (counts && !membership.inactive()) {
                    silent.add(why.get());
                }
            } catch (RemoteException error) {
                if (!counts) {
                    continue;
                }
                others.put(host, ErrorText.of(error));
                if (!isGone(window, host)) {
                    silent.add(ErrorText.of(error));
                }
            }
        }
        if (!leaderless.isEmpty()) {
            LeaderlessSwarm headless = new LeaderlessSwarm(leaderless, others);
            return new Found.Silent(headless.words(), Optional.of(headless));
        }
        return silent.isEmpty()
                ? new Found.Gone()
                : new Found.Silent("no swarm manager responds: " + String.join("; ", silent), Optional.empty());
    }

    /**
     * Runs an operation through a manager. After a retryable failure, tries the next manager. If all of them fail,
     * retries for a while, because no manager serves requests during a leader election.
     */
    public static <T> T act(ApplyContext world, Act<T> act) throws RemoteException, InterruptedException {
        return world.poll(
                NO_LEADER_LIMIT, "no swarm manager completed the request", () -> Optional.of(once(world, act)));
    }

    /** Runs an operation through the first manager that can complete it, trying each manager at most once. */
    public static <T> T once(ApplyContext world, Act<T> act) throws RemoteException, InterruptedException {
        RemoteException last = new RemoteException("skep does not know of any manager of the swarm", false);
        for (Address host : hosts(world)) {
            EngineReader engine;
            try {
                engine = reached(world, host);
            } catch (RemoteException unreached) {
                // Treat every failure as retryable: try the next manager now, and this one again later.
                last = new RemoteException(ErrorText.of(unreached), true, unreached);
                continue;
            }
            try {
                return act.on(HostEngines.act(world, host, engine));
            } catch (RemoteException error) {
                if (!error.retryable()) {
                    throw error;
                }
                last = error;
            }
        }
        throw last;
    }

    // Reading first fails fast, whereas connecting would wait for a host that may never boot again.
    private static EngineReader reached(ApplyContext world, Address host) throws RemoteException, InterruptedException {
        EngineReader engine = HostEngines.look(world, host);
        Optional<String> why = unfit(world, host, Membership.of(engine));
        if (why.isPresent()) {
            throw new RemoteException(why.get(), true);
        }
        return engine;
    }

    /**
     * Returns whether the host is certainly gone. During an apply, a host that was absent may exist by now, but a
     * stopped host that is about to be destroyed will never respond again.
     */
    private static boolean isGone(ReadContext window, Address host) {
        return window instanceof ApplyContext
                ? window.seen(host).stopped() && window.unwanted(host)
                : window.seen(host) instanceof Observed.Absent;
    }

    /**
     * Returns the hosts that may be managers: the managers in the state, and the host on which the swarm was
     * initialized or restored.
     */
    static NavigableSet<Address> hosts(ReadContext window) {
        return hosts(window, recorded(window));
    }

    private static NavigableSet<Address> hosts(ReadContext window, NavigableSet<Address> recorded) {
        TreeSet<Address> hosts = new TreeSet<>(recorded);
        (hosts.isEmpty() ? begunOn(window) : spare(window)).ifPresent(hosts::add);
        return hosts;
    }

    /** Returns the hosts that a demoted manager considers to be managers. They may have been promoted manually. */
    private static List<Address> successors(ReadContext window, Membership demoted) {
        return demoted.manager()
                ? List.of()
                : demoted.managers().stream()
                        .flatMap(address -> window.having("node", "address", address).stream())
                        .map(node -> node.as("host"))
                        .toList();
    }

    private static NavigableSet<Address> recorded(ReadContext window) {
        TreeSet<Address> hosts = new TreeSet<>();
        window.having("node", "role", "manager").forEach(node -> hosts.add(node.as("host")));
        return hosts;
    }

    /**
     * Returns the host on which the swarm was restored, if its node is not in the state yet. It may serve requests, but
     * its failure to respond proves nothing about the swarm.
     */
    private static Optional<Address> spare(ReadContext window) {
        return begunOn(window)
                .filter(host -> window.outputs(host.as("node")).entries().isEmpty())
                .filter(host -> !window.outputs(host).entries().isEmpty());
    }

    private static Optional<Address> begunOn(ReadContext window) {
        return Values.textOf(window.outputs(Cluster.ADDRESS), Cluster.FIRST_MANAGER)
                .map(Address::parse);
    }

    private static Optional<String> unfit(ReadContext window, Address host, Membership membership) {
        if (membership.locked()) {
            return Optional.of(Autolock.advice(host));
        } else if (!membership.manager()) {
            String trouble = membership.trouble().isEmpty() ? "" : ": " + membership.trouble();
            return Optional.of(ObjectNames.shown(host) + " is not currently a manager (" + membership.state() + ")" + trouble);
        }
        if (membership.leaderless()) {
            return Optional.of(ObjectNames.shown(host) + " reports no swarm leader");
        }
        return Cluster.id(window)
                .filter(id -> !id.equals(membership.clusterId()))
                .map(id -> ObjectNames.shown(host) + " is a manager of a different swarm (" + membership.clusterId() + ", expected " + id + ")");
    }
}
