package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.LockedOutException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.MachineFacts;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.SnapshotReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends requests to the swarm through whichever known manager responds. */
public final class Managers {

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(90);
    private static final NextStep BRING_BACK =
            NextStep.manual("Bring the managers back online. If all of them are permanently lost, restore a backup with"
                    + " `skep swarm restore`. Without a backup, replace their hosts, and name each with -lost.");

    private Managers() {}

    /** The result of searching for a manager. */
    public sealed interface SearchResult {

        /** A manager of this state's swarm responded. */
        record Reached(Address host, EngineReader engine, Membership membership) implements SearchResult {}

        /**
         * The swarm does not exist: no manager is known, or every known manager either reports that it is in no swarm
         * or is on a host that is certainly gone.
         */
        record NoSwarm() implements SearchResult {}

        /**
         * No manager can serve requests, and the swarm may still exist. {@code leaderless} is present if managers
         * respond but have no leader.
         */
        record Unavailable(String reason, Optional<LeaderlessSwarm> leaderless, List<NextStep> nextSteps)
                implements SearchResult {

            /** Returns this as the result of reading a resource in the swarm. */
            public Observed.Unreachable observed() {
                return new Observed.Unreachable(reason, nextSteps);
            }

            /** Returns this as a retryable error. */
            public RemoteException error() {
                return new RemoteException(reason, /* retryable= */ true).advising(nextSteps);
            }
        }
    }

    /**
     * A manager that the state does not list as one, such as a node that was promoted outside skep.
     * A search learns of it from a demoted manager. It is cached because the refresh then records
     * that demotion, and later searches would have no manager to start from until the promoted node
     * is refreshed too.
     */
    private record Successor(Address host) {}

    /**
     * A search that failed. {@code hosts} has each candidate's outputs at the time, and whether it
     * was gone.
     */
    private record FailedSearch(Map<Address, List<Object>> hosts, SearchResult.Unavailable result) {}

    /** An operation performed through a manager. It must be safe to repeat through another manager. */
    public interface ManagerOperation<T> {
        T run(EngineApi manager) throws RemoteException, InterruptedException;
    }

    /** Reads a resource through a manager. */
    public interface ResourceReader {
        Observed read(EngineReader manager) throws RemoteException, InterruptedException;
    }

    /**
     * Reads a resource in the swarm. The result is absent if there is no swarm, and unreachable if no manager responds.
     *
     * <p>The manager that served the previous read is tried first, because a search costs an engine more than most
     * reads and waits for every unresponsive manager.
     */
    public static Observed read(ReadContext context, ResourceReader reader) throws InterruptedException {
        Optional<SearchResult.Reached> cached = firstChoice(context);
        if (cached.isPresent()) {
            try {
                // Accept only a result that found the resource. A demoted manager answers a network query with an empty
                // result instead of an error.
                if (reader.read(cached.get().engine()) instanceof Observed.Present present) {
                    return present;
                }
            } catch (RemoteException _) {
                // Fall through to the search. If the error was not specific to this manager, the second read fails too
                // and reports it.
                context.cache().invalidate(cached.get());
            }
            doubt(context, cached.get());
        }
        return switch (findForRefresh(context)) {
            case SearchResult.NoSwarm() -> new Observed.Absent();
            case SearchResult.Unavailable unavailable -> unavailable.observed();
            case SearchResult.Reached reached -> {
                try {
                    yield reader.read(remember(context, reached).engine());
                } catch (RemoteException error) {
                    yield new Observed.Unreachable(FailureMessage.of(error));
                }
            }
        };
    }

    /**
     * Returns the manager that a refresh should try first. The choice may rest on an earlier answer, so a caller whose read
     * fails must search again.
     */
    public static Optional<SearchResult.Reached> firstChoice(ReadContext context) throws InterruptedException {
        Optional<SearchResult.Reached> earlier = remembered(context);
        if (earlier.isPresent() || context instanceof ApplyContext) {
            return earlier;
        }
        return findForRefresh(context) instanceof SearchResult.Reached found
                ? Optional.of(remember(context, found))
                : Optional.empty();
    }

    /** Makes the next search ask a manager again whether it still is one, instead of trusting its remembered answer. */
    private static void doubt(ReadContext context, SearchResult.Reached manager) throws InterruptedException {
        try {
            SnapshotReader.forgetInfo(context.connectReadOnly(manager.host()));
        } catch (RemoteException _) {
            // The search cannot connect to it either, and reports that.
        }
    }

    /** Returns whether a search would ask this host first, by what is known so far. */
    public static boolean isFirstCandidate(ReadContext context, Address host) {
        return inOrderOfChoice(context, candidateHosts(context)).indexOf(host) == 0;
    }

