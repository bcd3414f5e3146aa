package io.skep.drivers.aws;

import io.skep.drivers.Site;
import io.skep.drivers.host.HostType;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Instance;

/** Determines how skep connects to an instance: which of its addresses to use, and which jump host. */
record InstanceAccess(Site site, AwsSettings settings, Ec2KeyPair keyPair) {

    static InstanceAccess of(Site site) {
        return new InstanceAccess(site, new AwsSettings(site.settings()), Ec2KeyPair.of(site));
    }

    /** Returns the instance's SSH endpoint, or empty if it does not have the required address yet. */
    Optional<Endpoint> endpointOf(Instance instance) {
        String address = usesPrivateAddress() ? instance.privateIpAddress() : instance.publicIpAddress();
        if (address == null || address.isEmpty()) {
            return Optional.empty();
        }
        Endpoint host = new Endpoint(
                address,
                22,
                settings.user(),
                Optional.of(keyPair.file()),
                trust(Ec2Instances.tagsOf(instance).get(Ec2Tags.HOST_KEY)));
        return Optional.of(jump(host).map(host::through).orElse(host));
    }

    /** Returns whether skep connects to the address inside the VPC. */
    boolean usesPrivateAddress() {
        return settings.text("reached_by")
                .map("private"::equals)
                .orElseGet(() -> !settings.hasPublicAddress()
                        || !jumpSettings().entries().isEmpty());
    }

    private Entries jumpSettings() {
        return Values.entriesOf(site.settings(), "jump");
    }

    private Optional<Jump> jump(Endpoint host) {
        Optional<Jump> topologyHost = Values.textOf(jumpSettings(), "host")
                .map(InstanceAccess::resourceAddress)
                .map(Jump.OfTopology::new);
        return topologyHost.or(() -> Values.textOf(jumpSettings(), "address")
                .map(address -> new Jump.Machine(address, jumpEndpoint(address, host))));
    }

    private Endpoint jumpEndpoint(String address, Endpoint host) {
        Optional<Path> key = Values.textOf(jumpSettings(), "key").map(site::path);
        return new Endpoint(
                address,
                Values.longOf(jumpSettings(), "port").orElse(22L).intValue(),
                Values.textOf(jumpSettings(), "user").orElse(host.user()),
                key.or(() -> Optional.of(keyPair.file())),
                trust(Values.textOf(jumpSettings(), "host_key").orElse("")));
    }

    private HostTrust trust(String hostKey) {
        return hostKey.isEmpty()
                ? new HostTrust.KnownHosts(site.path("~/.ssh/known_hosts"))
                : new HostTrust.PublicKey(hostKey);
    }

    /**
     * Converts a host reference to a resource address. A reference omits the resource kind unless it points into a
     * module.
     */
    private static String resourceAddress(String reference) {
        return reference.startsWith("module.") ? reference : HostType.KIND + "." + reference;
    }
}
