package io.skep.swarm.volume.undeclared;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.order.NeedRule;
import io.skep.plans.order.RequiredOrder;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.writer.WriterUpdate;
import io.skep.swarm.volume.copy.VolumeCopy;
import java.util.List;
import java.util.Map;

/**
 * Makes the anonymous volumes of a service's only task its {@link KeptVolumes}. Nothing is copied. Each volume gets a keeper and a
 * gate, and the service starts again as it is, with those mounts.
 *
 * <p>That takes an update of its own, because Swarm undoes a failed update as a whole. The earlier release would return without
 * its files.
 *
 * @param volumes the volumes' names, by path
 */
public record KeepTaskFiles(Address address, Address host, Entries volumes) implements ObjectStep, Step.Interruptible {

    /** Keeps the files before a node goes out of service, a network is replaced, or a step expects the volume to be in use. */
    public static final class First implements NeedRule {
        @Override
        public List<Diagnostic> require(RequiredOrder order, PlanContext context) {
            for (Node keep : order.steps()) {
                if (keep.step() instanceof KeepTaskFiles) {
                    order.steps().stream().filter(First::waits).forEach(later -> order.require(later, keep));
                }
            }
            return List.of();
        }

        private static boolean waits(Node node) {
            Address address = node.step().address();
            return address.is(Kinds.VOLUME) || (node.isDisruptive() && !address.is(Kinds.SERVICE));
        }
    }

    /** Returns the step for a service that a command restarts, or that a plan has mount its task's volumes. Most need none. */
    public static List<Step> plan(Address service, PlanContext context) {
        Entries before = context.valuesBefore(service).orElse(Entries.NONE);
        List<TaskFiles> found = ImageVolumes.writtenBefore(context).stream()
                .filter(files -> files.service().equals(ObjectNames.dockerName(service)))
                .filter(files -> !files.isKeptBy(ServiceSpec.of(before)))
                .filter(files -> context.isCommand() ? files.matterTo(before) : isMountedAfter(files, service, context))
                .toList();
        return found.isEmpty() || !KeptVolumes.hasSingleTask(ServiceSpec.of(before))
                ? List.of()
                : List.of(new KeepTaskFiles(
                        service,
                        found.getFirst().host(),
                        Values.textEntries(KeptVolumes.of(found).byPath())));
    }

    private static boolean isMountedAfter(TaskFiles files, Address service, PlanContext context) {
        return !(context.change(service) instanceof Change.Delete)
                && files.isKeptBy(ServiceSpec.of(context.spec(service).orElse(Entries.NONE)));
    }

    @Override
    public String title() {
        return "Keep the files of service " + dockerName() + " in "
                + String.join(" and ", volumes.entries().keySet());
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.UpdatesNode(host.node()), new Effect.StopsTasks(address, TaskStop.RESTART));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        KeptVolumes kept = new KeptVolumes(Values.textMapOf(Entries.NONE.with("volumes", volumes), "volumes"));
        for (String volume : kept.byPath().values()) {
            hold(context, volume);
        }
        Managers.execute(context, manager -> mount(context, manager, kept));
        try {
            SwarmService after = Managers.execute(context, manager -> SwarmService.require(manager, dockerName()));
            new ConvergeService(address, ServiceDocument.read(after.json(), Entries.NONE, Map.of(), Map.of()))
                    .await(context);
        } catch (ConvergenceException failure) {
            // The next step may be the repair, and it waits for the service anyway.
            context.progress("the files are kept, but the service did not come up: " + failure.getMessage());
        }
        return Entries.NONE;
    }

    /** Swarm removes an ended task's anonymous volume unless another container has it, which the keeper then does. */
    private void hold(ApplyContext context, String volume) throws RemoteException, InterruptedException {
        VolumeCopy copy = VolumeCopy.on(context, host, volume);
        if (copy.read(context).generation() == 0) {
            long generation = context.now().getEpochSecond();
            copy.run(context, "mark", generation, Snapshot.firstSeries(generation, List.of()));
        }
        String node = NodeDocument.requiredId(context, host.node());
        Managers.execute(
                context,
                manager -> manager.updateNode(node, spec -> {
                    spec.withObjectProperty("Labels").put(LocalVolumeSpec.gate(volume), "true");
                    return spec;
                }));
    }

    @RequiresEffect(Effect.StopsTasks.class)
    private boolean mount(ApplyContext context, EngineApi manager, KeptVolumes kept)
            throws RemoteException, InterruptedException {
        SwarmService service = SwarmService.require(manager, dockerName());
        return new WriterUpdate(context, manager, service).send(spec -> {
            kept.writeTo(spec);
            kept.byPath().values().stream()
                    .map(LocalVolumeSpec::constraint)
                    .filter(constraint -> !TaskTemplate.of(spec).constraints().contains(constraint))
                    .forEach(spec.withArray("/TaskTemplate/Placement/Constraints")::add);
            return spec;
        });
    }
}
