package io.skep.swarm.service;

import io.skep.plans.apply.PreloadStatus;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hook.HookType;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.PlatformCheck;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.supply.ImageCheck;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.warning.ServiceWarnings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves a service's image to a digest during planning, so that the plan names the exact image. It also checks that
 * the eligible nodes can run the image.
 *
 * <ul>
 *   <li>A service whose image name is unchanged keeps its digest, unless {@code resolve_image} is {@code always}.
 *   <li>No registry is asked about an image that skep builds or preloads.
 *   <li>The apply resolves the image instead if no manager exists yet, if {@code resolve_image} or
 *       {@code registry_auth} is unknown, or if an archive that may contain the image has yet to be built.
 * </ul>
 */
record ImagePinner(ReadContext context, Resource desired, RefreshTarget target) {

    /** Returns the image to plan, or {@code PinnedSpec.NONE} to leave the image as the topology writes it. */
    PinnedSpec pin(Observed observed) throws InterruptedException {
        ServiceSpec spec = ServiceSpec.of(desired.spec());
        ImageName image = new ImageName(spec.image().known().orElse(""));
        boolean mayAsk =
                !spec.resolveImage().isUnknown() && !spec.registryAuth().isUnknown();
        if (spec.plainImage().isEmpty() || image.isBuilt() || !mayAsk) {
            return PinnedSpec.NONE;
        }
        ImagePolicy policy = spec.resolveImage().get();
        Optional<ImageName> priorImage =
                target.stored().flatMap(ImagePinner::imageOf).map(stored -> priorImage(stored, image, observed));
        boolean unchanged = priorImage.filter(prior -> prior.isNamed(image)).isPresent();
        boolean imported = priorImage.isEmpty() && observed instanceof Observed.Present;
        PinnedSpec kept = unchanged ? pinTo(priorImage.orElseThrow()) : PinnedSpec.NONE;
        if (unchanged && policy != ImagePolicy.ALWAYS) {
            // With the policy "never", a service normally drops its digest. A stack's service keeps it, because an edit
            // of pull_policy must not restart the service.
            return policy == ImagePolicy.CHANGED || spec.isInStack() ? kept : PinnedSpec.NONE;
        }
        boolean mayBePreloaded =
                policy == ImagePolicy.CHANGED && context.preloadStatus(image.text()) != PreloadStatus.NOT_PRELOADED;
        if (policy == ImagePolicy.NEVER || imported || mayBePreloaded) {
            return PinnedSpec.NONE;
        }
        // If the registry does not answer, the service keeps its digest.
        PinnedSpec resolved = resolve(image, observed);
        return new PinnedSpec(kept.overrides().overlaidWith(resolved.overrides()), resolved.diagnostics());
    }

    /**
     * Returns the image that the service had before this plan, which is normally the stored one.
     *
     * <p>A failed apply stores its image even if the service never received it. So if only one of the stored and the
     * running image has the desired name, the running image is returned. The exception is a stored image that has the
     * desired name and a digest, which always wins.
     */
    private static ImageName priorImage(ImageName stored, ImageName desiredImage, Observed observed) {
        if (stored.hasDigest() && stored.isNamed(desiredImage)) {
            return stored;
        }
        Optional<ImageName> running =
                observed instanceof Observed.Present(Entries values, var _) ? imageOf(values) : Optional.empty();
        return running.filter(image -> image.isNamed(desiredImage) != stored.isNamed(desiredImage))
                .orElse(stored);
    }

    private static Optional<ImageName> imageOf(Entries service) {
        return ServiceSpec.of(service)
                .image()
                .known()
                .filter(text -> !text.isEmpty())
                .map(ImageName::new);
    }

    private static PinnedSpec pinTo(ImageName image) {
        return new PinnedSpec(Entries.NONE.with("image", Values.text(image.text())), List.of());
    }

