package io.skep.cli.scenarios.harness;

import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.fake.FakeSwarm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Notes what disappears from the simulated world while each step runs, and which steps had ended before that one started. It reads no
 * declared effect.
 */
public final class LossMonitor {

    public static final String MACHINE = "machine";
    public static final String PROVIDER_OBJECT = "provider's object";

    /** Something that exists. The name of a machine or a provider's object is one that its successor does not get. */
    public record Asset(String kind, String name) {
        @Override
        public String toString() {
            return kind + " " + name;
        }
    }

    /** An asset that disappeared during a step, with the IDs of the steps that had completed or failed when it started. */
    public record Disappearance(Asset asset, String step, Set<String> completed, Set<String> failed) {}

    private record Running(String step, Set<Asset> assets) {}

    private final List<Disappearance> disappearances = new ArrayList<>();
    private final Set<String> completed = new HashSet<>();
    private final Set<String> failed = new TreeSet<>();
    private Optional<Running> running = Optional.empty();

    /** Returns what disappeared during the last process. */
    public List<Disappearance> disappearances() {
        return List.copyOf(disappearances);
    }

    public void startProcess() {
        disappearances.clear();
        completed.clear();
        failed.clear();
    }

    /** Steps run one at a time, so whatever disappears between a step's start and its end is its doing, or a fault's. */
    public void onEvent(Event event, SimulationHarness harness) {
        if (event instanceof Event.StepStarted started) {
            running = Optional.of(new Running(started.id(), assets(harness)));
        } else if (event instanceof Event.StepCompleted step) {
            endStep(harness);
            completed.add(step.id());
        } else if (event instanceof Event.StepFailed step) {
            endStep(harness);
            failed.add(step.id());
        }
    }

    /** Ends the running step, if there is one. A step that is killed reports no end. */
    public void endStep(SimulationHarness harness) {
        running.ifPresent(step -> {
            Set<Asset> remaining = assets(harness);
            step.assets().stream()
                    .filter(asset -> !remaining.contains(asset))
                    .forEach(asset -> disappearances.add(
                            new Disappearance(asset, step.step(), Set.copyOf(completed), Set.copyOf(failed))));
        });
        running = Optional.empty();
    }

    private static Set<Asset> assets(SimulationHarness harness) {
        Set<Asset> assets = new HashSet<>();
        harness.machines()
                .forEach(machine -> assets.add(new Asset(MACHINE, machine.tag().name() + "#" + machine.number())));
        harness.provider().objects().keySet().forEach(id -> assets.add(new Asset(PROVIDER_OBJECT, id)));
        harness.volumes().withData().forEach(name -> assets.add(new Asset(Kinds.VOLUME, name)));
        for (FakeSwarm swarm : harness.world().swarms()) {
            if (!swarm.over()) {
                names(swarm, "services").forEach(name -> assets.add(new Asset(Kinds.SERVICE, name)));
                // Each version of a secret has a suffix of its own.
                names(swarm, "secrets").forEach(name -> assets.add(new Asset(Kinds.SECRET, name.split("[-_.]", 2)[0])));
            }
        }
        return assets;
    }

    private static Stream<String> names(FakeSwarm swarm, String kind) {
        return swarm.objects(kind).stream()
                .map(object -> object.at("/Spec/Name").asString(""));
    }
}
