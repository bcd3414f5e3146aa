package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.NetworkInterface;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.host.HostType;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/** A host as its instance and the rules of its topology show it. */
record ObservedInstance(Site site, HostTag tag, Instance instance, Entries made, List<Firewall> rules) {

    static ObservedInstance of(TopologyInstances fleet, Site site, HostTag tag, Instance instance) throws RemoteException {
        Entries made = SettingsJson.read(InstanceMetadata.of(instance).text(InstanceMetadata.SETTINGS));
        // Who makes no rules may not even be allowed to see them.
        List<Firewall> rules = new GoogleSettings(made).firewall() ? fleet.rules() : List.of();
        return new ObservedInstance(site, tag, instance, made, rules);
    }

    Found found() {
        InstanceMetadata metadata = InstanceMetadata.of(instance);
        LoginKey key = new LoginKey(site, GoogleHosts.DRIVER);
        Optional<Endpoint> endpoint = instance.getStatus().equals("RUNNING")
                ? endpoint(metadata, new GoogleSettings(made.overlaidWith(site.settings())), key)
                : Optional.empty();
        boolean ready = endpoint.isPresent() && !metadata.starting() && key.exists() && letIn();
        Optional<String> privately = endpoint.map(Endpoint::address)
                .filter(address -> !address.equals(network().getNetworkIP()))
                .map(_ -> network().getNetworkIP());
        return new Found(instance.getName(), ready, endpoint, privately, settings());
    }

    private Optional<Endpoint> endpoint(InstanceMetadata metadata, GoogleSettings settings, LoginKey key) {
        String address = settings.privately() ? network().getNetworkIP() : external();
        if (address.isEmpty()) {
            return Optional.empty();
        }
        Endpoint endpoint = new Endpoint(
                address,
                22,
                metadata.text(InstanceMetadata.USER),
                Optional.of(key.file().toAbsolutePath()),
                new HostTrust.PublicKey(metadata.text(InstanceMetadata.HOST_KEY)));
        return Optional.of(settings.text("via")
                .map(host -> endpoint.through(new Jump.OfTopology(address(host))))
                .orElse(endpoint));
    }

    /** A reference leaves out its kind, except where it leads into a module. */
    private static String address(String reference) {
        return reference.startsWith("module.") ? reference : HostType.KIND + "." + reference;
    }

    private NetworkInterface network() {
        return instance.getNetworkInterfacesCount() > 0
                ? instance.getNetworkInterfaces(0)
                : NetworkInterface.getDefaultInstance();
    }

    private String external() {
        return network().getAccessConfigsCount() > 0
                ? network().getAccessConfigs(0).getNatIP()
                : "";
    }

    /** Whether every rule that its settings ask for is there; somebody may have removed one. */
    private boolean letIn() {
        List<String> there = rules.stream().map(Firewall::getName).toList();
        return FirewallRules.of(tag.owner(), new GoogleSettings(made)).stream()
                .map(Firewall::getName)
                .allMatch(there::contains);
    }

    /** What it was made with; its machine type is the one it has now, since people change that while an instance is stopped. */
    private Entries settings() {
        String type = instance.getMachineType();
        return made.get("machine_type") instanceof Value.Nothing
                ? made
                : made.with("machine_type", Values.text(type.substring(type.lastIndexOf('/') + 1)));
    }
}
