package io.skep.drivers.google;

import com.google.cloud.compute.v1.Image;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.MachineType;
import com.google.cloud.compute.v1.Quota;
import io.skep.drivers.CapacityReport;
import io.skep.drivers.NewMachine;
import io.skep.drivers.Site;
import io.skep.drivers.google.ComputeCatalog.ImageName;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that a plan's new instances fit into the quotas of their regions.
 *
 * <p>It refuses a plan only if a quota is certain to be exceeded. Where an amount is uncertain, it therefore counts the
 * least that a new instance needs, and the most that a replaced instance frees.
 */
final class GoogleCapacityCheck {

    private static final String SPOT_CPUS = "PREEMPTIBLE_CPUS";

    private static final Map<String, String> DISK_QUOTAS =
            Map.of("pd-standard", "DISKS_TOTAL_GB", "pd-balanced", "SSD_TOTAL_GB", "pd-ssd", "SSD_TOTAL_GB");

    interface Connector {
        ComputeApi open(Site site) throws RemoteException;
    }

    private record Location(String project, String region) {}

    /** A machine whose project, zone and type are known. */
    private record Placed(NewMachine machine, GoogleSettings settings, String zone) {

        static Optional<Placed> of(NewMachine machine, GoogleSettings settings) {
            return settings.zone(machine.tag().name())
                    .filter(_ -> settings.project().isPresent()
                            && !settings.machineType().isEmpty())
                    .map(zone -> new Placed(machine, settings, zone));
        }

        Location location() {
            return new Location(settings.project().orElseThrow(), GoogleSettings.region(zone));
        }

        Optional<Placed> predecessor() {
            return machine.predecessor()
                    .flatMap(previous -> of(machine, GoogleSettings.of(previous)))
                    .filter(previous -> previous.location().equals(location()));
        }
    }

    /** The range within which an instance's use of a quota lies. */
    private record Amount(double least, double most) {

        static final Amount UNKNOWN = new Amount(0, Double.POSITIVE_INFINITY);

        static Amount exactly(double amount) {
            return new Amount(amount, amount);
        }

        Amount plus(Amount other) {
            return new Amount(least + other.least, most + other.most);
        }
    }

    private final Connector connector;
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> untestable = new LinkedHashSet<>();
    private final Map<String, Amount> cpusByZoneAndType = new HashMap<>();
    private final Map<ImageName, Amount> imageSizes = new HashMap<>();

    GoogleCapacityCheck(Connector connector) {
        this.connector = connector;
    }

    CapacityReport run(List<NewMachine> machines) throws RemoteException {
        Map<Location, List<Placed>> byLocation = new LinkedHashMap<>();
        for (NewMachine machine : machines) {
            Optional<Placed> placed =
                    Placed.of(machine, GoogleSettings.known(machine.site().settings()));
            if (placed.isPresent()) {
                byLocation
                        .computeIfAbsent(placed.get().location(), _ -> new ArrayList<>())
                        .add(placed.get());
                noteUntestable(placed.get().settings(), placed.get().zone());
            } else {
                untestable.add("Google accepts the settings that are not known yet");
            }
        }
        for (Map.Entry<Location, List<Placed>> entry : byLocation.entrySet()) {
            Location location = entry.getKey();
            untestable.add("the policies and global quotas of project " + location.project() + " allow the instance");
            try {
                checkQuotas(location, entry.getValue());
            } catch (RemoteException e) {
                if (e.isOutcomeUnknown()) {
                    throw e;
                }
                warnings.add("skep cannot check the quotas in " + location.region() + ". " + e.getMessage());
            }
        }
        return new CapacityReport(warnings, List.copyOf(untestable));
    }

    private void noteUntestable(GoogleSettings settings, String zone) {
        untestable.add(zone + " has capacity for " + settings.machineType());
        // The same apply may create these, so their absence would prove nothing.
        settings.subnetwork().ifPresent(name -> untestable.add("subnetwork " + name + " can be used"));
        settings.serviceAccount().ifPresent(name -> untestable.add("service account " + name + " can be used"));
        for (String type : List.of(settings.diskTypeOrDefault(), settings.dataDiskTypeOrDefault())) {
            if (!DISK_QUOTAS.containsKey(type)) {
                untestable.add("the project can have another " + type + " disk on " + settings.machineType());
            }
        }
    }

