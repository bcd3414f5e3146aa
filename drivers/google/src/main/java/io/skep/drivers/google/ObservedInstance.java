package io.skep.drivers.google;

import static io.skep.drivers.support.DriverSchemas.isSet;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.NetworkInterface;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/** The observed state of a host, derived from its instance and its topology's firewall rules. */
record ObservedInstance(Site site, HostTag tag, Instance instance, Entries storedSettings, List<Firewall> rules) {

    static ObservedInstance read(TopologyInstances instances, Site site, HostTag tag, Instance instance)
            throws RemoteException {
        Entries storedSettings = InstanceMetadata.of(instance).settings();
        // With firewall = false, the credentials may not have permission to list firewall rules.
        List<Firewall> rules = GoogleSettings.of(storedSettings).managesFirewall() ? instances.listRules() : List.of();
        return new ObservedInstance(site, tag, instance, storedSettings, rules);
    }

    static ObservedInstance of(Site site, HostTag tag, Instance instance, List<Firewall> rules) {
        return new ObservedInstance(
                site, tag, instance, InstanceMetadata.of(instance).settings(), rules);
    }

    Found toFound() {
        InstanceMetadata metadata = InstanceMetadata.of(instance);
        LoginKey loginKey = new LoginKey(site, GoogleHosts.DRIVER_NAME);
        Optional<Endpoint> endpoint = instance.getStatus().equals("RUNNING")
                ? endpoint(metadata, GoogleSettings.of(storedSettings.overlaidWith(site.settings())), loginKey)
                : Optional.empty();
        boolean ready = endpoint.isPresent() && !metadata.hasStartupScript() && loginKey.exists() && hasRequiredRules();
        Optional<String> privateAddress = endpoint.map(Endpoint::address)
                .filter(address -> !address.equals(primaryInterface().getNetworkIP()))
                .map(_ -> primaryInterface().getNetworkIP());
        return new Found(instance.getName(), ready, endpoint, privateAddress, observedSettings())
                .with(CloudId.INSTANCE_ID, instance.getZone() + "/instances/" + instance.getName())
                .with(CloudId.ZONE, ComputeApi.zoneName(instance))
                .with(CloudId.NETWORK_ID, primaryInterface().getNetwork())
                .with(CloudId.SUBNET_ID, primaryInterface().getSubnetwork())
                .with(CloudId.FIREWALL_ID, FirewallRules.membersTag(tag.owner(), GoogleSettings.of(storedSettings)));
    }

    private Optional<Endpoint> endpoint(InstanceMetadata metadata, GoogleSettings settings, LoginKey loginKey) {
        String address = settings.usesPrivateAddress() ? primaryInterface().getNetworkIP() : externalAddress();
        if (address.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(settings.sshEndpoint(
                site, address, metadata.get(InstanceMetadata.USER), loginKey, metadata.get(InstanceMetadata.HOST_KEY)));
    }

    private NetworkInterface primaryInterface() {
        return instance.getNetworkInterfacesCount() > 0
                ? instance.getNetworkInterfaces(0)
                : NetworkInterface.getDefaultInstance();
    }

    private String externalAddress() {
        return primaryInterface().getAccessConfigsCount() > 0
                ? primaryInterface().getAccessConfigs(0).getNatIP()
                : "";
    }

    /**
     * Returns whether every firewall rule that the host's settings require exists. A rule may have been deleted outside
     * skep.
     */
    private boolean hasRequiredRules() {
        List<String> existingNames = rules.stream().map(Firewall::getName).toList();
        return FirewallRules.of(tag.owner(), GoogleSettings.of(storedSettings)).stream()
                .map(Firewall::getName)
                .allMatch(existingNames::contains);
    }

    /**
     * Returns the settings stored on the instance, with its current machine type. Users can change the machine type
     * while an instance is stopped.
     */
    private Entries observedSettings() {
        String machineTypeUrl = instance.getMachineType();
        return !isSet(storedSettings, "machine_type")
                ? storedSettings
                : storedSettings.with(
                        "machine_type", Values.text(machineTypeUrl.substring(machineTypeUrl.lastIndexOf('/') + 1)));
    }
}
