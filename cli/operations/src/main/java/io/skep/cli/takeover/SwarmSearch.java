package io.skep.cli.takeover;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.provider.object.ObjectAddress;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProviderWarnings;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.swarm.cluster.adopt.LiveSwarm;
import io.skep.swarm.cluster.adopt.LiveSwarmReader;
import io.skep.swarm.cluster.adopt.SwarmMember;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the swarm on the VMs of a state, and the address at which each node answers. It connects only to addresses whose host key is known,
 * and changes nothing. Not thread-safe.
 */
public final class SwarmSearch {

    private static final int MAX_LISTED = 5;

    private final OperationContext context;
    private final State state;
    private final HostLogin login;
    private final KnownHostsFile knownHosts;
    private final Map<String, Membership> engines = new LinkedHashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final List<String> tried = new ArrayList<>();

    /** What answered at an address: an engine, a machine without one, or, with a failure, nothing. */
    private record Answer(Optional<Membership> engine, Optional<String> failure) {}

    public SwarmSearch(OperationContext context, State state, HostLogin login) {
        this.context = context;
        this.state = state;
        this.login = login;
        Path file = login.knownHostsFile(context.directory());
        try {
            this.knownHosts = KnownHostsFile.read(file);
        } catch (IOException e) {
            throw new UserError("Cannot read " + file + ": " + UserFiles.reason(e) + ".", e);
        }
    }

    /**
     * Returns the swarm, whose hosts are placeholders for {@link #addressesOf} its nodes. There is none if no machine is known to be in one.
     *
     * @param managers addresses that the user gave. The first decides among several swarms.
     */
    public Optional<LiveSwarm> find(List<String> managers) throws InterruptedException {
        probe(managers.stream());
        if (!managers.isEmpty() && !failures.isEmpty()) {
            throw cannotLogIn(List.of(NextStep.manual(login.keyscanAdvice(failures.keySet()))));
        }
        Optional<String> cluster = engines.values().stream()
                .filter(Membership::isManager)
                .map(Membership::clusterId)
                .findFirst();
        probe(ObjectAddress.in(state).stream()
                .filter(found -> found.isOfVm() || found.isFloating())
                .map(ObjectAddress::ip)
                .filter(this::isKnown));
        if (managers.isEmpty() && engines.values().stream().allMatch(Membership::isInactive)) {
            if (!failures.isEmpty()) {
                throw cannotLogIn(List.of());
            }
            return Optional.empty();
        }
        if (engines.values().stream().noneMatch(Membership::isManager)) {
            throw new UserError(
                    "No machine that skep could log in to is a swarm manager."
                            + failures.values().stream()
                                    .findFirst()
                                    .map(reason -> " " + Wording.sentence(reason))
                                    .orElse(""),
                    NextStep.manual("Name a manager with -address, and make its host key known."));
        }
        LiveSwarm live = read(cluster);
        int before = tried.size();
        probe(live.members().stream()
                .filter(member -> member.host().isEmpty() && !member.down())
                .map(SwarmMember::address)
                .filter(this::isKnown));
        return Optional.of(tried.size() > before ? read(cluster) : live);
    }

    private UserError cannotLogIn(List<NextStep> nextSteps) {
        return new UserError(
                "Cannot log in to " + Wording.list(failures.keySet(), MAX_LISTED) + ": "
                        + Wording.sentence(failures.values().iterator().next()),
                Stream.concat(Stream.of(NextStep.manual("Check -user, -key, -port and -jump.")), nextSteps.stream())
                        .toList());
    }

    /** Returns what to say if {@link #find} found no swarm although there are VMs. */
    public Optional<Diagnostic> noSwarmWarning() {
        List<ObjectAddress> found = ObjectAddress.in(state);
        Function<Address, Stream<String>> addresses = vm ->
                found.stream().filter(address -> address.resource().equals(vm)).map(ObjectAddress::ip);
        List<Address> unknown = ObjectAddress.vmsIn(state).stream()
                .filter(vm -> addresses.apply(vm).noneMatch(this::isKnown))
                .toList();
        List<String> toScan =
                unknown.stream().flatMap(vm -> addresses.apply(vm).limit(1)).toList();
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(ProviderWarnings.NO_SWARM_FOUND
                        .about(
                                unknown,
                                "skep knows no address with an SSH host key for " + Wording.list(unknown, MAX_LISTED)
                                        + ", so it did not connect to them. They are not hosts, and change without a drain.")
                        .withHint(
                                toScan.isEmpty()
                                        ? "Run this command again, and name a manager with -address."
                                        : login.keyscanAdvice(toScan) + ". Then run this command again."));
    }

