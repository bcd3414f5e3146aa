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

/** The way to a manager that answers: whichever of the known ones does. */
public final class Managers {

    private static final Duration NO_LEADER_LIMIT = Duration.ofSeconds(90);

    private Managers() {}

    /** What came of the search for a manager. */
    public sealed interface Found {

        /** One that answers for our swarm. */
        record Reached(Address host, EngineReader engine, Membership membership) implements Found {}

        /** Every known manager's engine says it is in no swarm, or its host is certainly not there; or none is known. */
        record Gone() implements Found {}

        /**
         * None answers for the swarm, and one cannot tell whether it is still there; {@code headless} where managers say that
         * it is, without a leader.
         */
        record Silent(String why, Optional<LeaderlessSwarm> headless) implements Found {}
    }

    /** A manager that is not recorded as one: nothing leads to it between the look at the one it followed and the look at itself. */
    private record Successor(Address host) {}

    /** Something done through a manager, safe to do again through another one. */
    public interface Act<T> {
        T on(EngineApi manager) throws RemoteException, InterruptedException;
    }

    /** A look at something through a manager. */
    public interface Look {
        Observed at(EngineReader manager) throws RemoteException, InterruptedException;
    }

    /**
     * What is seen of something in the swarm; absent where there is no swarm, unreachable where no manager answers. The manager that answered
     * the last look is asked at once: a search costs an engine more than most looks do, and waits for each silent manager.
     */
    public static Observed look(ReadContext window, Look look) throws InterruptedException {
        Optional<Found.Reached> last = window.hints().of(Found.Reached.class);
        if (last.isPresent()) {
            try {
                // An engine that has stopped being a manager does not refuse to look for a network: it finds none.
                if (look.at(last.get().engine()) instanceof Observed.Present present) {
                    return present;
                }
            } catch (RemoteException _) {
                // Where it was not this manager's failure, the look after the search meets it again and tells it.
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

    /** Looks for a manager that answers, without waiting. */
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
                : new Found.Silent("no manager of the swarm answers: " + String.join("; ", silent), Optional.empty());
    }

    /**
     * Does something through a manager; when one fails for the moment the next is tried, and when all do they are tried
     * again for a while, as a swarm that elects a leader answers nobody.
     */
    public static <T> T act(ApplyContext world, Act<T> act) throws RemoteException, InterruptedException {
        return world.poll(
                NO_LEADER_LIMIT, "no manager of the swarm did what was asked", () -> Optional.of(once(world, act)));
    }

    /** Does something through the first manager that can do it, without asking any of them twice. */
    public static <T> T once(ApplyContext world, Act<T> act) throws RemoteException, InterruptedException {
        RemoteException last = new RemoteException("the swarm has no manager that skep knows of", false);
        for (Address host : hosts(world)) {
            EngineReader engine;
            try {
                engine = reached(world, host);
            } catch (RemoteException unreached) {
                // Whatever it was, the next one is asked, and later this one again.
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

    // Looking first is quick to fail, where connecting would wait for a host that may never boot again.
    private static EngineReader reached(ApplyContext world, Address host) throws RemoteException, InterruptedException {
        EngineReader engine = HostEngines.look(world, host);
        Optional<String> why = unfit(world, host, Membership.of(engine));
        if (why.isPresent()) {
            throw new RemoteException(why.get(), true);
        }
        return engine;
    }

    /** During an apply, a host that was absent may exist by now. One that is stopped and about to be destroyed will never answer again. */
    private static boolean isGone(ReadContext window, Address host) {
        return window instanceof ApplyContext
                ? window.seen(host).stopped() && window.unwanted(host)
                : window.seen(host) instanceof Observed.Absent;
    }

    /** Hosts that may be managers: those recorded as such, and the one the swarm began on or was restored on. */
    static NavigableSet<Address> hosts(ReadContext window) {
        return hosts(window, recorded(window));
    }

    private static NavigableSet<Address> hosts(ReadContext window, NavigableSet<Address> recorded) {
        TreeSet<Address> hosts = new TreeSet<>(recorded);
        (hosts.isEmpty() ? begunOn(window) : spare(window)).ifPresent(hosts::add);
        return hosts;
    }

    /** The nodes that one who was demoted takes for managers: they may have been promoted by hand. */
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

    /** The host the swarm was restored on, of which no node is recorded yet: it may answer; where it does not, it says nothing of the swarm. */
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
            return Optional.of(ObjectNames.shown(host) + " is no manager now (" + membership.state() + ")" + trouble);
        }
        if (membership.leaderless()) {
            return Optional.of(ObjectNames.shown(host) + " hears of no leader");
        }
        return Cluster.id(window)
                .filter(id -> !id.equals(membership.clusterId()))
                .map(id -> ObjectNames.shown(host) + " is a manager of another swarm (" + membership.clusterId() + ", not "
                        + id + ")");
    }
}
