package io.skep.swarm.service.hold;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.release.Hold;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.network.Networks;
import io.skep.swarm.secret.ContentType;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.release.HeldValues;
import io.skep.swarm.service.release.HeldValues.Held;
import io.skep.swarm.service.release.HeldValues.Image;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * A service of a stack that is rolled back, with the values that the user has not changed since.
 *
 * @param spec the topology's spec with those values, but with the topology's image
 * @param image the images of the two releases, if the rolled-back one has changed the service
 * @param goodImage the image to give the service while {@code image} is held
 * @param dropsValue whether the user has changed a value that was held until now
 */
record HeldService(
        Address address, Entries spec, List<Held> values, Optional<Image> image, Value goodImage, boolean dropsValue) {

    /**
     * Reads the services of one stack.
     *
     * @param latest the services of the last release that ran whole
     */
    record Reader(
            Hold hold,
            long rollback,
            List<SwarmService> latest,
            PlanContext draft,
            HoldBasis basis,
            ReadContext reads,
            EngineReader manager,
            ImageVersions images) {

        /**
         * Reads a service.
         *
         * @param written its spec in the topology; empty if the user has removed it
         * @param good the service as the rollback has left it; empty if the rollback has not taken it back
         */
        HeldService read(Address service, Entries written, Optional<SwarmService> good)
                throws RemoteException, InterruptedException {
            Entries stored = basis.spec(service);
            Optional<HeldValues> note = HeldValues.in(stored);
            // Once an apply has stored a note of this rollback, the stored spec has the good values.
            boolean isFirst = hold.services().containsKey(service)
                    && note.filter(found -> found.rollback() == rollback).isEmpty();
            Optional<SwarmService> running = SwarmService.named(manager, ObjectNames.dockerName(service));
            Entries planned = draft.spec(service).orElse(stored);
            List<SwarmService> undone = undoneVersions(service, running);
            Entries bad = badSpec(service, planned, undone);
            Optional<Value> goodImage = good.map(found -> imageOf(found, running, planned, stored));

            Optional<Image> image = note.flatMap(HeldValues::image);
            if (isFirst) {
                // The topology may still have what an earlier rollback took back, or have returned to the release
                // before a failed one.
                Image last = images.describe(service, ServiceSpec.of(bad).rawImage(), goodImage);
                Optional<Image> heldBefore = image.filter(Image::isHeld)
                        .map(held -> images.describe(service, Values.text(held.bad()), goodImage));
                Stream<String> earlier = Stream.concat(
                        heldBefore.map(Image::bad).stream(),
                        undone.stream().filter(_ -> good.isPresent()).map(SwarmService::image));
                // This rollback may restore the image that an earlier one took back. That is no edit of the topology.
                Optional<Image> restored = image.filter(Image::isHeld)
                        .filter(held -> images.judge(service, held) == ImageVersions.Version.ROLLED_BACK)
                        .flatMap(_ -> goodImage)
                        .map(name -> images.describe(service, name, goodImage));
                image = Stream.concat(
                                Stream.of(last),
                                earlier.map(name -> images.describe(service, Values.text(name), goodImage)))
                        .filter(Image::isHeld)
                        .filter(candidate -> images.judge(service, candidate) == ImageVersions.Version.ROLLED_BACK)
                        .findFirst()
                        .or(() -> restored)
                        .or(() -> heldBefore.filter(held -> held.isHeld() && !last.isHeld()))
                        .or(() -> Optional.of(last));
            }
            String goodName = image.map(Image::good).orElse("");
            Value keptImage = goodImage
                    .filter(found -> ImageVersions.isSame(images.identify(found), goodName))
                    .orElse(ServiceSpec.of(stored).rawImage());
            if (good.isEmpty() || written.equals(Entries.NONE)) {
                return new HeldService(service, written, List.of(), image, keptImage, /* dropsValue= */ false);
            }

            ValueMerge merge = new ValueMerge(written, planned, stored, valuesOf(good.get(), planned), digests());
            List<SortedMap<ValuePath, Value>> released = new ArrayList<>(List.of(ValuePath.valuesOf(bad)));
            for (SwarmService version : isFirst ? undone : List.<SwarmService>of()) {
                released.add(ValuePath.valuesOf(valuesOf(version, planned)));
            }
            // The spec of an unfinished update still has what that update was to remove.
            boolean hidesRemovals = draft.isPending(service)
                    && !basis.isOverwritten(service)
                    && !hold.unreached().containsKey(service);
            List<Held> noted = note.map(HeldValues::values).orElse(List.of());
            SortedSet<ValuePath> held = merge.departures(path -> {
                boolean isAsReleased = isFirst
                        && (released.stream().anyMatch(values -> merge.isSame(path, values))
                                || merge.followsImage(path)
                                || (hidesRemovals && merge.isRemoved(path)));
                return (isAsReleased || (!noted.isEmpty() && noted.contains(merge.fingerprint(path))))
                        && merge.contentsAt(path).stream().noneMatch(this::hasNewContent);
            });
            return new HeldService(
                    service,
                    merge.merge(held),
                    held.stream().map(merge::fingerprint).toList(),
                    image,
                    keptImage,
                    isFirst ? merge.revertsAny(released.getFirst()) : held.size() < noted.size());
        }

        /** Returns the versions of a service that the swarm remembers from before the rollback. After a fix, its previous spec is none of them. */
        private List<SwarmService> undoneVersions(Address service, Optional<SwarmService> running) {
            Stream<SwarmService> previous = running.stream()
                    .filter(found ->
                            !basis.isOverwritten(service) && found.json().has("PreviousSpec"))
                    .map(found -> new SwarmService(
                            EngineJson.object().set("Spec", found.json().get("PreviousSpec"))));
            return Stream.concat(
                            latest.stream().filter(kept -> kept.name().equals(ObjectNames.dockerName(service))),
                            previous)
                    .toList();
        }

        /** Returns the spec of the rolled-back release. If nothing tells it, all that the topology has counts as that release's. */
        private Entries badSpec(Address service, Entries planned, List<SwarmService> undone) {
            Entries bad = hold.unreached().getOrDefault(service, basis.spec(service));
            boolean isUntold = Values.boolOf(hold.services().getOrDefault(service, Entries.NONE), "unreached")
                            .orElse(false)
                    && !hold.unreached().containsKey(service);
            if (isUntold || bad.equals(Entries.NONE)) {
                return planned;
            }
            // A map that is sensitive as a whole has one digest, so its entries must come from elsewhere.
            Entries recalled = HiddenValues.recall(bad, planned, digests());
            for (SwarmService version : undone) {
                recalled = HiddenValues.recall(recalled, HiddenValues.valuesOf(version, planned), digests());
            }
            return Parts.mapEntries(
                    recalled,
                    (attribute, value) ->
                            value instanceof Value.Masked && Values.revealed(planned.get(attribute)) instanceof Entries
                                    ? planned.get(attribute)
                                    : value);
        }

        private boolean hasNewContent(Address content) {
            boolean isEdited = basis.isOverwritten(content)
                    ? basis.differs(content, ContentType.CONTENT.stream())
                    : draft.change(content) instanceof Change.Replace;
            return isEdited
                    || (hold.contents().containsKey(content)
                            && !basis.name(content)
                                    .equals(Optional.of(hold.contents().get(content))));
        }

        private Entries valuesOf(SwarmService service, Entries planned) throws RemoteException, InterruptedException {
            ServiceSpec spec = ServiceSpec.of(planned);
            Entries values = ServiceDocument.read(
                    service.json(),
                    planned,
                    Networks.referencesById(
                            manager,
                            reads,
                            spec.networkReferences(),
                            service.template().networkIds()),
                    ServiceReferences.contentReferencesById(reads, spec));
            return KeptVolumes.withoutNewlyKept((Entries) OpaqueValues.reveal(values), planned);
        }

        /** A refresh reports no digest if the stored image has none, so one would be a difference. */
        private static Value imageOf(
                SwarmService good, Optional<SwarmService> running, Entries planned, Entries stored) {
            ImageName image = new ImageName(good.image());
            if (Stream.of(planned, stored)
                    .anyMatch(spec -> OpaqueValues.isSecret(ServiceSpec.of(spec).rawImage()))) {
                return HiddenValues.hide(Values.text(image.withoutDigest().text()));
            }
            boolean needsDigest =
                    new ImageName(ServiceSpec.of(stored).plainImage().orElse("")).hasDigest()
                            || !running.map(SwarmService::image).equals(Optional.of(image.text()));
            return Values.text((needsDigest ? image : image.withoutDigest()).text());
        }

        private SecretDigest digests() {
            return new SecretDigest(reads.ownership().lineage());
        }
    }

    boolean holdsImage() {
        return image.filter(Image::isHeld).isPresent();
    }
}
