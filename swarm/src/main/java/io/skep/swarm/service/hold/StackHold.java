package io.skep.swarm.service.hold;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.release.Hold;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.image.build.ImageType;
import io.skep.swarm.service.hold.ImageVersions.Version;
import io.skep.swarm.service.release.HeldValues;
import io.skep.swarm.service.release.HeldValues.Image;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The hold of one stack: whether new code ends it, and otherwise the spec that each service gets.
 *
 * @param services the stack's services in the topology and in the state
 * @param staying those that the rollback has left with the later release, although they had an earlier one
 * @param migrations the jobs whose images have come with a release
 */
record StackHold(
        Hold hold,
        long rollback,
        List<HeldService> services,
        Set<Address> staying,
        Set<Address> migrations,
        Topology topology,
        PlanContext draft,
        HoldBasis basis,
        ImageVersions images) {

    /** Returns the stack's services as the plan is to leave them, or none if the hold ends. */
    List<Resource> revise() {
        if (hasNewCode()) {
            return List.of();
        }
        List<Resource> revised = declared().map(this::revise).toList();
        boolean holdsAny = revised.stream()
                        .flatMap(service -> HeldValues.in(service.spec()).stream())
                        .anyMatch(HeldValues::holdsAny)
                || !HoldRules.awaitingRemoval(hold, draft).isEmpty();
        return holdsAny ? revised : List.of();
    }

    private Stream<HeldService> declared() {
        return services.stream().filter(service -> topology.resources().containsKey(service.address()));
    }

    /**
     * If code was rolled back, only its successor counts. So a new version of another image, such as a cache's, does not bring it
     * back. If only settings were, the code of the services that they are for counts.
     */
    private boolean hasNewCode() {
        List<HeldService> code = declared()
                .filter(service -> service.image().filter(images::holdsCode).isPresent())
                .toList();
        boolean isReverted = !code.isEmpty() && code.stream().allMatch(service -> is(service, Version.GOOD));
        return isReverted
                || declared()
                        .filter(service -> service.holdsImage()
                                || migrations.contains(service.address())
                                || (code.isEmpty() && !service.values().isEmpty()))
                        .anyMatch(service -> is(service, Version.NEW) || (code.isEmpty() && hasNewRecipe(service)));
    }

    /** A build argument such as a commit's ID changes with any edit. So it counts only if no source was at fault. */
    private boolean hasNewRecipe(HeldService service) {
        return images.buildOf(service.address()).filter(images::hasNewRecipe).isPresent();
    }

    private boolean is(HeldService service, Version version) {
        return service.image()
                .filter(image -> images.judge(service.address(), image) == version)
                .isPresent();
    }

    private boolean isMigration(HeldService service) {
        ServiceSpec spec = ServiceSpec.of(topology.spec(service.address()));
        return spec.mode().isJob() && spec.schedule().isEmpty();
    }

    private Resource revise(HeldService service) {
        Address address = service.address();
        List<HeldService> withSameCode = Stream.concat(Stream.of(service), services.stream())
                .filter(HeldService::holdsImage)
                .filter(other -> images.judge(address, other.image().orElseThrow()) == Version.ROLLED_BACK)
                .toList();
        Optional<HeldService> holder = withSameCode.stream()
                .filter(other -> images.haveSameArguments(address, other.address()))
                .findFirst();
        // With other arguments, the same source may give another program, of which there is no good build.
        boolean waits = isMigration(service)
                ? !withSameCode.isEmpty() || is(service, Version.ROLLED_BACK)
                : !withSameCode.isEmpty() && holder.isEmpty() && !draft.isStored(address);
        List<String> idle = new ArrayList<>(idleVolumes(service));
        idle.addAll((holder.isPresent() || waits) ? idleBuild(address) : List.of());

        Entries spec = service.spec();
        Optional<Image> image = service.image();
        if (holder.isPresent() && !waits && (holder.get().address().equals(address) || !keepsItsImage(address))) {
            spec = spec.with("image", holder.get().goodImage());
            image = holder.get().image();
        } else if (holder.isPresent()
                && !waits
                && images.buildOf(address).filter(basis::isOverwritten).isPresent()) {
            // The latest build is that of a fix.
            spec = spec.with("image", ServiceSpec.of(basis.spec(address)).rawImage());
        } else if (image.isPresent() && !waits) {
            image = Optional.of(images.describe(address, images.planned(address), Optional.empty()));
        }
        return dependingOnReferences(Objects.requireNonNull(topology.resources().get(address))
                .withSpec(new HeldValues(rollback, service.values(), image, waits, idle, service.dropsValue() && !waits)
                        .addTo(spec)));
    }

    /** A rollback leaves some services with the later image, such as one that it has added. No other may get that image. */
    private boolean keepsItsImage(Address service) {
        Entries stored = basis.spec(service);
        boolean goesOn = draft.observed(service) instanceof Observed.Present
                && !(draft.change(service) instanceof Change.Replace);
        Image own = images.describe(service, ServiceSpec.of(stored).rawImage(), Optional.empty());
        return (goesOn || staying.contains(service))
                && draft.isStored(service)
                && images.judge(service, own) == Version.ROLLED_BACK;
    }

    /** A volume whose mount is rolled back keeps its place, so that the service finds its data there when the hold ends. */
    private List<String> idleVolumes(HeldService service) {
        return draft.dependencies(service.address()).stream()
                .filter(volume -> volume.is(Kinds.VOLUME) && draft.isStored(volume))
                .filter(_ -> service.values().stream().anyMatch(HeldValues.Held::isMount))
                .map(Address::toString)
                .toList();
    }

    /** Returns the image resource of a service, unless something outside the stack needs its next build. */
    private List<String> idleBuild(Address service) {
        List<Address> members = services.stream().map(HeldService::address).toList();
        return images.buildOf(service).stream()
                .filter(build -> Address.ofKind(topology.resources(), Kinds.SERVICE).values().stream()
                        .filter(user -> ImageType.referencedBy(user.spec()).contains(build))
                        .allMatch(user -> members.contains(user.address())))
                .map(Address::toString)
                .toList();
    }

    /** A held value may name a network or a secret that the topology's version of the service does not use. */
    private Resource dependingOnReferences(Resource service) {
        ServiceSpec spec = ServiceSpec.of(service.spec());
        List<Address> references = new ArrayList<>(spec.networks());
        references.addAll(spec.contents());
        references.retainAll(topology.resources().keySet());
        return service.dependingOn(references);
    }
}
