package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.supply.ImageDelivery;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Pulls the services' current images on a node, protects them from pruning, and then releases those that no rollback needs. */
record KeepImages(Address address, Entries spec) implements ClusterStep.OnHost, Step.Interruptible, Step.Removal {
    @Override
    public String title() {
        return "Keep images on " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        KeptImagesSpec desired = KeptImagesSpec.of(context.resolve(spec));
        Map<Address, ImageName> images =
                Managers.execute(context, manager -> desired.currentImages(manager, context, address.node()));
        EngineApi engine = HostEngines.api(context, address);
        Set<String> existing = new HashSet<>(ImageKeeper.namesOn(engine));
        Set<String> needed = new HashSet<>();
        List<String> failures = new ArrayList<>();
        for (Map.Entry<Address, ImageName> image : images.entrySet()) {
            try {
                ImageKeeper keeper = fetch(context, engine, image.getValue(), desired.usesCredentials(image.getKey()));
                needed.add(keeper.name());
                if (existing.add(keeper.name())) {
                    keeper.createOn(engine);
                }
            } catch (RemoteException e) {
                if (e.retryable() && !(e instanceof EngineError)) {
                    throw e;
                }
                // One registry's refusal must not leave the other services without their images.
                failures.add(image.getKey() + " (" + ErrorText.of(e) + ")");
            }
        }
        if (!failures.isEmpty()) {
            throw notKept(failures);
        }
        needed.addAll(keepersForRollbacks(context, engine, desired));
        ImageKeeper.removeAllExcept(engine, needed);
        return Entries.NONE;
    }

    private static List<String> keepersForRollbacks(ApplyContext context, EngineApi engine, KeptImagesSpec desired)
            throws RemoteException, InterruptedException {
        List<String> names =
                desired.addresses().stream().map(ObjectNames::dockerName).toList();
        List<String> keepers = new ArrayList<>();
        for (SwarmService kept :
                Managers.execute(context, manager -> KeptRelease.allServices(manager, context.ownership()))) {
            if (names.contains(kept.name())) {
                ImageKeeper.of(engine, new ImageName(kept.image()))
                        .map(ImageKeeper::name)
                        .ifPresent(keepers::add);
            }
        }
        return keepers;
    }

    private ImageKeeper fetch(ApplyContext context, EngineApi engine, ImageName image, boolean withCredentials)
            throws RemoteException, InterruptedException {
        if (!image.isBuilt()) {
            ImageDelivery.to(context, address.node(), image, withCredentials);
        }
        return ImageKeeper.of(engine, image)
                .orElseThrow(
                        () -> new RemoteException("the engine does not have " + image.text(), /* retryable= */ false));
    }

    private RemoteException notKept(List<String> failures) {
        String problem = address.label() + " cannot keep the image of " + String.join(", nor of ", failures);
        return new RemoteException(problem, /* retryable= */ false)
                .advising(NextStep.manual(
                        "Check that the node reaches the registry, and run `docker login` on this machine."
                                + " If the node cannot have the image, exclude it with the service's constraints or platforms,"
                                + " or remove keep_image."));
    }
}
