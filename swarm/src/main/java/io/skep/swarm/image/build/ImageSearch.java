package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.image.transfer.EngineImages;
import io.skep.swarm.image.transfer.EngineLocation;
import io.skep.swarm.image.transfer.ImageHolders;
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
public record ImageSearch(Optional<ImageHolders> source, List<String> failures, boolean askedAllNodes) {

    /** Looks for any image. A built one may also be on its builder. */
    public static ImageSearch run(ReadContext context, ImageName image) throws InterruptedException {
        Optional<ImageOutputs> built = ImageOutputs.find(context, image);
        return built.isPresent()
                ? run(context, image, built.get())
                : run(context, image, nodes(context).toList(), Optional.empty());
    }

    static ImageSearch run(ReadContext context, ImageName image, ImageOutputs built) throws InterruptedException {
        if (built.builder().equals(EngineLocation.SIMULATED)) {
            return new ImageSearch(
                    Optional.of(new ImageHolders(List.of(built.builder()), image, built.platform())), List.of(), true);
        }
        return run(context, image, locations(context, built), Optional.of(built.builder()));
    }

    private static Stream<EngineLocation> nodes(ReadContext context) {
        return context.outputs(Kinds.NODE).keySet().stream()
                .filter(node -> !context.reachability(node.host()).isSilent())
                .map(EngineLocation::of);
    }

    private static ImageSearch run(
            ReadContext context, ImageName image, List<EngineLocation> locations, Optional<EngineLocation> builder)
            throws InterruptedException {
        List<EngineLocation> nodes = NodeBuilds.locations(context);
        List<String> failures = new ArrayList<>();
        boolean askedAllNodes = true;
        boolean builderAnswers = true;
        for (int index = 0; index < locations.size(); index++) {
            EngineLocation location = locations.get(index);
            try {
                Optional<Platform> platform = new EngineImages(location.reader(context)).platformOf(image);
                if (platform.isPresent()) {
                    ImageHolders source = new ImageHolders(
                            isSimulated(context, location)
                                    ? List.of(EngineLocation.SIMULATED)
                                    : locations.subList(index, locations.size()),
                            image,
                            platform.get());
                    return new ImageSearch(Optional.of(source), failures, true);
                }
            } catch (RemoteException e) {
                failures.add(FailureMessage.of(e));
                builderAnswers &= !builder.equals(Optional.of(location));
                askedAllNodes &= !nodes.contains(location) || (builderAnswers && NoAnswerException.isCauseOf(e));
            }
        }
        return new ImageSearch(Optional.empty(), failures, askedAllNodes);
    }

    private static boolean isSimulated(ReadContext context, EngineLocation location) {
        return location.host().map(context::observed).orElse(null) instanceof Observed.Present host
                && HostOutputs.of(host.values()).driver().equals(Optional.of("simulated"));
    }

    /** Returns the real engines that may have a build: its builder, and then the nodes whose hosts still exist. */
    static List<EngineLocation> locations(ReadContext context, ImageOutputs built) {
        return built.builder().equals(EngineLocation.SIMULATED)
                ? List.of()
                : Stream.concat(Stream.of(built.builder()), NodeBuilds.locations(context).stream())
                        .distinct()
                        .filter(location -> location.host()
                                .filter(host -> context.outputs(host).entries().isEmpty())
                                .isEmpty())
                        .toList();
    }

    /** Returns why there is no source, as a clause. */
    public String describeFailure() {
        return "no engine that skep can reach has it"
                + (failures.isEmpty() ? "" : " (" + String.join("; ", failures) + ")");
    }

    /** Returns the source, or fails with the reason that there is none. */
    ImageHolders require(ImageName image) throws RemoteException {
        return source.orElseThrow(() -> new RemoteException(
                "no reachable engine has image " + image.text()
                        + (failures.isEmpty() ? "" : " (" + String.join("; ", failures) + ")")
                        + ". The next apply rebuilds it",
                !askedAllNodes));
    }
}
