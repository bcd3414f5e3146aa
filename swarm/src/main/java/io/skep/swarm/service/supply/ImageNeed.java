package io.skep.swarm.service.supply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.List;

/**
 * The image that a service's next tasks need, and the rules by which Swarm picks their nodes.
 *
 * @param usesCredentials whether skep sends this machine's credentials for the image's registry
 */
public record ImageNeed(ImageName image, Placement placement, boolean usesCredentials) {

    /**
     * Returns the need of a service as the swarm has it, or is about to get it.
     *
     * @param storedSpec the service's spec in the state, because the swarm does not know {@code registry_auth}
     */
    public static ImageNeed of(SwarmService service, Entries storedSpec) {
        return new ImageNeed(
                new ImageName(service.image()),
                Placement.of(service),
                ServiceSpec.of(storedSpec).registryAuth().is(true));
    }

    /** Returns the need of a running service. One that skep does not manage gets no credentials. */
    public static ImageNeed of(ReadContext context, SwarmService service) {
        boolean usesCredentials = context.findByOutput(Kinds.SERVICE, SwarmService.ID, service.id()).stream()
                .anyMatch(address -> context.observed(address) instanceof Observed.Present present
                        && ServiceSpec.of(present.values()).registryAuth().is(true));
        return new ImageNeed(new ImageName(service.image()), Placement.of(service), usesCredentials);
    }

    /**
     * Returns the need of a service once it has a spec. It keeps its image if the spec has none, and its digest if the spec has the
     * same name.
     *
     * @param running the image that the service has now, or an empty string
     */
    public static ImageNeed of(ServiceSpec spec, String running) {
        ImageName current = new ImageName(running);
        ImageName image = spec.image()
                .known()
                .map(ImageName::new)
                .filter(name -> !name.text().isEmpty() && !name.equals(current.withoutDigest()))
                .orElse(current);
        return new ImageNeed(image, Placement.of(spec), spec.registryAuth().is(true));
    }

    /** Returns this machine's present credentials. Without any, the swarm keeps those that it has. */
    public RegistryAuth auth(ReadContext context) throws InterruptedException {
        try {
            return usesCredentials && !image.isBuilt() ? Registry.authFor(context, image) : RegistryAuth.NONE;
        } catch (RemoteException e) {
            context.warnNow(
                    ServiceWarnings.IMAGE_NOT_RESOLVED,
                    "no registry credentials are sent for " + image.text() + ": " + FailureMessage.of(e));
            return RegistryAuth.NONE;
        }
    }

    /** Returns the nodes that Swarm may pick, except those that skep cannot ask or does not manage. */
    public List<Address> nodesAmong(ReadContext context, List<NodeView> members) {
        return members.stream()
                .filter(member -> Placement.isSchedulable(member) && placement.capacityOf(member) > 0)
                .flatMap(member -> NodeOutputs.answeringNodeWithId(context, member.id()).stream())
                .sorted()
                .toList();
    }
}