    private PinnedSpec resolve(ImageName image, Observed observed) throws InterruptedException {
        if (!(Managers.findForRefresh(context) instanceof Managers.SearchResult.Reached reached)) {
            return PinnedSpec.NONE;
        }
        List<Diagnostic> diagnostics = new ArrayList<>();
        EngineReader manager = reached.engine();
        if (keepsArchive(manager, image)) {
            return PinnedSpec.NONE;
        }
        Login login = login(image);
        RegistryAuth auth = login.auth();
        if (observed instanceof Observed.Present(Entries values, var _) && isCurrent(reached, image, auth)) {
            return new PinnedSpec(
                    Entries.NONE.with("image", ServiceSpec.of(values).rawImage()), diagnostics);
        }
        return switch (Registry.lookUp(context, manager, image, auth)) {
            case Registry.LookupResult.Unresolved refusal -> {
                boolean isMissing = refusal.isMissing();
                Optional<ImageName> earlier =
                        !isMissing && replacesImage(observed, image) ? earlierImage(manager, image) : Optional.empty();
                if (earlier.isPresent()) {
                    String outcome = "The service returns to the digest that it last had for that tag.";
                    diagnostics.add(login.explaining(unresolvedWarning(image, refusal, outcome)));
                    yield new PinnedSpec(pinTo(earlier.get()).overrides(), diagnostics);
                }
                Optional<Diagnostic> error =
                        isMissing && replacesImage(observed, image) ? notFound(manager, image) : Optional.empty();
                String outcome = "Tasks start only on nodes that already have the image.";
                diagnostics.add(login.explaining(error.orElseGet(() -> unresolvedWarning(image, refusal, outcome))));
                yield new PinnedSpec(Entries.NONE, diagnostics);
            }
            case Registry.LookupResult.Resolved resolved -> {
                boolean isGlobal = ServiceSpec.of(desired.spec()).mode().isGlobal();
                new PlatformCheck(desired.address(), describeResource(), isGlobal, image, resolved.platforms())
                        .check(context, manager, Placement.of(desired.spec())::isEligible)
                        .ifPresent(diagnostics::add);
                ImageName pinnedImage =
                        image.hasDigest() || resolved.digest().isEmpty() ? image : image.withDigest(resolved.digest());
                yield new PinnedSpec(
                        Entries.NONE.with("image", plannedImage(manager, pinnedImage, observed)), diagnostics);
            }
        };
    }

    /** Returns an error if the nodes cannot get an image that its registry does not have. */
    private Optional<Diagnostic> notFound(EngineReader manager, ImageName image) throws InterruptedException {
        ServiceSpec spec = ServiceSpec.of(desired.spec());
        if (!spec.startsTasksAtOnce() || mayBeSupplied(image)) {
            return Optional.empty();
        }
        try {
            ImageNeed need = ImageNeed.of(spec, /* running= */ "");
            ImageCheck check = new ImageCheck(context, manager);
            return check.obstacle(need, check.lacking(need))
                    .map(obstacle -> Diagnostic.error(
                                    "Image not found", describeResource() + ": " + obstacle.reason() + ".")
                            .withHint(obstacle.cure()));
        } catch (RemoteException _) {
            // The step that brings the image asks the nodes again.
            return Optional.empty();
        }
    }

    /** Returns whether the service is known to have the digest that the name stands for, without a lookup. */
    private boolean isCurrent(Managers.SearchResult.Reached manager, ImageName image, RegistryAuth auth)
            throws InterruptedException {
        Optional<ImageName> running =
                runningImage(manager.engine()).filter(own -> own.hasDigest() && own.isNamed(image));
        return running.isPresent()
                && (image.hasDigest()
                        || Registry.freeDigest(context, manager.host(), image, auth.equals(RegistryAuth.NONE))
                                .equals(running.map(ImageName::digest)));
    }

    /**
     * Returns a tag with the digest that the service last had for it, if the swarm remembers one. Nodes pull by digest, so
     * without the registry they find an earlier release only under its digest.
     */
    private Optional<ImageName> earlierImage(EngineReader manager, ImageName tag) throws InterruptedException {
        try {
            Optional<SwarmService> service = SwarmService.named(manager, ObjectNames.dockerName(desired.address()));
            if (service.isEmpty()) {
                return Optional.empty();
            }
            Stream<String> newestFirst = SwarmTask.ofService(
                            manager, service.get().id())
                    .stream()
                    .sorted(Comparator.comparing(
                            task -> task.createdAt().orElse(Instant.EPOCH), Comparator.reverseOrder()))
                    .map(task -> task.template().image());
            return Stream.concat(Stream.of(service.get().previousImage()), newestFirst)
                    .map(ImageName::new)
                    .filter(image -> image.withoutDigest().equals(tag))
                    .findFirst()
                    .filter(ImageName::hasDigest);
        } catch (RemoteException e) {
            // The plan then warns that the image has no digest.
            return Optional.empty();
        }
    }

