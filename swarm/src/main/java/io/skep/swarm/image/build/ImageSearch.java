package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.image.transfer.ImageSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of looking for an image on its builder and then on the nodes.
 *
 * @param failures why some engines could not be asked
 * @param askedAllNodes whether every node answered, except silent ones as long as the builder can replace their copies
 */
record ImageSearch(Optional<ImageSource> source, List<String> failures, boolean askedAllNodes) {
    static ImageSearch run(ReadContext context, ImageName image, ImageOutputs built) throws InterruptedException {
        if (built.builder().equals(EngineLocation.SIMULATED)) {
            return new ImageSearch(
                    Optional.of(new ImageSource(List.of(built.builder()), image, built.platform())), List.of(), true);
        }
        List<EngineLocation> nodes = NodeImagesType.locations(context);
        List<EngineLocation> locations = locations(context, built);
        List<String> failures = new ArrayList<>();
        boolean askedAllNodes = true;
        boolean builderAnswers = true;
        for (int index = 0; index < locations.size(); index++) {
            EngineLocation location = locations.get(index);
            try {
                Optional<Platform> platform = new EngineImages(location.reader(context)).platformOf(image);
                if (platform.isPresent()) {
                    ImageSource source =
                            new ImageSource(locations.subList(index, locations.size()), image, platform.get());
                    return new ImageSearch(Optional.of(source), failures, true);
                }
            } catch (RemoteException e) {
                failures.add(ErrorText.of(e));
                builderAnswers &= !location.equals(built.builder());
                askedAllNodes &= !nodes.contains(location) || (builderAnswers && NoAnswerException.isCauseOf(e));
            }
        }
        return new ImageSearch(Optional.empty(), failures, askedAllNodes);
    }

    /** Returns the real engines that may have a build: its builder, and then the nodes whose hosts still exist. */
    static List<EngineLocation> locations(ReadContext context, ImageOutputs built) {
        return built.builder().equals(EngineLocation.SIMULATED)
                ? List.of()
                : Stream.concat(Stream.of(built.builder()), NodeImagesType.locations(context).stream())
                        .distinct()
                        .filter(location -> location.host()
                                .filter(host -> context.outputs(host).entries().isEmpty())
                                .isEmpty())
                        .toList();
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
