package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.image.ImageKeeper;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.supply.ImageDelivery;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.List;

/**
 * Brings a service's next image to every node that Swarm may pick. It changes no service, so if it fails, the old tasks keep running.
 *
 * @param spec the attributes of the service that the plan knows
 */
public record BringImage(Address address, Entries spec)
        implements ObjectStep, Step.Harmless, Step.Preparatory, Step.Interruptible {

    private static final String EARLIER = "earlier";

    /** Returns the step for an image that a service has had, and that is to be used exactly as it is named. */
    public static BringImage of(Address address, ImageNeed need) {
        Placement placement = need.placement();
        return new BringImage(
                address,
                Entries.NONE
                        .with("image", Values.text(need.image().text()))
                        .with(EARLIER, Values.bool(true))
                        .with("resolve_image", Values.text("never"))
                        .with("registry_auth", Values.bool(need.usesCredentials()))
                        .with("constraints", texts(placement.constraints()))
                        .with(
                                "platforms",
                                texts(placement.platforms().stream()
                                        .filter(Platform::isKnown)
                                        .toList())));
    }

    private static Value texts(List<?> items) {
        return Values.texts(items.stream().map(Object::toString).toList());
    }

    @Override
    public String title() {
        return "Bring the image of service " + dockerName() + " to its nodes";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (!Managers.hasNoSwarm(context)) {
            Managers.execute(context, manager -> bring(context, manager));
        }
        return Entries.NONE;
    }

    private ImageNeed bring(ApplyContext context, EngineApi manager) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        ServiceSpec service = ServiceSpec.of(desired);
        if (service.resolveImage()
                .get()
                .shouldResolveOnApply(new ImageName(service.image().get()), "")) {
            service = ServiceSpec.of(ServiceRequestOptions.of(manager, context, address, desired, "")
                    .spec());
        }
        ImageNeed need = ImageNeed.of(service, /* running= */ "");
        ImageDelivery.toEligibleNodes(context, manager, need);
        if (need.image().isBuilt() && spec.get(EARLIER).equals(Values.bool(true))) {
            FanOut.map(
                    need.nodesAmong(context, manager.nodes()),
                    context.parallelism(),
                    node -> protect(context, node, need.image()));
        }
        return need;
    }

    /** A node's {@code node_images} resource protects only the present build. */
    private static Address protect(ApplyContext context, Address node, ImageName build) throws InterruptedException {
        try {
            if (ImageKeeper.of(HostEngines.reader(context, node), build).isPresent()) {
                ImageKeeper.protect(context, HostEngines.api(context, node), build);
            }
        } catch (RemoteException e) {
            context.warnNow(
                    ServiceWarnings.IMAGE_NOT_RESOLVED,
                    "a prune can remove " + build.brief() + " from " + node.label() + ": " + FailureMessage.of(e));
        }
        return node;
    }
}
