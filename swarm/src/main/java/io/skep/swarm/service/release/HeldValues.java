package io.skep.swarm.service.release;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/**
 * What a hold keeps of one service. While the hold lasts, every service of the stack has this note in its spec. So the state gets it
 * together with the values that it explains.
 *
 * @param rollback the number of the rollback that the note follows from
 * @param values the values that stay rolled back, apart from the image
 * @param image the image of the rolled-back release, if that release has changed the service
 * @param waits whether the plan leaves the service as it is, because a change would run the rolled-back code
 * @param idle the addresses of the images and volumes that only the rolled-back release uses. They are neither built nor removed.
 * @param dropsValue whether the plan stops holding a value. The state must learn that even if the service needs no update.
 */
public record HeldValues(
        long rollback, List<Held> values, Optional<Image> image, boolean waits, List<String> idle, boolean dropsValue) {
    private static final String NOTE = "hold";
    private static final SpecReader<HeldValues> READER = SpecReader.of(HeldValues.class);

    /**
     * One value.
     *
     * @param digest the salted digest of what the topology has for it
     */
    public record Held(String path, String digest) {
        public boolean isMount() {
            return path.startsWith("mount");
        }
    }

    /**
     * The two images of a service. A sensitive one is given by its digest.
     *
     * @param code the digest of the code in the bad image, if skep has built it
     * @param good the image that runs in its place; empty if the image is not held
     */
    public record Image(String bad, String code, String good) {
        public boolean isHeld() {
            return !good.isEmpty();
        }
    }

    /** Returns the note of a spec. */
    public static Optional<HeldValues> in(Entries spec) {
        return Values.entriesOf(spec, ResourceState.OUTSIDE_VALUES).get(NOTE) instanceof Entries note
                ? Optional.of(READER.read(note))
                : Optional.empty();
    }

    /** Returns whether a spec has another image than the topology names. */
    public static boolean holdsImage(Entries spec) {
        return in(spec).filter(HeldValues::holdsImage).isPresent();
    }

    public boolean holdsImage() {
        return image.filter(Image::isHeld).isPresent();
    }

    /** Returns whether the service has other values than the topology. */
    public boolean holdsAny() {
        return holdsImage() || !values.isEmpty();
    }

    public List<Address> idleAddresses() {
        return idle.stream().map(Address::parse).toList();
    }

    /** Returns a spec with this note. */
    public Entries addTo(Entries spec) {
        Entries note = Entries.NONE
                .with("rollback", Values.number(rollback))
                .with(
                        "values",
                        new Value.Items(values.stream()
                                .<Value>map(held -> Entries.NONE
                                        .with("path", Values.text(held.path))
                                        .with("digest", Values.text(held.digest)))
                                .toList()))
                .with("image", image.map(HeldValues::toValue).orElse(Value.NOTHING))
                .with("waits", Values.bool(waits))
                .with("idle", Values.texts(idle))
                .with("drops_value", Values.bool(dropsValue));
        return spec.with(
                ResourceState.OUTSIDE_VALUES,
                Values.entriesOf(spec, ResourceState.OUTSIDE_VALUES).with(NOTE, note));
    }

    private static Value toValue(Image image) {
        return Entries.NONE
                .with("bad", Values.text(image.bad))
                .with("code", Values.text(image.code))
                .with("good", Values.text(image.good));
    }
}
