package io.skep.drivers.google;

import com.google.cloud.compute.v1.AccessConfig;
import com.google.cloud.compute.v1.AttachedDisk;
import com.google.cloud.compute.v1.AttachedDiskInitializeParams;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.NetworkInterface;
import com.google.cloud.compute.v1.Scheduling;
import com.google.cloud.compute.v1.ServiceAccount;
import com.google.cloud.compute.v1.Tags;
import io.skep.drivers.HostTag;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the instance resource that is sent to Compute Engine to create a host. The disks are deleted together with the
 * instance.
 */
record InstanceRequest(HostTag tag, GoogleSettings settings, String zone, Optional<String> externalAddress) {

    private static final String SCOPE_PREFIX = "https://www.googleapis.com/auth/";

    Instance build(InstanceMetadata metadata, List<String> networkTags) {
        Instance.Builder instance = Instance.newBuilder()
                .setName(GoogleNames.instanceName(tag))
                .setDescription("Host " + tag.name() + " of skep's topology "
                        + tag.owner().topology())
                .setMachineType("zones/" + zone + "/machineTypes/" + settings.machineType())
                .putAllLabels(labels(tag, settings))
                .setMetadata(metadata.toApiMetadata(""))
                .setTags(Tags.newBuilder().addAllItems(networkTags))
                .addNetworkInterfaces(networkInterface())
                .addDisks(bootDisk())
                .setScheduling(scheduling());
        hostname().ifPresent(instance::setHostname);
        settings.gigabytes("data_disk").ifPresent(sizeGb -> instance.addDisks(dataDisk(sizeGb)));
        if (settings.text("service_account").isPresent()
                || !settings.texts("scopes").isEmpty()) {
            instance.addServiceAccounts(serviceAccount());
        }
        return instance.build();
    }

    static Map<String, String> labels(HostTag tag, GoogleSettings settings) {
        TreeMap<String, String> labels = new TreeMap<>(Values.textMapOf(settings.values(), "labels"));
        labels.putAll(GoogleLabels.labels(tag));
        return labels;
    }

    /**
     * Returns the custom hostname, or empty if the host's name is not a valid DNS label. Google's guest agent uses the
     * part before the first dot, so the operating system gets the host's name instead of the instance's.
     */
    private Optional<String> hostname() {
        return tag.name().matches("[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?")
                ? Optional.of(tag.name() + "." + GoogleNames.name(tag.owner().topology()) + ".internal")
                : Optional.empty();
    }

    private NetworkInterface networkInterface() {
        NetworkInterface.Builder network = NetworkInterface.newBuilder().setNetwork(settings.network());
        settings.subnetwork(zone).ifPresent(network::setSubnetwork);
        if (!settings.isEnabled("private_only")) {
            AccessConfig.Builder accessConfig =
                    AccessConfig.newBuilder().setName("External NAT").setType("ONE_TO_ONE_NAT");
            externalAddress.ifPresent(accessConfig::setNatIP);
            network.addAccessConfigs(accessConfig);
        }
        return network.build();
    }

    private AttachedDisk bootDisk() {
        AttachedDiskInitializeParams.Builder params = diskParams("disk_type").setSourceImage(settings.image());
        settings.gigabytes("disk").ifPresent(params::setDiskSizeGb);
        return AttachedDisk.newBuilder()
                .setBoot(true)
                .setAutoDelete(true)
                .setInitializeParams(params)
                .build();
    }

    private AttachedDisk dataDisk(long sizeGb) {
        return AttachedDisk.newBuilder()
                .setAutoDelete(true)
                .setDeviceName("skep-data")
                .setInitializeParams(diskParams("data_disk_type").setDiskSizeGb(sizeGb))
                .build();
    }

    private AttachedDiskInitializeParams.Builder diskParams(String typeSetting) {
        return AttachedDiskInitializeParams.newBuilder()
                .setDiskType("zones/" + zone + "/diskTypes/"
                        + settings.text(typeSetting).orElse("pd-balanced"))
                .putAllLabels(labels(tag, settings));
    }

    private Scheduling scheduling() {
        return settings.isEnabled("spot")
                ? Scheduling.newBuilder()
                        .setProvisioningModel("SPOT")
                        .setInstanceTerminationAction("STOP")
                        .setOnHostMaintenance("TERMINATE")
                        .setAutomaticRestart(false)
                        .build()
                : Scheduling.newBuilder().setAutomaticRestart(true).build();
    }

    private ServiceAccount serviceAccount() {
        List<String> scopes = settings.texts("scopes").isEmpty() ? List.of("cloud-platform") : settings.texts("scopes");
        return ServiceAccount.newBuilder()
                .setEmail(settings.text("service_account").orElse("default"))
                .addAllScopes(scopes.stream()
                        .map(scope -> scope.contains("://") ? scope : SCOPE_PREFIX + scope)
                        .toList())
                .build();
    }
}
