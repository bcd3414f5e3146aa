package io.skep.swarm.volume.copy;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a volume is for: a program, and the path at which that mounts it. A host keeps a note of this beside the data, so
 * that a plan can tell a renamed service from a new one after the state has forgotten the former.
 */
public record VolumeUse(String program, String target) {

    private static final int NOTE_LENGTH = 16;

    public static VolumeUse of(ServiceSpec service, String target) {
        return new VolumeUse(programOf(service), target);
    }

    /** Returns the image's repository. A built image is named after its service, so all of those count as one program. */
    public static String programOf(ServiceSpec service) {
        return service.image()
                .known()
                .map(ImageName::new)
                .filter(image -> !image.isBuilt())
                .map(ImageName::repository)
                .orElse("");
    }

    /** Returns the notes of the services that write to a volume after a plan. */
    public static List<String> notesOf(PlanContext context, String volume) {
        return context.once(Notes.class, () -> Notes.of(context)).byVolume().getOrDefault(volume, List.of());
    }

    /** Returns the path at which a note says that skep has kept an anonymous volume for this service. */
    public static Optional<String> keptPath(String note, Address service) {
        String prefix = keptPrefix(service);
        return Optional.of(note)
                .filter(text -> text.matches(prefix + "([0-9a-f]{2})++"))
                .map(text ->
                        new String(HexFormat.of().parseHex(text.substring(prefix.length())), StandardCharsets.UTF_8));
    }

    /** Hosts store such notes, so they must not change. The path follows in hexadecimal, because no topology has it. */
    private static String keptPrefix(Address service) {
        return "kept-" + Sha256.hex(ObjectNames.dockerName(service)).substring(0, NOTE_LENGTH) + "-";
    }

    private record Notes(Map<String, List<String>> byVolume) {
        static Notes of(PlanContext context) {
            Map<String, List<String>> notes = new HashMap<>();
            for (Address address : context.desiredAddresses(Kinds.SERVICE)) {
                ServiceSpec service = ServiceSpec.of(context.spec(address).orElse(Entries.NONE));
                KeptVolumes.in(context.spec(address).orElse(Entries.NONE))
                        .byPath()
                        .forEach((path, volume) -> notes.computeIfAbsent(volume, _ -> new ArrayList<>())
                                .add(keptPrefix(address)
                                        + HexFormat.of().formatHex(path.getBytes(StandardCharsets.UTF_8))));
                for (ServiceSpec.Mount mount : service.mounts()) {
                    if (!mount.readOnly().is(true)) {
                        mount.source()
                                .known()
                                .ifPresent(source -> mount.target()
                                        .known()
                                        .ifPresent(target -> notes.computeIfAbsent(source, _ -> new ArrayList<>())
                                                .add(VolumeUse.of(service, target)
                                                        .note())));
                    }
                }
            }
            return new Notes(notes);
        }
    }

    /** Returns a digest, which needs no quoting and reveals no sensitive path. Hosts store it, so it must not change. */
    public String note() {
        return Sha256.hex(program + "\n" + target).substring(0, NOTE_LENGTH);
    }
}
