package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.rollout.ServiceRequestOptions;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Optional;

/**
 * Fails before a service is removed if no node can run the image of its replacement. Changes nothing.
 *
 * @param spec the attributes of the replacement that the plan knows; the others may not exist before the removal
 */
public record CheckServiceImage(Address address, Entries spec) implements ObjectStep, Step.Harmless {

    /** Returns the check for a new image that the plan has not resolved. */
    static Optional<Step> before(Change.Replace replace) {
        ServiceSpec after = ServiceSpec.of(replace.after());
        Optional<ImageName> image = after.plainImage().map(ImageName::new);
        boolean hasUnknownSettings =
                after.resolveImage().isUnknown() || after.registryAuth().isUnknown();
        if (image.isEmpty() || image.get().isBuilt() || hasUnknownSettings) {
            return Optional.empty();
        }
        String formerImage = ServiceSpec.of(replace.before()).image().known().orElse("");
        if (!after.resolveImage().get().shouldResolveOnApply(image.get(), formerImage)) {
            return Optional.empty();
        }
        return Optional.of(new CheckServiceImage(
                replace.address(), Parts.withoutValues(replace.after(), OpaqueValues::containsUnknown)));
    }

    @Override
    public String title() {
        return "Check the new image of service " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (!Managers.hasNoSwarm(context)) {
            Entries desired = context.resolve(spec);
            Managers.execute(context, manager -> ServiceRequestOptions.of(manager, context, address, desired, ""));
        }
        return Entries.NONE;
    }
}
