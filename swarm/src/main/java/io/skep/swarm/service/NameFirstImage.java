package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.build.ImageSearch;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.supply.ImageDelivery;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.List;
import java.util.Optional;

/**
 * Moves a service from an archive's tag to the {@linkplain RebuiltTags#ofFirst name of the image that it runs}, before its first
 * rebuild is rolled out. The tag has the new image by then, so a release that failed could not go back to it.
 *
 * @param spec the service's spec in the state, with that name as its image
 */
public record NameFirstImage(Address address, Entries spec) implements ObjectStep, Step.Interruptible {

    static Optional<Step> before(Change.Update update, PlanContext context) {
        ImageName after =
                new ImageName(ServiceSpec.of(update.after()).plainImage().orElse(""));
        String tag = RebuiltTags.original(after.text());
        ServiceSpec running = ServiceSpec.of(update.before());
        boolean leavesTag = RebuiltTags.isBuild(after.text())
                && running.plainImage()
                        .map(ImageName::new)
                        .filter(image -> !image.hasDigest() && image.qualified().equals(new ImageName(tag).qualified()))
                        .isPresent();
        if (!leavesTag || !running.startsTasksAtOnce() || !ServiceUpdate.canGoBack(update, context)) {
            return Optional.empty();
        }
        Entries spec = Parts.withoutValues(context.storedSpec(update.address()), OpaqueValues::containsSecret)
                .with("replicas", Value.NOTHING)
                .with("image", Values.text(RebuiltTags.ofFirst(tag)));
        return Optional.of(new NameFirstImage(update.address(), spec));
    }

    @Override
    public String title() {
        return "Pin service " + dockerName() + " to its present image";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.StopsTasks(address, TaskStop.RESTART));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.execute(context, manager -> rename(context, manager))) {
            new ConvergeService(address, spec).await(context);
        }
        return Entries.NONE;
    }

    @RequiresEffect(Effect.StopsTasks.class)
    private boolean rename(ApplyContext context, EngineApi manager) throws RemoteException, InterruptedException {
        SwarmService service = SwarmService.require(manager, dockerName());
        ImageName first = new ImageName(ServiceSpec.of(spec).image().get());
        // A service that does not work has nothing to go back to, and its fix must not wait for it.
        boolean works = !service.hasUnfinishedUpdate()
                && SwarmTask.ofService(manager, service.id()).stream()
                        .filter(SwarmTask::shouldRun)
                        .allMatch(task -> task.state().equals("running"));
        if (!works
                || service.image().contains("@")
                || RebuiltTags.isBuild(service.image())
                || ImageSearch.run(context, first).source().isEmpty()) {
            return false;
        }
        ImageDelivery.toEligibleNodes(
                context, manager, new ImageNeed(first, Placement.of(service), /* usesCredentials= */ false));
        return new WriterUpdate(context, manager, service).send(document -> {
            document.withObject("/TaskTemplate/ContainerSpec").put("Image", first.text());
            return document;
        });
    }
}
