package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.harness.UnlockKeyOperator;
import io.skep.cli.scenarios.harness.VolumeMonitor;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeEngine;
import io.skep.swarm.fake.FakeSwarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Guarantee 17: every failure names a next step, following those steps ends in a converged cluster, and none erases the
 * only copy of a swarm or of its secrets. This class judges the fleet itself, not what skep reports about it.
 */
public final class AdviceWorks {
    /** A secret that is not in the topology, so that only the swarm has it. */
    private static final String SECRET = "only-copy";

    private static final Pattern ACCEPT = Pattern.compile("-accept=([\\w-]+)$");
    private static final Pattern REPLACE = Pattern.compile("-replace=((?:volume|fake_object)\\.\\w+)");

    private final SimulatedWorld world;
    private Set<String> swarmsOnDisk = Set.of();
    private boolean secretMustSurvive;
    private boolean erasureAllowed;

    /** A violation of the guarantee. */
    public static final class Violated extends Exception {
        private static final long serialVersionUID = 1L;

        public Violated(String message) {
            super(message);
        }
    }

    public AdviceWorks(SimulatedWorld world) {
        this.world = world;
    }

    /**
     * Returns the apply that a plan advises when it is refused because volumes are lost, objects may be orphans, or a hazard needs
     * consent.
     */
    public static Optional<Operation> advisedConsent(TrialResult refused) {
        String volumes = refused.planDiagnostics().stream()
                .filter(text -> text.startsWith(VolumeMonitor.LOST) || text.startsWith(ProviderObjectsTracked.ORPHAN))
                .flatMap(text -> REPLACE.matcher(text).results())
                .map(match -> match.group(1))
                .distinct()
                .collect(Collectors.joining(","));
        String hazards = String.join(",", refusingHazards(refused));
        return refused.shape()
                .filter(_ -> !(volumes + hazards).isEmpty())
                .map(shape -> volumes.isEmpty() ? shape.with("accept", hazards) : shape.with("replace", volumes))
                .map(refused.operation()::withShape);
    }

    /** Returns the IDs of the hazards for which a plan was refused, and which the user can accept. */
    static List<String> refusingHazards(TrialResult result) {
        return result.planDiagnostics().stream()
                .flatMap(text -> ACCEPT.matcher(text).results())
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    /** Notes what a disaster has left, for which skep is not to blame. */
    public void afterDisaster() {
        swarmsOnDisk = swarmsOnDisk();

        secretMustSurvive =
                world.swarms().stream().filter(AdviceWorks::hasSecret).anyMatch(this::canBeSaved);
    }

    private boolean canBeSaved(FakeSwarm swarm) {
        List<FakeEngine> intact = engines()
                .filter(engine -> swarm.equals(engine.swarm())
                        && swarm.isManager(engine.member().nodeId()))
                .filter(engine -> !engine.member().state().equals("error"))
                .toList();
        long managers = UnlockKeyOperator.managerCount(swarm);
        if (swarm.unlockKey().isEmpty() || managers == 1) {
            return !intact.isEmpty();
        }
        // Docker cannot force a new cluster on an autolocked manager, so the managers must still form a quorum.
        return intact.stream()
                        .filter(engine ->
                                engine.address().equals(engine.member().advertiseAddress()))
                        .count()
                > managers / 2;
    }

    /** Notes that a backup, which has the secret, is being restored. */
    public void expectSecret() {
        secretMustSurvive = true;
    }

    /** Notes that the user wants everything destroyed. */
    public void allowErasure() {
        erasureAllowed = true;
    }

    /** Checks that a command or another step left a Raft log of every swarm that had one. */
    public void checkNothingErased() throws Violated {
        Set<String> before = swarmsOnDisk;
        swarmsOnDisk = swarmsOnDisk();
        if (!erasureAllowed && !swarmsOnDisk.containsAll(before)) {
            throw new Violated("the only copy of a swarm was erased: " + before + " became " + swarmsOnDisk);
        }
    }

    /** Checks that all hosts form one working swarm, which has the secret if any manager could have supplied it. */
    public void checkConverged(TopologyShape shape) throws Violated {
        List<FakeSwarm> swarms =
                new ArrayList<>(engines().map(FakeEngine::swarm).distinct().toList());
        if (swarms.size() != 1
                || swarms.getFirst() == null
                || !swarms.getFirst().hasLeader()) {
            throw new Violated("the hosts do not form one swarm with a leader");
        }
        FakeSwarm swarm = swarms.getFirst();
        Map<String, String> expected = new TreeMap<>();
        shape.hosts()
                .forEach(
                        (host, role) -> expected.put(world.engine(host).member().nodeId(), role + " ready"));
        Map<String, String> nodes = new TreeMap<>();
        swarm.objects("nodes")
                .forEach(node -> nodes.put(
                        node.path("ID").asString(),
                        node.at("/Spec/Role").asString() + " "
                                + node.at("/Status/State").asString()));
        if (!nodes.equals(expected) || nodes.size() != shape.hosts().size()) {
            throw new Violated("the nodes are " + nodes + ", but the hosts are " + expected);
        }
        if (swarm.objects("services").size() != shape.services().size()) {
            throw new Violated("services are missing");
        }
        if (!hasSecret(swarm)) {
            if (secretMustSurvive) {
                throw new Violated("the swarm lost a secret that a manager or the backup still had");
            }
            swarm.makeByHand("secrets", EngineJson.object().put("Name", SECRET));
        }
    }

    private static boolean hasSecret(FakeSwarm swarm) {
        return swarm.objects("secrets").stream()
                .anyMatch(secret -> secret.at("/Spec/Name").asString().equals(SECRET));
    }

    private Set<String> swarmsOnDisk() {
        Set<String> ids = new TreeSet<>();
        engines().forEach(engine -> ids.addAll(engine.directory().swarmIds()));
        return ids;
    }

    private Stream<FakeEngine> engines() {
        return world.names().stream().map(world::engine);
    }
}
