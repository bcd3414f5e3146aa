package io.skep.drivers.google;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What {@link FakeCompute} refuses of a well-formed instance: parts that do not fit together, and more than a quota. */
final class FakeComputeLimits {

    record Offer(String architecture, int cpus, boolean shared, String quota, boolean gvnic, Set<String> diskTypes) {

        String toJson(String name) {
            return "{name: '%s', architecture: '%s', guestCpus: %d, isSharedCpu: %b}"
                    .formatted(name, architecture, cpus, shared);
        }
    }

    private static final Set<String> PERSISTENT = Set.of("pd-standard", "pd-balanced", "pd-ssd");
    private static final Set<String> HYPERDISK = Set.of("hyperdisk-balanced");

    static final Map<String, Offer> MACHINE_TYPES = new TreeMap<>(Map.of(
            "e2-small", new Offer("X86_64", 2, true, "CPUS", false, PERSISTENT),
            "e2-medium", new Offer("X86_64", 2, true, "CPUS", false, PERSISTENT),
            "e2-standard-2", new Offer("X86_64", 2, false, "CPUS", false, PERSISTENT),
            "e2-standard-4", new Offer("X86_64", 4, false, "CPUS", false, PERSISTENT),
            "n2-standard-2", new Offer("X86_64", 2, false, "N2_CPUS", false, PERSISTENT),
            "c3-standard-4",
                    new Offer(
                            "X86_64", 4, false, "C3_CPUS", true, Set.of("pd-balanced", "pd-ssd", "hyperdisk-balanced")),
            "t2a-standard-1", new Offer("ARM64", 1, false, "T2A_CPUS", true, PERSISTENT),
            "n4-standard-2", new Offer("X86_64", 2, false, "CPUS_PER_VM_FAMILY", true, HYPERDISK),
            "c4a-standard-1", new Offer("ARM64", 1, false, "CPUS_PER_VM_FAMILY", true, HYPERDISK)));

    /** The limits of each region. Like Google, the mock does not report those of the newest series. */
    final Map<String, Long> quotas = new TreeMap<>(Map.of(
            "CPUS", 200L,
            "N2_CPUS", 200L,
            "PREEMPTIBLE_CPUS", 0L,
            "INSTANCES", 100L,
            "IN_USE_ADDRESSES", 100L,
            "SSD_TOTAL_GB", 4096L,
            "DISKS_TOTAL_GB", 4096L));

    private final FakeCompute compute;

    FakeComputeLimits(FakeCompute compute) {
        this.compute = compute;
    }

    JsonObject region(String region) {
        Map<String, Long> usage = usageIn(region);
        List<String> items = quotas.entrySet().stream()
                .map(quota -> "{metric: '%s', limit: %d, usage: %d}"
                        .formatted(quota.getKey(), quota.getValue(), usage.getOrDefault(quota.getKey(), 0L)))
                .toList();
        return JsonParser.parseString("{quotas: " + items + "}").getAsJsonObject();
    }

    /** Throws if Google would refuse the instance. */
    void admit(String zone, JsonObject instance) {
        offerOf(instance).ifPresent(offer -> requireFit(offer, instance));
        Map<String, Long> usage = usageIn(GoogleSettings.region(zone));
        addUsage(usage, instance);
        quotas.forEach((metric, limit) -> {
            if (usage.getOrDefault(metric, 0L) > limit) {
                throw new FakeComputeException(
                        403, "quotaExceeded", "Quota '" + metric + "' exceeded. Limit: " + limit);
            }
        });
    }

    private void requireFit(Offer offer, JsonObject instance) {
        for (JsonObject disk : disksOf(instance)) {
            if (!offer.diskTypes().contains(nameIn(disk, "diskType"))) {
                throw FakeComputeException.invalid(nameIn(disk, "diskType") + " disk type cannot be used by "
                        + nameIn(instance, "machineType") + " machine type.");
            }
            imageOf(disk).ifPresent(image -> {
                if (!image.get("architecture").getAsString().equals(offer.architecture())) {
                    throw FakeComputeException.invalid(
                            "The boot disk's architecture is not compatible with the machine type.");
                }
                if (offer.gvnic() && !image.toString().contains("GVNIC")) {
                    throw FakeComputeException.invalid("This boot disk source does not support gVNIC.");
                }
                if (sizeOf(disk) < image.get("diskSizeGb").getAsLong()) {
                    throw FakeComputeException.invalid("Requested disk size cannot be smaller than the image size.");
                }
            });
        }
    }

    private Map<String, Long> usageIn(String region) {
        Map<String, Long> usage = new TreeMap<>();
        compute.instances.byPath.forEach((path, instance) -> {
            if (path.startsWith("zones/" + region + "-") && instance.has("machineType")) {
                addUsage(usage, instance);
            }
        });
        return usage;
    }

    private void addUsage(Map<String, Long> usage, JsonObject instance) {
        usage.merge("INSTANCES", 1L, Long::sum);
        offerOf(instance).ifPresent(offer -> usage.merge(offer.quota(), offer.shared() ? 1L : offer.cpus(), Long::sum));
        if (FakeInstances.primaryInterface(instance).has("accessConfigs")) {
            usage.merge("IN_USE_ADDRESSES", 1L, Long::sum);
        }
        for (JsonObject disk : disksOf(instance)) {
            String type = nameIn(disk, "diskType");
            if (PERSISTENT.contains(type)) {
                usage.merge(type.equals("pd-standard") ? "DISKS_TOTAL_GB" : "SSD_TOTAL_GB", sizeOf(disk), Long::sum);
            }
        }
    }

    private long sizeOf(JsonObject disk) {
        return Optional.of(disk)
                .filter(given -> given.has("diskSizeGb"))
                .or(() -> imageOf(disk))
                .map(sized -> sized.get("diskSizeGb").getAsLong())
                .orElse(10L);
    }

    private Optional<JsonObject> imageOf(JsonObject disk) {
        return Optional.ofNullable(disk.get("sourceImage"))
                .map(path -> compute.reads.catalog.get(path.getAsString().replaceFirst("^projects/", "")))
                .map(image -> JsonParser.parseString(image).getAsJsonObject());
    }

    private static Optional<Offer> offerOf(JsonObject instance) {
        return Optional.ofNullable(MACHINE_TYPES.get(nameIn(instance, "machineType")));
    }

    private static List<JsonObject> disksOf(JsonObject instance) {
        return instance.getAsJsonArray("disks").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(disk -> disk.has("initializeParams"))
                .map(disk -> disk.getAsJsonObject("initializeParams"))
                .toList();
    }

    private static String nameIn(JsonObject resource, String field) {
        return ComputeApi.lastSegment(FakeInstances.requireString(resource, field));
    }
}