    private void checkQuotas(Location location, List<Placed> machines) throws RemoteException {
        Site site = machines.getFirst().machine().site();
        ComputeApi api = connector.open(site);
        Map<String, Quota> quotas = new HashMap<>();
        api.catalog().listQuotas(location.region()).forEach(quota -> quotas.put(quota.getMetric(), quota));
        // Spot VMs count against the ordinary quotas until a project is granted one for them.
        boolean hasSpotQuota =
                quotas.getOrDefault(SPOT_CPUS, Quota.getDefaultInstance()).getLimit() > 0;
        List<Instance> existing =
                api.listInstances(GoogleLabels.filter(site.owner().topology()));

        Map<String, Double> growth = new TreeMap<>();
        for (Placed machine : machines) {
            if (isAlreadyCounted(machine.machine(), existing)) {
                continue;
            }
            usage(api.catalog(), machine, hasSpotQuota)
                    .forEach((metric, amount) -> growth.merge(metric, amount.least(), Double::sum));
            Optional<Placed> predecessor = machine.predecessor();
            if (predecessor.isPresent()) {
                usage(api.catalog(), predecessor.get(), hasSpotQuota)
                        .forEach((metric, amount) -> growth.merge(metric, -amount.most(), Double::sum));
            }
        }
        growth.values().removeIf(amount -> amount <= 0);
        requireRoom(location, growth, quotas);
    }

    /** An interrupted apply may have created the instance. */
    private static boolean isAlreadyCounted(NewMachine machine, List<Instance> existing) {
        return machine.predecessor().isEmpty()
                && existing.stream().anyMatch(instance -> TopologyInstances.belongsTo(instance, machine.tag()));
    }

    private void requireRoom(Location location, Map<String, Double> growth, Map<String, Quota> quotas) {
        List<String> exceeded = new ArrayList<>();
        growth.forEach((metric, needed) -> {
            Quota quota = quotas.get(metric);
            if (quota == null) {
                untestable.add("the quota " + metric + " in " + location.region() + " suffices");
            } else if (quota.getLimit() >= 0 && quota.getUsage() + needed > quota.getLimit()) {
                exceeded.add(metric + " is limited to " + Math.round(quota.getLimit()) + ", with "
                        + Math.round(quota.getUsage()) + " in use, and the plan needs " + Math.round(needed)
                        + " more.");
            }
        });
        if (!exceeded.isEmpty()) {
            throw new UserError("The new hosts exceed a quota of project " + location.project() + " in "
                    + location.region() + ". " + String.join(" ", exceeded)
                    + " Request an increase on the project's \"Quotas\" page, use zones in another region,"
                    + " or declare fewer or smaller hosts.");
        }
    }

    /** Returns what an instance takes of each quota. */
    private Map<String, Amount> usage(ComputeCatalog catalog, Placed machine, boolean hasSpotQuota)
            throws RemoteException {
        GoogleSettings settings = machine.settings();
        Map<String, Amount> usage = new HashMap<>();
        usage.put("INSTANCES", Amount.exactly(1));
        usage.put(
                settings.spot() && hasSpotQuota ? SPOT_CPUS : settings.series().cpuQuota(), cpus(catalog, machine));
        if (!settings.privateOnly()) {
            usage.put("IN_USE_ADDRESSES", Amount.exactly(1));
        }
        Optional<Amount> bootSize = settings.disk().map(GoogleCapacityCheck::gigabytes);
        addDisk(
                usage,
                settings.diskTypeOrDefault(),
                bootSize.isPresent() ? bootSize.get() : imageSize(catalog, settings));
        settings.dataDisk().ifPresent(size -> addDisk(usage, settings.dataDiskTypeOrDefault(), gigabytes(size)));
        return usage;
    }

    private static void addDisk(Map<String, Amount> usage, String type, Amount size) {
        Optional.ofNullable(DISK_QUOTAS.get(type)).ifPresent(metric -> usage.merge(metric, size, Amount::plus));
    }

    private static Amount gigabytes(long bytes) {
        return Amount.exactly((double) GoogleSettings.gigabytes(bytes));
    }

    private Amount cpus(ComputeCatalog catalog, Placed machine) throws RemoteException {
        String type = machine.settings().machineType();
        String key = machine.zone() + "/" + type;
        Amount cpus = cpusByZoneAndType.get(key);
        if (cpus == null) {
            cpus = catalog.findMachineType(machine.zone(), type)
                    .map(GoogleCapacityCheck::cpusOf)
                    .orElse(Amount.UNKNOWN);
            cpusByZoneAndType.put(key, cpus);
        }
        return cpus;
    }

    /** A shared-core type shows more vCPUs than it may be charged for. */
    private static Amount cpusOf(MachineType type) {
        return new Amount(type.getIsSharedCpu() ? 1 : type.getGuestCpus(), type.getGuestCpus());
    }

    private Amount imageSize(ComputeCatalog catalog, GoogleSettings settings) throws RemoteException {
        Optional<ImageName> name = ImageName.parse(settings.imagePath(), catalog.project());
        if (name.isEmpty()) {
            return Amount.UNKNOWN;
        }
        Amount size = imageSizes.get(name.get());
        if (size == null) {
            Optional<Image> image = catalog.findImage(name.get());
            size = image.map(found -> Amount.exactly((double) found.getDiskSizeGb()))
                    .orElse(Amount.UNKNOWN);
            imageSizes.put(name.get(), size);
        }
        return size;
    }
}