    /** Returns the given host if it is a manager that serves requests. If not, {@link #find} says why. */
    public static Optional<SearchResult.Reached> reach(ReadContext context, Address host) throws InterruptedException {
        try {
            EngineReader engine = HostEngines.reader(context, host);
            Membership membership = Membership.of(engine);
            return unusableReason(context, host, membership).isEmpty()
                    ? Optional.of(new SearchResult.Reached(host, engine, membership))
                    : Optional.empty();
        } catch (RemoteException _) {
            return Optional.empty();
        }
    }

    /**
     * Like {@link #find}, but does not repeat a search that has failed in the same refresh, unless more is known of the
     * managers' hosts since. Without a quorum, each search waits for several timeouts.
     */
    public static SearchResult findForRefresh(ReadContext context) throws InterruptedException {
        if (context instanceof ApplyContext) {
            return find(context);
        }
        Map<Address, List<Object>> hosts = candidateHosts(context).stream()
                .collect(Collectors.toMap(host -> host, host -> List.of(context.outputs(host), isGone(context, host))));
        Optional<FailedSearch> earlier = context.cache()
                .get(FailedSearch.class)
                .filter(search -> search.hosts().equals(hosts));
        if (earlier.isPresent()) {
            return earlier.get().result();
        }
        SearchResult result = find(context);
        if (result instanceof SearchResult.Unavailable unavailable) {
            context.cache().put(new FailedSearch(hosts, unavailable));
        }
        return result;
    }

    /** Returns a manager that responds, or empty if there is no swarm. Fails if there may be one but no manager responds. */
    public static Optional<SearchResult.Reached> require(ReadContext context)
            throws RemoteException, InterruptedException {
        return switch (find(context)) {
            case SearchResult.NoSwarm() -> Optional.empty();
            case SearchResult.Unavailable unavailable -> throw unavailable.error();
            case SearchResult.Reached reached -> Optional.of(reached);
        };
    }

    /** Returns whether the swarm certainly does not exist. */
    public static boolean hasNoSwarm(ReadContext context) throws InterruptedException {
        return find(context) instanceof SearchResult.NoSwarm;
    }