    /** Returns the addresses at which a node answered. */
    public List<String> addressesOf(SwarmMember member) {
        return engines.entrySet().stream()
                .filter(engine -> engine.getValue().nodeId().equals(member.id()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns a line for each way in which the engines on VMs are configured, which a successor would lack. It quotes no value. */
    public List<String> engineSettings(SortedMap<Address, NodeMatch> hosts) throws InterruptedException {
        List<Address> onVms = hosts.entrySet().stream()
                .filter(host -> host.getValue().resource().isPresent())
                .map(Map.Entry::getKey)
                .toList();
        ReadContext reads = reads();
        List<List<String>> found = FanOut.map(
                onVms,
                context.parallelism(),
                host -> settingsOn(
                        reads,
                        Objects.requireNonNull(hosts.get(host)).node().host().orElseThrow()));
        Map<List<String>, List<Address>> bySettings = new LinkedHashMap<>();
        IntStream.range(0, onVms.size())
                .filter(index -> !found.get(index).isEmpty())
                .forEach(index -> bySettings
                        .computeIfAbsent(found.get(index), _ -> new ArrayList<>())
                        .add(onVms.get(index)));
        return bySettings.entrySet().stream()
                .map(group ->
                        "Copy into the engine block what a successor of " + Wording.list(group.getValue(), MAX_LISTED)
                                + " needs of: " + String.join(", ", group.getKey()) + ".")
                .toList();
    }

    private static List<String> settingsOn(ReadContext reads, Address host) throws InterruptedException {
        try {
            ReadOnlyConnection connection = reads.connectReadOnly(host);
            String daemonJson = connection
                    .download(EngineFiles.DAEMON_JSON)
                    .map(UserFiles::decodeLeniently)
                    .orElse("");
            boolean hasDaemonSettings = daemonJson.contains(":");
            List<String> files = new ArrayList<>(hasDaemonSettings ? List.of(EngineFiles.DAEMON_JSON) : List.of());
            files.addAll(HostSetup.read(connection).customFiles());
            return files;
        } catch (RemoteException e) {
            return List.of("the engine's settings, which could not be read (" + FailureMessage.of(e) + ")");
        }
    }

    /** Returns why skep could not log in at an address, if it tried. */
    Optional<String> failureAt(String address) {
        return Optional.ofNullable(failures.get(address));
    }

    private boolean isKnown(String address) {
        return !knownHosts.linesFor(address, login.port()).isEmpty();
    }

    private void probe(Stream<String> addresses) throws InterruptedException {
        List<String> fresh =
                addresses.distinct().filter(address -> !tried.contains(address)).toList();
        tried.addAll(fresh);
        ReadContext reads = reads();
        List<Answer> answers = FanOut.map(fresh, context.parallelism(), address -> ask(reads, hostAt(address)));
        for (int index = 0; index < fresh.size(); index++) {
            String address = fresh.get(index);
            answers.get(index).engine().ifPresent(engine -> engines.put(address, engine));
            answers.get(index).failure().ifPresent(failure -> failures.put(address, failure));
        }
    }

    private static Answer ask(ReadContext reads, Address host) throws InterruptedException {
        try {
            reads.connectReadOnly(host);
        } catch (RemoteException e) {
            return new Answer(Optional.empty(), Optional.of(FailureMessage.of(e)));
        }
        try {
            return new Answer(Optional.of(Membership.of(HostEngines.reader(reads, host))), Optional.empty());
        } catch (RemoteException e) {
            reads.progress(host.label() + " has no engine that answers: " + FailureMessage.of(e));
            return new Answer(Optional.empty(), Optional.empty());
        }
    }

    private LiveSwarm read(Optional<String> cluster) throws InterruptedException {
        Map<String, Address> hosts = new LinkedHashMap<>();
        engines.forEach((address, engine) -> {
            boolean managesOtherSwarm =
                    engine.isManager() && cluster.isPresent() && !cluster.get().equals(engine.clusterId());
            if (!engine.isInactive() && !managesOtherSwarm) {
                hosts.putIfAbsent(engine.nodeId(), hostAt(address));
            }
        });
        long swarms = engines.values().stream()
                .map(Membership::clusterId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .count();
        if (cluster.isEmpty() && swarms > 1) {
            throw new UserError(
                    "The state's VMs are in more than one swarm, and a topology has only one.",
                    NextStep.manual("Name a manager of the swarm to adopt with -address."));
        }
        try {
            return LiveSwarmReader.of(reads(), hosts.values());
        } catch (RemoteException e) {
            throw new UserError("Cannot read the swarm: " + e.getMessage(), e);
        }
    }

    private static Address hostAt(String address) {
        return Address.ofKey(Kinds.HOST, "machine", address);
    }

    /**
     * Returns a context with a made-up host for each address that is tried, so that the usual connections can reach it.
     */
    private ReadContext reads() {
        State hosts = State.empty(state.lineage(), state.topology());
        for (String address : tried) {
            hosts = hosts.with(ResourceState.settled(
                    hostAt(address),
                    Entries.NONE,
                    login.endpoint(address, context.directory()).toOutputs().with("name", Values.text(address)),
                    new TreeSet<>()));
        }
        return HostAccess.of(context, hosts).readContext();
    }
}
