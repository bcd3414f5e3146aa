package io.skep.swarm.image.build;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.image.ArchiveLoads;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import java.util.List;
import java.util.Optional;

/**
 * Leaves the nodes with those of a service's built or archived images that a release runs or can be rolled back to. This step
 * follows the rollout, because until then the swarm may go back. A failure only warns, because the release is out.
 *
 * @param spec the service's {@code image} if skep builds it, and whether its previous one may be from an archive
 */
public record PruneImages(Address address, Entries spec) implements ObjectStep, Step.Removal {
    private static final String ARCHIVED = "archived";

    /** Returns the step for an update that needs it. */
    public static Optional<Step> after(Change.Update update, PlanContext context) {
        Entries spec = Entries.NONE;
        if (ImageType.isUsedBy(update.after())) {
            spec = spec.with("image", update.after().get("image"));
        }
        if (update.setsAttribute("image")
                && ArchiveLoads.mayServe(update.before())
                && context.addresses(Kinds.ENGINE).stream()
                        .map(context::storedSpec)
                        .anyMatch(ArchiveLoads::areRecordedIn)) {
            spec = spec.with(ARCHIVED, Values.bool(true));
        }
        return spec.entries().isEmpty() ? Optional.empty() : Optional.of(new PruneImages(update.address(), spec));
    }

    @Override
    public String title() {
        return "Prune old images of " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        try {
            prune(context, Managers.execute(context, manager -> KeptRelease.withRunning(manager, context.ownership())));
        } catch (RemoteException e) {
            context.warnNow(
                    ProgressWarnings.CLEANUP_INCOMPLETE,
                    "old images are kept, because the services cannot be listed: " + ErrorText.of(e));
        }
        return Entries.NONE;
    }

    private void prune(ApplyContext context, List<SwarmService> releases) throws InterruptedException {
        Optional<ImageOutputs> built = Values.textOf(context.resolve(spec), "image")
                .flatMap(name -> ImageOutputs.find(context, new ImageName(name)));
        boolean isArchived = spec.get(ARCHIVED).equals(Values.bool(true));
        List<EngineLocation> withBuilds = NodeBuilds.locations(context);
        // A silent node prunes its builds when it gets the ones that it has missed.
        List<Address> nodes = context.outputs(Kinds.NODE).keySet().stream()
                .filter(node -> isArchived || withBuilds.contains(EngineLocation.of(node)))
                .filter(node -> !context.reachability(node.host()).isSilent() && !context.isBeingRemoved(node))
                .toList();
        FanOut.map(nodes, context.parallelism(), node -> {
            try {
                // A read-only request fails at once if the host is down. A writable connection would wait for it to
                // boot.
                HostEngines.reader(context, node).version();
                ImagePruner pruner = new ImagePruner(context, HostEngines.api(context, node));
                if (built.isPresent()) {
                    pruner.pruneBuilds(built.get(), releases);
                }
                if (isArchived) {
                    new ArchivedImages(dockerName(), releases).retainWith(pruner);
                }
            } catch (RemoteException e) {
                context.warnNow(
                        ProgressWarnings.CLEANUP_INCOMPLETE,
                        "old images stay on " + node.label() + " until the next rollout: " + ErrorText.of(e));
            }
            return node;
        });
    }
}
