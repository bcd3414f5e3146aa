package io.skep.drivers.jclouds;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.NameSuggester;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jclouds.compute.ComputeService;
import org.jclouds.compute.domain.ComputeMetadata;
import org.jclouds.compute.domain.Hardware;
import org.jclouds.compute.domain.Image;
import org.jclouds.compute.domain.Template;
import org.jclouds.compute.domain.TemplateBuilder;
import org.jclouds.compute.options.TemplateOptions;
import org.jclouds.compute.util.ComputeServiceUtils;
import org.jclouds.domain.Location;

/** Resolves a host's region, image and hardware with read-only requests. A wrong value is a {@link UserError}. */
record TemplateLookup(ComputeService service, JcloudsSettings settings) {
    private static final int MAX_LISTED = 20;

    Template resolve(TemplateOptions options) {
        Optional<Location> region = region();
        Image image = select("image", settings.image(), service.listImages(), region);
        // By ID, because fromImage and fromHardware accept anything that is merely similar.
        TemplateBuilder template =
                service.templateBuilder().imageId(image.getId()).options(options);
        region.map(Location::getId).ifPresent(template::locationId);
        Optional<Hardware> hardware = hardware(region.or(() -> Optional.ofNullable(image.getLocation())));
        if (hardware.isPresent()) {
            if (!hardware.get().supportsImage().apply(image)) {
                throw new UserError("Hardware \"" + name(hardware.get()) + "\" cannot run image \"" + name(image)
                        + "\". Change hardware or image.");
            }
            return template.hardwareId(hardware.get().getId()).build();
        }
        // Nova lets only administrators boot an image on a flavor without a disk.
        if (NovaCalls.of(service).isPresent()
                && service.listHardwareProfiles().stream().anyMatch(this::isLargeEnoughWithDisk)) {
            template.minDisk(1);
        }
        try {
            return template.smallest()
                    .minCores(settings.cpus())
                    .minRam(settings.memoryInMegabytes())
                    .build();
        } catch (NoSuchElementException e) {
            throw new UserError(
                    "The cloud has no " + settings.describeSize() + " for image \"" + name(image)
                            + "\". Lower cpus or memory, or set hardware.",
                    e);
        }
    }

    private boolean isLargeEnoughWithDisk(Hardware hardware) {
        return ComputeServiceUtils.getSpace(hardware) >= 1
                && ComputeServiceUtils.getCores(hardware) >= settings.cpus()
                && hardware.getRam() >= settings.memoryInMegabytes();
    }

    /** Checks the settings that do not depend on the image. */
    void checkRegionAndHardware() {
        hardware(region());
    }

    private Optional<Hardware> hardware(Optional<Location> region) {
        return settings.hardware()
                .map(selector -> select("hardware", selector, service.listHardwareProfiles(), region));
    }

    /** Finds the region by its ID or by its description, which is the name of a CloudStack zone. */
    private Optional<Location> region() {
        return settings.region().map(region -> {
            Set<? extends Location> locations = service.listAssignableLocations();
            return Stream.<Location>concat(
                            locations.stream().filter(location -> region.equals(location.getId())),
                            locations.stream().filter(location -> region.equals(location.getDescription())))
                    .findFirst()
                    .orElseThrow(() -> notFound(
                            "region",
                            region,
                            locations.stream()
                                    .flatMap(location -> Stream.of(location.getId(), location.getDescription()))));
        });
    }

    /**
     * Returns the region's candidate that matches the given ID, name or name pattern. If several match, returns the one
     * whose name sorts last.
     */
    private static <T extends ComputeMetadata> T select(
            String setting, String selector, Set<? extends T> all, Optional<Location> region) {
        List<T> candidates = all.stream()
                .filter(candidate -> region.isEmpty()
                        || candidate.getLocation() == null
                        || contains(region.get(), candidate.getLocation())
                        || contains(candidate.getLocation(), region.get()))
                .collect(Collectors.toList());
        Pattern pattern = Pattern.compile("\\Q" + selector.replace("*", "\\E.*\\Q") + "\\E");
        return candidates.stream()
                .filter(candidate -> selector.equals(candidate.getId())
                        || selector.equals(candidate.getProviderId())
                        || pattern.matcher(name(candidate)).matches())
                .max(Comparator.comparing(TemplateLookup::name))
                .orElseThrow(
                        () -> notFound(setting, selector, candidates.stream().map(TemplateLookup::name)));
    }

    private static boolean contains(Location outer, Location inner) {
        return Stream.iterate(inner, Objects::nonNull, Location::getParent)
                .anyMatch(location -> location.getId().equals(outer.getId()));
    }

    private static String name(ComputeMetadata resource) {
        return Objects.requireNonNullElse(resource.getName(), resource.getId());
    }

    static UserError notFound(String setting, String value, Stream<String> available) {
        List<String> names = available.distinct().sorted().toList();
        return new UserError("The cloud has no match for " + setting + " \"" + value + "\"."
                + NameSuggester.hint(value, names).map(hint -> " " + hint).orElse("") + " Available: "
                + (names.isEmpty() ? "none" : names.stream().limit(MAX_LISTED).collect(Collectors.joining(", ")))
                + ".");
    }
}