    /** Returns whether the service exists and runs another image than this one, apart from the digest. */
    private static boolean replacesImage(Observed observed, ImageName image) {
        return observed instanceof Observed.Present(Entries values, var _)
                && imageOf(values)
                        .filter(running -> !running.withoutDigest().equals(image.withoutDigest()))
                        .isPresent();
    }

    /**
     * Returns whether the apply may push or load the service's image: from an archive, by a hook, or by a provider's resource
     * or a command that the service depends on. A missing image is then only a warning, and the apply checks again.
     */
    private boolean mayBeSupplied(ImageName image) {
        return context.preloadStatus(image.text()) != PreloadStatus.NOT_PRELOADED
                || context.declaresAny(HookType.KIND)
                || desired.dependencies().stream()
                        .anyMatch(dependency -> Kinds.isFromProvider(dependency.kind()) || dependency.is("command"));
    }

    /**
     * Returns whether a stack's service already runs this image from a preloaded archive. The registry is then not
     * queried, even for {@code pull_policy: always}, which many Compose files set. The service has no digest that could
     * be out of date.
     */
    private boolean keepsArchive(EngineReader manager, ImageName image) throws InterruptedException {
        return ServiceSpec.of(desired.spec()).isInStack()
                && context.preloadStatus(image.text()) != PreloadStatus.NOT_PRELOADED
                && runs(manager, image);
    }

    /** @param failure why the credentials could not be read. That matters only if the image cannot be had without them. */
    private record Login(RegistryAuth auth, Optional<String> failure) {
        Diagnostic explaining(Diagnostic problem) {
            return failure.map(reason ->
                            problem.withDetail(problem.detail() + " No credentials were sent: " + reason + "."))
                    .orElse(problem);
        }
    }

    private Login login(ImageName image) throws InterruptedException {
        if (!ServiceSpec.of(desired.spec()).registryAuth().is(true)) {
            return new Login(RegistryAuth.NONE, Optional.empty());
        }
        try {
            return new Login(Registry.authFor(context, image), Optional.empty());
        } catch (RemoteException e) {
            return new Login(RegistryAuth.NONE, Optional.of(FailureMessage.of(e)));
        }
    }

    /**
     * Returns the image value to plan. If the service already runs this digest, returns the observed value, so that
     * pinning alone is not a change.
     */
    private Value plannedImage(EngineReader manager, ImageName pinnedImage, Observed observed)
            throws InterruptedException {
        return observed instanceof Observed.Present(Entries values, var _) && runs(manager, pinnedImage)
                ? ServiceSpec.of(values).rawImage()
                : Values.text(pinnedImage.text());
    }

    /** Returns whether the service is known to have exactly this image. */
    private boolean runs(EngineReader manager, ImageName image) throws InterruptedException {
        return runningImage(manager).filter(image::equals).isPresent();
    }

    private Optional<ImageName> runningImage(EngineReader manager) throws InterruptedException {
        try {
            return SwarmService.named(manager, ObjectNames.dockerName(desired.address()))
                    .map(service -> new ImageName(service.image()));
        } catch (RemoteException e) {
            return Optional.empty();
        }
    }

    private Diagnostic unresolvedWarning(ImageName image, Registry.LookupResult.Unresolved refusal, String outcome) {
        return ServiceWarnings.IMAGE_NOT_RESOLVED
                .about(
                        desired.address(),
                        describeResource() + ": image " + image.text() + " could not be resolved to a digest: "
                                + refusal.reason() + ". " + outcome)
                .withHint(refusal.failure().cure());
    }

    private String describeResource() {
        return desired.address() + (desired.location().isEmpty() ? "" : " (" + desired.location() + ")");
    }
}
