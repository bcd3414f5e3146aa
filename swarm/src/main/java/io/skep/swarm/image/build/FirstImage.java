package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The image that an archive's tag had before it was first rebuilt. A release that names the tag ran that image. */
public record FirstImage(ImageName name) {

    /** Returns empty unless a service names a tag that has been given another image since. */
    public static Optional<FirstImage> of(ReadContext context, SwarmService service) {
        ImageName image = new ImageName(service.image());
        return context.outputs(Kinds.ENGINE).values().stream()
                .flatMap(outputs -> Values.textsOf(outputs, RebuiltTags.REPLACED).stream())
                .filter(tag ->
                        !image.hasDigest() && new ImageName(tag).qualified().equals(image.qualified()))
                .findFirst()
                .map(tag -> new FirstImage(new ImageName(RebuiltTags.ofFirst(tag))));
    }

    /** Like {@link #of}, but empty if no node has the image any longer. */
    public static Optional<FirstImage> keptFor(ReadContext context, SwarmService service) throws InterruptedException {
        Optional<FirstImage> first = of(context, service);
        return first.isPresent()
                        && ImageSearch.run(context, first.get().name()).source().isPresent()
                ? first
                : Optional.empty();
    }

    /** Returns a copy of the service that runs this image. */
    public SwarmService restoreIn(SwarmService service) {
        JsonNode document = service.json().deepCopy();
        document.withObject("/Spec/TaskTemplate/ContainerSpec").put("Image", name.text());
        return new SwarmService(document);
    }
}
