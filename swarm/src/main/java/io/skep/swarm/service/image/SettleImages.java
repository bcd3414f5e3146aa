package io.skep.swarm.service.image;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.image.ArchiveLoads;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.build.ImagePruner;
import io.skep.swarm.image.build.ImageType;
import io.skep.swarm.image.build.NodeBuilds;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Leaves the nodes with the images that a service needs after its rollout: they keep the new one, and lose the built or archived ones
 * that no release can return to. It follows the rollout, because until then the swarm may go back to the old image. A failure only
 * warns, because the release is out. The next apply tries again.
 *
 * @param spec the {@code node_images} resources that list the service, its {@code image} if skep builds it, and whether its previous
 *     one may be from an archive
 */
public record SettleImages(Address address, Entries spec) implements ObjectStep, Step.Interruptible, Step.Removal {

    private static final String NODES = "nodes";
    private static final String BUILT = "image";
    private static final String ARCHIVED = "archived";

    /** Matches the attributes of a service that decide which image a node needs. */
    private static final Pattern DECISIVE = Pattern.compile("(image|platforms|constraints)(\\[.*)?");

    /** Returns whether a change of a service may give a node another image to keep. */
    static boolean follows(Change change) {
        return (change instanceof Change.Update update && !update.differences().isEmpty())
                ? update.differences().stream().map(Difference::path).anyMatch(DECISIVE.asMatchPredicate())
                : change.builds();
    }

    /** Returns the step for a service that needs it. */
    public static List<Step> plan(Address service, PlanContext context) {
        Change change = context.change(service);
        List<String> nodes = follows(change) ? keeping(service, context) : List.of();
        Entries spec = nodes.isEmpty() ? Entries.NONE : Entries.NONE.with(NODES, Values.texts(nodes));
        if (change instanceof Change.Update update && ImageType.isUsedBy(update.after())) {
            spec = spec.with(BUILT, update.after().get("image"));
        }
        if (change instanceof Change.Update update
                && update.setsAttribute("image")
                && ArchiveLoads.mayServe(update.before())
                && context.addresses(Kinds.ENGINE).stream()
                        .map(context::storedSpec)
                        .anyMatch(ArchiveLoads::areRecordedIn)) {
            spec = spec.with(ARCHIVED, Values.bool(true));
        }
        return spec.entries().isEmpty() ? List.of() : List.of(new SettleImages(service, spec));
    }

    private static List<String> keeping(Address service, PlanContext context) {
        return context.addresses(Kinds.NODE_IMAGES).stream()
                .filter(node ->
                        KeptServices.of(context.spec(node).orElse(Entries.NONE)).has(service))
                .map(Address::toString)
                .toList();
    }

    List<Address> nodes() {
        return Values.textsOf(spec, NODES).stream().map(Address::parse).toList();
    }

    @Override
    public String title() {
        return nodes().isEmpty()
                ? "Prune old images of " + dockerName()
                : "Keep the image of service " + dockerName() + " on its nodes";
    }

    @Override
    public Entries run(ApplyContext context) throws InterruptedException {
        Optional<ImageName> built = Values.textOf(context.resolve(spec), BUILT).map(ImageName::new);
        boolean isArchived = spec.get(ARCHIVED).equals(Values.bool(true));
        Optional<ImagePruner.Releases> releases =
                built.isPresent() || isArchived ? ImagePruner.Releases.read(context) : Optional.empty();
        List<Address> keeping = nodes();
        // A silent node catches up when it gets the images that it has missed.
        List<Address> answering = context.outputs(Kinds.NODE).keySet().stream()
                .filter(node -> !context.reachability(node.host()).isSilent() && !context.isBeingRemoved(node))
                .map(node -> node.as(Kinds.NODE_IMAGES))
                .toList();
        FanOut.map(answering, context.parallelism(), node -> {
            if (keeping.contains(node)) {
                keepOn(context, node)
                        .forEach(failure ->
                                context.warnNow(ServiceWarnings.IMAGE_NOT_RESOLVED, FailureMessage.of(failure)));
            }
            if (releases.isPresent() && (isArchived || NodeBuilds.areOn(context, node))) {
                pruneOn(context, node, built, isArchived, releases.get());
            }
            return node;
        });
        return Entries.NONE;
    }

    private List<RemoteException> keepOn(ApplyContext context, Address node) throws InterruptedException {
        try {
            KeptServices kept = KeptServices.of(context.resolve(context.plannedSpec(node)));
            return kept.has(address) ? kept.keep(context, node, List.of(address)) : List.of();
        } catch (RemoteException e) {
            return List.of(e);
        }
    }

    private void pruneOn(
            ApplyContext context,
            Address node,
            Optional<ImageName> built,
            boolean isArchived,
            ImagePruner.Releases releases)
            throws InterruptedException {
        try {
            // A read-only request fails at once if the host is down. A writable connection would wait for it to boot.
            HostEngines.reader(context, node).version();
            ImagePruner pruner = new ImagePruner(context, HostEngines.api(context, node));
            if (built.isPresent()) {
                pruner.pruneBuildsOf(built.get(), releases);
            }
            if (isArchived) {
                pruner.pruneArchived(dockerName(), releases);
            }
        } catch (RemoteException e) {
            context.warnNow(
                    ProgressWarnings.CLEANUP_INCOMPLETE,
                    "old images stay on " + node.label() + " until the next rollout: " + FailureMessage.of(e));
        }
    }
}
