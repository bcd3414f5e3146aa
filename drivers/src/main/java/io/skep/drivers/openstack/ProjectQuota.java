package io.skep.drivers.openstack;

import io.skep.drivers.NewMachine;
import io.skep.drivers.Site;
import io.skep.drivers.openstack.OpenStackClient.Service;
import io.skep.drivers.support.ApiException;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Checks that a plan's new servers in one region fit into the project's quotas in Nova, Neutron and Cinder. */
final class ProjectQuota {
    static final String OPEN_QUESTION =
            "the cloud has the capacity, and the project the quota for ports and security group rules";

    /** What one host takes of the quotas. The flavor is a missing node if it is not known. */
    private record Demand(JsonNode flavor, boolean floatingIp, Optional<Long> volumeGigabytes) {}

    /** A quota, by the pointers to its numbers in the service's report, and what a host takes of it. */
    private record Limit(String unit, Service service, String maximum, String used, ToLongFunction<Demand> share) {
        static Limit absolute(String unit, Service service, String maximum, String used, ToLongFunction<Demand> share) {
            return new Limit(unit, service, "/limits/absolute/" + maximum, "/limits/absolute/" + used, share);
        }
    }

    private static final List<Limit> LIMITS = List.of(
            Limit.absolute("instances", Service.COMPUTE, "maxTotalInstances", "totalInstancesUsed", _ -> 1),
            Limit.absolute(
                    "cores",
                    Service.COMPUTE,
                    "maxTotalCores",
                    "totalCoresUsed",
                    host -> host.flavor().path("vcpus").asLong(0)),
            Limit.absolute(
                    "MiB of memory",
                    Service.COMPUTE,
                    "maxTotalRAMSize",
                    "totalRAMUsed",
                    host -> host.flavor().path("ram").asLong(0)),
            new Limit(
                    "floating IPs",
                    Service.NETWORK,
                    "/quota/floatingip/limit",
                    "/quota/floatingip/used",
                    host -> host.floatingIp() ? 1 : 0),
            Limit.absolute(
                    "volumes",
                    Service.VOLUME,
                    "maxTotalVolumes",
                    "totalVolumesUsed",
                    host -> host.volumeGigabytes().isPresent() ? 1 : 0),
            Limit.absolute(
                    "GiB of volumes",
                    Service.VOLUME,
                    "maxTotalVolumeGigabytes",
                    "totalGigabytesUsed",
                    host -> host.volumeGigabytes().orElse(0L)));

    private record Region(Optional<String> authUrl, Optional<String> name) {
        static Region of(Entries given) {
            OpenStackSettings settings = OpenStackSettings.of(given);
            return new Region(settings.authUrl(), settings.region());
        }
    }

    private final OpenStackClient client;
    private final Map<Entries, JsonNode> flavors = new HashMap<>();
    private final Map<Service, Optional<JsonNode>> reports = new EnumMap<>(Service.class);

    ProjectQuota(OpenStackClient client) {
        this.client = client;
    }

    /** Groups the machines that share their quotas, and leaves out those whose region is not known yet. */
    static Collection<List<NewMachine>> byRegion(List<NewMachine> machines) {
        return machines.stream()
                .filter(machine -> !machine.site().pending().isUnknown("auth_url", "region"))
                .collect(Collectors.groupingBy(
                        machine -> Region.of(machine.site().settings()), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Throws if a quota is certain to be exceeded. Returns a phrase that follows "whether" if skep cannot tell. */
    Optional<String> check(List<NewMachine> machines) throws RemoteException, InterruptedException {
        boolean checked = ApiException.tolerate(
                        error -> error.status() == 403 || error.status() == 404, () -> checkKnownDemands(machines))
                .orElse(false);
        return checked
                ? Optional.empty()
                : Optional.of("the project's quota in " + client.location() + " allows the server");
    }

    /** Returns whether the flavors of all servers, and all quotas that they need, were known. */
    private boolean checkKnownDemands(List<NewMachine> machines) throws RemoteException, InterruptedException {
        List<Demand> added = new ArrayList<>();
        List<Demand> freed = new ArrayList<>();
        for (NewMachine machine : machines) {
            Site site = OpenStackAccountCheck.checkable(machine.site());
            boolean isKnown = !site.pending().isUnknown("flavor", "cpus", "memory");
            Optional<Entries> predecessor =
                    machine.predecessor().filter(old -> Region.of(old).equals(Region.of(site.settings())));
            if (predecessor.isPresent()) {
                freed.add(demandOf(predecessor.get(), flavorOf(predecessor.get())));
            }
            Demand demand = demandOf(site.settings(), isKnown ? flavorOf(site.settings()) : MissingNode.getInstance());
            // A server that was deleted by hand has left its floating IP to the next one.
            boolean inheritsFloatingIp = predecessor.isEmpty()
                    && demand.floatingIp()
                    && new NeutronPorts(client.neutron())
                            .findFloatingIp(machine.tag())
                            .isPresent();
            added.add(inheritsFloatingIp ? new Demand(demand.flavor(), false, demand.volumeGigabytes()) : demand);
        }
        // An unknown flavor counts as the smallest for a new server, but an old one may free any amount.
        if (freed.stream().anyMatch(host -> host.flavor().isMissingNode())) {
            return false;
        }
        for (Limit limit : LIMITS) {
            long growth = added.stream().mapToLong(limit.share()).sum()
                    - freed.stream().mapToLong(limit.share()).sum();
            if (growth > 0) {
                report(limit.service()).ifPresent(reported -> requireRoom(limit, reported, growth));
            }
        }
        return added.stream().noneMatch(host -> host.flavor().isMissingNode())
                && reports.values().stream().allMatch(Optional::isPresent);
    }

    private static Demand demandOf(Entries given, JsonNode flavor) {
        OpenStackSettings settings = OpenStackSettings.of(given);
        return new Demand(flavor, settings.floatingPool().isPresent(), settings.diskInGigabytes());
    }

    private Optional<JsonNode> report(Service service) throws RemoteException, InterruptedException {
        if (!reports.containsKey(service)) {
            String path = service == Service.NETWORK ? "/quotas/" + client.projectId() + "/details" : "/limits";
            reports.put(service, client.findIfOffered(service, path));
        }
        return reports.getOrDefault(service, Optional.empty());
    }

    private void requireRoom(Limit limit, JsonNode reported, long growth) {
        long maximum = reported.at(limit.maximum()).asLong(-1);
        long used = reported.at(limit.used()).asLong(0);
        if (maximum >= 0 && used + growth > maximum) {
            throw new UserError("The OpenStack project may have " + maximum + " " + limit.unit() + " in "
                    + client.location() + ". It uses " + used + ", and this plan needs " + growth + " more."
                    + " Request a larger quota, or declare fewer or smaller hosts.");
        }
    }

    private JsonNode flavorOf(Entries settings) throws RemoteException, InterruptedException {
        JsonNode flavor = flavors.get(settings);
        if (flavor == null) {
            flavor = findFlavor(OpenStackSettings.of(settings));
            flavors.put(settings, flavor);
        }
        return flavor;
    }

    /** Returns a missing node if the cloud no longer lists the flavor, or the image that decided it. */
    private JsonNode findFlavor(OpenStackSettings settings) throws RemoteException, InterruptedException {
        ResourceLookup lookup = new ResourceLookup(client);
        try {
            boolean needsImage =
                    settings.flavor().isEmpty() && !settings.image().isEmpty();
            return lookup.findFlavor(
                    settings, needsImage ? lookup.findImage(settings.image()) : MissingNode.getInstance());
        } catch (UserError e) {
            return MissingNode.getInstance();
        }
    }
}
