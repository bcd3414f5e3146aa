package io.skep.swarm.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.build.transfer.EngineImages;
import io.skep.swarm.build.transfer.EngineLocation;
import io.skep.swarm.build.transfer.ImageSource;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of looking for an image on its builder and then on the nodes.
 *
 * @param failures why some engines could not be asked
 * @param askedAllNodes whether every node answered
 */
record ImageSearch(Optional<ImageSource> source, List<String> failures, boolean askedAllNodes) {
    static ImageSearch run(ReadContext context, ImageName image, ImageOutputs built) throws InterruptedException {
        if (built.builder().equals(EngineLocation.SIMULATED)) {
            return new ImageSearch(
                    Optional.of(new ImageSource(built.builder(), image, built.platform())), List.of(), true);
        }
        List<EngineLocation> nodes = NodeImagesType.locations(context);
        List<String> failures = new ArrayList<>();
        boolean askedAllNodes = true;
        for (EngineLocation location : Stream.concat(Stream.of(built.builder()), nodes.stream())
                .distinct()
                .toList()) {
            if (location.host()
                    .filter(host -> context.outputs(host).entries().isEmpty())
                    .isPresent()) {
                continue; // the host no longer exists
            }
            try {
                Optional<Platform> platform = new EngineImages(location.reader(context)).platformOf(image);
                if (platform.isPresent()) {
                    return new ImageSearch(
                            Optional.of(new ImageSource(location, image, platform.get())), failures, true);
                }
            } catch (RemoteException e) {
                failures.add(ErrorText.of(e));
                askedAllNodes &= !nodes.contains(location);
            }
        }
        return new ImageSearch(Optional.empty(), failures, askedAllNodes);
    }

    /** Returns the source, or fails with the reason that there is none. */
    ImageSource require(ImageName image) throws RemoteException {
        return source.orElseThrow(() -> new RemoteException(
                "no reachable engine has image " + image.text()
                        + (failures.isEmpty() ? "" : " (" + String.join("; ", failures) + ")")
                        + ". The next apply rebuilds it",
                !askedAllNodes));
    }
}
