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

/** The instance that a host is asked for as. Its disks go when it goes. */
record InstanceRequest(HostTag tag, GoogleSettings settings, String zone) {

    private static final String SCOPES = "https://www.googleapis.com/auth/";

    Instance with(InstanceMetadata metadata, List<String> tags) {
        Instance.Builder instance = Instance.newBuilder()
                .setName(GoogleNames.of(tag))
                .setDescription("Host " + tag.name() + " of skep's topology "
                        + tag.owner().topology())
                .setMachineType("zones/" + zone + "/machineTypes/" + settings.machineType())
                .putAllLabels(labels(tag, settings))
                .setMetadata(metadata.message(""))
                .setTags(Tags.newBuilder().addAllItems(tags))
                .addNetworkInterfaces(network())
                .addDisks(bootDisk())
                .setScheduling(scheduling());
        hostname().ifPresent(instance::setHostname);
        settings.gigabytes("data_disk").ifPresent(size -> instance.addDisks(dataDisk(size)));
        if (settings.text("service_account").isPresent()
                || !settings.texts("scopes").isEmpty()) {
            instance.addServiceAccounts(account());
        }
        return instance.build();
    }

    static Map<String, String> labels(HostTag tag, GoogleSettings settings) {
        TreeMap<String, String> labels = new TreeMap<>(Values.textMapOf(settings.written(), "labels"));
        labels.putAll(GoogleLabels.labels(tag));
        return labels;
    }

    /** Google's agent calls the host by what stands before the first dot: its name, not the instance's. */
    private Optional<String> hostname() {
        return tag.name().matches("[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?")
                ? Optional.of(tag.name() + "." + GoogleNames.name(tag.owner().topology()) + ".internal")
                : Optional.empty();
    }

    private NetworkInterface network() {
        NetworkInterface.Builder network = NetworkInterface.newBuilder().setNetwork(settings.network());
        settings.subnetwork(zone).ifPresent(network::setSubnetwork);
        if (!settings.is("private_only")) {
            AccessConfig.Builder external =
                    AccessConfig.newBuilder().setName("External NAT").setType("ONE_TO_ONE_NAT");
            settings.text("external_address").ifPresent(external::setNatIP);
            network.addAccessConfigs(external);
        }
        return network.build();
    }

    private AttachedDisk bootDisk() {
        AttachedDiskInitializeParams.Builder made = disk("disk_type").setSourceImage(settings.image());
        settings.gigabytes("disk").ifPresent(made::setDiskSizeGb);
        return AttachedDisk.newBuilder()
                .setBoot(true)
                .setAutoDelete(true)
                .setInitializeParams(made)
                .build();
    }

    private AttachedDisk dataDisk(long size) {
        return AttachedDisk.newBuilder()
                .setAutoDelete(true)
                .setDeviceName("skep-data")
                .setInitializeParams(disk("data_disk_type").setDiskSizeGb(size))
                .build();
    }

    private AttachedDiskInitializeParams.Builder disk(String type) {
        return AttachedDiskInitializeParams.newBuilder()
                .setDiskType(
                        "zones/" + zone + "/diskTypes/" + settings.text(type).orElse("pd-balanced"))
                .putAllLabels(labels(tag, settings));
    }

    private Scheduling scheduling() {
        return settings.is("spot")
                ? Scheduling.newBuilder()
                        .setProvisioningModel("SPOT")
                        .setInstanceTerminationAction("STOP")
                        .setOnHostMaintenance("TERMINATE")
                        .setAutomaticRestart(false)
                        .build()
                : Scheduling.newBuilder().setAutomaticRestart(true).build();
    }

    private ServiceAccount account() {
        List<String> scopes = settings.texts("scopes").isEmpty() ? List.of("cloud-platform") : settings.texts("scopes");
        return ServiceAccount.newBuilder()
                .setEmail(settings.text("service_account").orElse("default"))
                .addAllScopes(scopes.stream()
                        .map(scope -> scope.contains("://") ? scope : SCOPES + scope)
                        .toList())
                .build();
    }
}
