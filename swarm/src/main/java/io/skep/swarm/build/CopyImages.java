package io.skep.swarm.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.build.transfer.EngineImages;
import io.skep.swarm.build.transfer.ImageSource;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.manager.HostEngines;
import java.util.List;
import java.util.Set;

/**
 * Copies the images that a node is missing. A node also gets the earlier builds that a service still runs or would roll
 * back to, as far as an engine has them.
 */
record CopyImages(Address address, Entries spec) implements Step {
    @Override
    public Address target() {
        return address.host();
    }

    @Override
    public String title() {
        return "Copy images to " + address.label();
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, address);
        Platform actual = NodeImagesType.platformOf(context, address);
        List<ImageName> present = new EngineImages(engine).built();
        NodeImagesType.NodeImages desired = NodeImagesType.NodeImages.of(spec);
        for (String key : desired.images().entries().keySet()) {
            ImageOutputs image = ImageOutputs.of(context.outputs(Address.parse(key)));
            ImageName current = image.name()
                    .orElseThrow(() -> new UserError(key + " has not been built. Run `skep apply` without -exclude"));
            if (desired.isKeptOff(key, actual)) {
                continue;
            } else if (!actual.canRun(image.platform())) {
                throw new UserError(NodeImagesType.mismatch(key, image.platform(), address, actual) + ". "
                        + NodeImagesType.mismatchHint(image.platform(), actual));
            }
            ImagePruner.Retained retained = image.previous().isPresent()
                    ? ImagePruner.retained(context, image)
                    : new ImagePruner.Retained(Set.of(current), false);
            for (ImageName name : retained.names()) {
                if (!present.contains(name)
                        || (name.equals(current) && !ImageSource.isUsable(engine, name, image.platform()))) {
                    ImageSearch search = ImageSearch.run(context, name, image);
                    if (name.equals(current) || search.source().isPresent()) {
                        search.require(name).copyTo(context, engine);
                    }
                }
            }
            new ImagePruner(context, engine).prune(current.repository(), retained);
        }
        return NodeImagesType.OUTPUTS;
    }
}