    /**
     * Searches for a manager that responds, without retrying. If none does, the result says why:
     * the managers have no leader, none can start swarm mode, none responds, or there is no swarm.
     */
    public static SearchResult find(ReadContext context) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        boolean anyLocked = false;
        TreeMap<Address, String> brokenDataRoots = new TreeMap<>();
        Optional<List<NextStep>> certificateRepair = Optional.empty();
        TreeSet<Address> movedHosts = new TreeSet<>();
        TreeSet<Address> leaderlessHosts = new TreeSet<>();
        TreeMap<Address, String> unavailable = new TreeMap<>();
        NavigableSet<Address> stored = storedManagers(context);
        context.cache().get(Successor.class).ifPresent(successor -> stored.add(successor.host()));
        List<Address> hosts = new ArrayList<>(inOrderOfChoice(context, candidateHosts(context, stored)));
        // Only the failures of the known managers count. Any other candidate is a guess, so its
        // failure proves nothing.
        Collection<Address> authoritative = stored.isEmpty() ? List.copyOf(hosts) : stored;
        // The list grows during the loop, when a demoted manager names its successors.
        for (int index = 0; index < hosts.size(); index++) {
            Address host = hosts.get(index);
            boolean isAuthoritative = authoritative.contains(host);
            try {
                EngineReader engine = HostEngines.reader(context, host);
                Membership membership = Membership.of(engine);
                Optional<String> reason = unusableReason(context, host, membership);
                if (reason.isEmpty()) {
                    if (!isAuthoritative) {
                        context.cache().put(new Successor(host));
                    }
                    return new SearchResult.Reached(host, engine, membership);
                }
                successors(context, membership).stream()
                        .filter(successor -> !hosts.contains(successor))
                        .forEach(hosts::add);
                anyLocked |= isAuthoritative && membership.isLocked();
                if (isAuthoritative && membership.isBroken()) {
                    String dataRoot = engine.info().dataRoot();
                    brokenDataRoots.put(host, dataRoot);
                    certificateRepair = certificateRepair.or(() -> InvalidCertificate.nextSteps(
                            context, host, membership.error(), dataRoot, authoritative.size() > 1));
                }
                if (isAuthoritative && membership.isLeaderless()) {
                    if (AdvertiseAddress.hasLostAddress(context, host, membership, Entries.NONE)) {
                        movedHosts.add(host);
                    }
                    leaderlessHosts.add(host);
                } else if (isAuthoritative) {
                    unavailable.put(host, reason.get());
                }
                if (isAuthoritative && !membership.isInactive()) {
                    failures.add(reason.get());
                }
            } catch (RemoteException error) {
                if (!isAuthoritative) {
                    continue;
                }
                unavailable.put(host, FailureMessage.of(error));
                if (!isGone(context, host)) {
                    failures.add(FailureMessage.of(error));
                }
            }
        }
        if (!leaderlessHosts.isEmpty()) {
            LeaderlessSwarm leaderlessSwarm = new LeaderlessSwarm(leaderlessHosts, movedHosts, unavailable);
            return new SearchResult.Unavailable(
                    leaderlessSwarm.describe(),
                    Optional.of(leaderlessSwarm),
                    afterSavingAddresses(
                            context, authoritative, anyLocked ? Autolock.UNLOCK_STEPS : leaderlessSwarm.nextSteps()));
        }
        if (!failures.isEmpty() && failures.size() == brokenDataRoots.size()) {
            return new SearchResult.Unavailable(
                    "no manager can start swarm mode: " + String.join("; ", failures),
                    Optional.empty(),
                    afterSavingAddresses(
                            context,
                            authoritative,
                            certificateRepair.orElseGet(() -> SwarmDirectory.stepsAfterDamage(brokenDataRoots))));
        }
        return failures.isEmpty()
                ? new SearchResult.NoSwarm()
                : new SearchResult.Unavailable(
                        "no swarm manager responds: " + String.join("; ", failures),
                        Optional.empty(),
                        afterSavingAddresses(
                                context,
                                authoritative,
                                anyLocked ? Autolock.UNLOCK_STEPS : List.of(bringBack(context))));
    }

    private static NextStep bringBack(ReadContext context) {
        List<Address> managers = NodeOutputs.storedManagers(context);
        boolean allStopped = !managers.isEmpty()
                && managers.stream()
                        .allMatch(node -> context.reachability(node.host()).isStopped());
        if (managers.stream().anyMatch(node -> context.reachability(node.host()).isLockedOut())) {
            return NextStep.manual(LockedOutException.ADVICE);
        }
        return allStopped ? NextStep.skep("start", "-all") : BRING_BACK;
    }

    /**
     * If some of the hosts have new addresses, puts an apply that stores them before the other
     * steps. The commands that repair a swarm connect to the addresses in the state.
     */
    private static List<NextStep> afterSavingAddresses(
            ReadContext context, Collection<Address> hosts, List<NextStep> steps) {
        List<String> targets = hosts.stream()
                .filter(host ->
                        MachineFacts.of(context.observed(host)).movedTo().isPresent())
                .map(host -> "-target=" + host)
                .toList();
        return targets.isEmpty()
                ? steps
                : Stream.concat(Stream.of(NextStep.skep("apply", targets)), steps.stream())
                        .toList();
    }

    /**
     * Runs an operation through a manager. After a retryable failure, tries the next manager. If all of them fail,
     * retries for a while, because no manager serves requests during a leader election.
     */
    public static <T> T execute(ApplyContext context, ManagerOperation<T> operation)
            throws RemoteException, InterruptedException {
        try {
            return context.retry(
                    ELECTION_TIMEOUT, "no swarm manager completed the request", () -> executeOnce(context, operation));
        } catch (RemoteException failure) {
            throw failure.retryable() && find(context) instanceof SearchResult.Unavailable unavailable
                    ? failure.advising(unavailable.nextSteps())
                    : failure;
        }
    }

    /** Runs an operation through the first manager that can complete it, trying each manager at most once. */
    public static <T> T executeOnce(ApplyContext context, ManagerOperation<T> operation)
            throws RemoteException, InterruptedException {
        RemoteException lastError =
                new RemoteException("skep does not know of any manager of the swarm", /* retryable= */ false);
        for (Address host : inOrderOfChoice(context, candidateHosts(context))) {
            EngineReader engine;
            try {
                engine = openManager(context, host);
            } catch (RemoteException e) {
                // Treat every failure as retryable: try the next manager now, and this one again later.
                lastError = new RemoteException(FailureMessage.of(e), /* retryable= */ true, e);
                continue;
            }
            try {
                return operation.run(HostEngines.api(context, host, engine));
            } catch (RemoteException error) {
                if (!error.retryable()) {
                    throw error;
                }
                lastError = error;
            }
        }
        throw lastError;
    }

    /**
     * Sorts the hosts by API version, newest first, with the silent ones last. An older engine drops the fields that only
     * newer ones know, so an update through it would erase them, and a plan would not see what an
     * apply has written.
     */
    static List<Address> inOrderOfChoice(ReadContext context, Collection<Address> hosts) {
        Comparator<Address> byApiVersion = Comparator.comparing(
                host -> NodeEngine.of(context.outputs(host.engine())).api());
        return hosts.stream()
                .sorted(Comparator.comparing(
                                (Address host) -> context.reachability(host).isSilent())
                        .thenComparing(byApiVersion.reversed()))
                .toList();
    }

    // Uses a read-only connection, which fails fast. A writable connection would wait for a host that may never boot
    // again.
    private static EngineReader openManager(ApplyContext context, Address host)
            throws RemoteException, InterruptedException {
        EngineReader engine = HostEngines.reader(context, host);
        Membership membership = Membership.of(engine);
        Optional<String> reason = unusableReason(context, host, membership);
        if (reason.isPresent()) {
            throw new RemoteException(reason.get(), /* retryable= */ true)
                    .advising(membership.isLocked() ? Autolock.UNLOCK_STEPS : List.of());
        }
        return engine;
    }

    /**
     * Returns whether the host is certainly gone. During an apply, a host that was absent may exist by now, but a
     * stopped host that is about to be destroyed will never respond again.
     */
    private static boolean isGone(ReadContext context, Address host) {
        return context instanceof ApplyContext
                ? context.reachability(host).isStopped() && context.isBeingRemoved(host)
                : context.observed(host) instanceof Observed.Absent;
    }

    /**
     * Returns the hosts that may be managers: the managers in the state, and the host on which the swarm was
     * initialized or restored.
     */
    static NavigableSet<Address> candidateHosts(ReadContext context) {
        return candidateHosts(context, storedManagers(context));
    }

    private static NavigableSet<Address> candidateHosts(ReadContext context, NavigableSet<Address> stored) {
        if (AbandonedSwarm.stored(context).isPresent()) {
            return new TreeSet<>();
        }
        TreeSet<Address> hosts = new TreeSet<>(stored);
        (hosts.isEmpty() ? SwarmOutputs.stored(context).initializedOn() : restoredOn(context)).ifPresent(hosts::add);
        return hosts;
    }

    /** Returns the hosts that a demoted manager considers to be managers. They may have been promoted outside skep. */
    private static List<Address> successors(ReadContext context, Membership demoted) {
        return demoted.isManager()
                ? List.of()
                : demoted.managers().stream()
                        .flatMap(address -> context.findByOutput(Kinds.NODE, "address", address).stream())
                        .map(Address::host)
                        .toList();
    }

    private static NavigableSet<Address> storedManagers(ReadContext context) {
        return new TreeSet<>(
                NodeOutputs.storedManagers(context).stream().map(Address::host).toList());
    }

    /**
     * Returns the host on which the swarm was restored, if its node is not in the state yet. It may serve requests, but
     * its failure to respond proves nothing about the swarm.
     */
    private static Optional<Address> restoredOn(ReadContext context) {
        return SwarmOutputs.stored(context)
                .initializedOn()
                .filter(host -> context.outputs(host.node()).entries().isEmpty())
                .filter(host -> !context.outputs(host).entries().isEmpty());
    }

    static Optional<String> unusableReason(ReadContext context, Address host, Membership membership) {
        if (membership.isLocked()) {
            return Optional.of(Autolock.lockedMessage(host));
        } else if (!membership.isManager()) {
            String detail = membership.error().isEmpty() ? "" : ": " + membership.error();
            return Optional.of(host.label() + " is not currently a manager (" + membership.state() + ")" + detail);
        }
        if (membership.isLeaderless()) {
            return Optional.of(host.label() + " reports no swarm leader");
        }
        return Cluster.id(context)
                .filter(id -> !id.equals(membership.clusterId()))
                .map(id -> host.label() + " is a manager of a different swarm (" + membership.clusterId()
                        + ", expected " + id + ")");
    }

    /** Returns the manager that an earlier read of this refresh used, if any. It may have failed since. */
    public static Optional<SearchResult.Reached> remembered(ReadContext context) {
        return context.cache().get(SearchResult.Reached.class);
    }

    /**
     * Caches the manager for the later reads of this refresh. Returns it with a client that lists
     * objects only once.
     */
    public static SearchResult.Reached remember(ReadContext context, SearchResult.Reached reached) {
        return remembered(context)
                .filter(known -> known.host().equals(reached.host()))
                .orElseGet(() -> {
                    SearchResult.Reached listing = new SearchResult.Reached(
                            reached.host(), SnapshotReader.listing(reached.engine()), reached.membership());
                    context.cache().put(listing);
                    return listing;
                });
    }
}
