package io.skep.swarm.volume;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The paths that an image declares with {@code VOLUME}, and at which a service with a declared volume has no mount. The engine gives
 * each task a new anonymous volume there, even below a mount, and that is neither moved nor backed up.
 *
 * @param uncovered such paths by service, as a plan configures it
 * @param written the anonymous volumes to which running tasks have written
 */
public record ImageVolumes(Map<Address, List<String>> uncovered, List<Written> written) {

    /**
     * An anonymous volume that holds a task's files.
     *
     * @param service the service's name in the swarm
     * @param volume the anonymous volume's name
     */
    public record Written(String service, Address host, String volume, String path) {

        public String advice() {
            return "Copy the files out of the volume " + volume + " on " + host.label()
                    + " before the task is replaced. " + remedy(path);
        }
    }

    /** Returns the service's uncovered paths, or empty if this engine does not have the image. */
    public static Optional<List<String>> read(EngineReader engine, ServiceSpec service)
            throws RemoteException, InterruptedException {
        ImageName image = new ImageName(service.image().known().orElse(""));
        List<String> targets = service.mounts().stream()
                .map(mount -> clean(mount.target().known().orElse("")))
                .toList();
        if (!image.isWellFormed()) {
            return Optional.empty();
        }
        return ImageView.find(engine, image)
                .map(found -> found.volumes().stream()
                        .map(ImageVolumes::clean)
                        .filter(path -> !targets.contains(path))
                        .sorted()
                        .toList());
    }

    private static String clean(String path) {
        return ("/" + path).replaceAll("/+", "/").replaceFirst("(.)/$", "$1");
    }

    public static String risk(String service, String path) {
        return "The image of " + service + " declares the VOLUME " + path + ", and no mount has that target."
                + " What a task writes there goes to an anonymous volume, which is not backed up or moved, and is lost with the task.";
    }

    public static String remedy(String path) {
        String target = "target = " + ValuePrinter.quote(path);
        return "Give the mount of a declared volume " + target + ". If those files can be lost, add mount { " + target
                + " }.";
    }
}
