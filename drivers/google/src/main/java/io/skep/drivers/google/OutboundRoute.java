package io.skep.drivers.google;

import com.google.cloud.compute.v1.Route;
import com.google.cloud.compute.v1.RouterNat;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;

/** Determines whether an instance without an external address can reach the internet. */
record OutboundRoute(ComputeCatalog catalog, GoogleSettings settings) {

    /** Returns a warning for each region of the zones in which the instance would have no route out. */
    List<String> warnings(List<String> zones) throws RemoteException {
        String project = settings.networkProject().orElse(catalog.project());
        String network = settings.networkName();
        List<Route> routes = catalog.listRoutes(project).stream()
                .filter(this::isDefaultRoute)
                .toList();
        // Such a route leads to a NAT instance, a VPN or another network, beyond which skep cannot see.
        if (routes.stream().anyMatch(route -> route.getNextHopGateway().isEmpty())) {
            return List.of();
        }
        String consequence = ", so a private_only host may be unable to download packages and images. ";
        if (routes.isEmpty()) {
            return List.of(
                    "Network " + network + " has no default route" + consequence
                            + "To add one, run `gcloud compute routes create " + network + "-internet --project "
                            + project + " --network " + network
                            + " --destination-range 0.0.0.0/0 --next-hop-gateway default-internet-gateway`. The host also needs Cloud NAT.");
        }
        List<String> warnings = new ArrayList<>();
        for (String region :
                zones.stream().map(GoogleSettings::region).distinct().toList()) {
            boolean hasNat = catalog.listRouters(project, region).stream()
                    .filter(router -> isHostNetwork(router.getNetwork()))
                    .flatMap(router -> router.getNatsList().stream())
                    .anyMatch(this::servesHost);
            if (!hasNat) {
                String location = " --project " + project + " --region " + region;
                warnings.add(
                        "Network " + network + " has no Cloud NAT for the host's subnetwork in " + region + consequence
                                + "Remove private_only, or run `gcloud compute routers create nat --network " + network
                                + location
                                + "` and `gcloud compute routers nats create nat --router nat" + location
                                + " --auto-allocate-nat-external-ips --nat-all-subnet-ip-ranges`.");
            }
        }
        return warnings;
    }

    private boolean isDefaultRoute(Route route) {
        return isHostNetwork(route.getNetwork())
                && route.getDestRange().equals("0.0.0.0/0")
                && (route.getTagsCount() == 0
                        || route.getTagsList().stream().anyMatch(settings.texts("tags")::contains));
    }

    private boolean isHostNetwork(String url) {
        return SdkComputeApi.lastSegment(url).equals(settings.networkName());
    }

    private boolean servesHost(RouterNat nat) {
        // The subnetworks of an auto mode network are named after the network.
        String subnetwork =
                SdkComputeApi.lastSegment(settings.text("subnetwork").orElse(settings.networkName()));
        return !nat.getType().equals("PRIVATE")
                && (nat.getSourceSubnetworkIpRangesToNat().startsWith("ALL_SUBNETWORKS")
                        || nat.getSubnetworksList().stream()
                                .anyMatch(listed -> SdkComputeApi.lastSegment(listed.getName())
                                        .equals(subnetwork)));
    }
}
