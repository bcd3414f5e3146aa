package io.skep.drivers.google;

import com.google.cloud.compute.v1.AccessConfig;
import com.google.cloud.compute.v1.AttachedDisk;
import com.google.cloud.compute.v1.AttachedDiskInitializeParams;
import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.NetworkInterface;
import com.google.cloud.compute.v1.Scheduling;
import com.google.cloud.compute.v1.ServiceAccount;
import com.google.cloud.compute.v1.Tags;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.plans.apply.Pace;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Creates the instance of one host, or brings an existing instance in line with the configuration.
 */
final class InstanceLifecycle {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Google allows ten guest attribute queries per minute for each instance. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(7);

    private final TopologyInstances instances;
    private final Site site;
    private final HostTag tag;
    private final Pace clock;
    private final GoogleSettings settings;
    private final List<String> ruleNames;

    InstanceLifecycle(TopologyInstances instances, Site site, HostTag tag, Pace clock) {
        this.instances = instances;
        this.site = site;
        this.tag = tag;
        this.clock = clock;
        this.settings = GoogleSettings.of(site.settings());
        this.ruleNames = FirewallRules.of(tag.owner(), settings).stream()
                .map(Firewall::getName)
                .toList();
    }

    /**
     * Creates what is missing and updates what differs from the configuration. The metadata is left to {@link #updateMetadata}.
     */
    NamedInstance create() throws RemoteException, InterruptedException {
        String zone = settings.zone(tag.name())
                .orElseThrow(() ->
                        new UserError("Host " + tag.name() + " has no zone. Set zone or zones in its driver block."));
        Optional<Instance> existing = instances.findInstance(tag, Optional.of(zone));
        if (existing.isPresent()) {
            instances.rejectForeignInstance(tag, existing.get());
            existing = NamedInstance.of(instances.api(), existing.get(), clock).awaitStable();
        }
        instances.ensureRules(FirewallRules.of(tag.owner(), settings));
        NamedInstance instance =
                existing.isPresent() ? NamedInstance.of(instances.api(), existing.get(), clock) : insertInstance(zone);
        instances.rejectForeignInstance(tag, instance.require());
        instance.setPower(Power.ON);
        awaitFirstBoot(instance.require());
        updateTags(instance.require());
        updateLabels(instance.require());
        return instance;
    }

    /**
     * Returns whether one of the host's previous firewall rules may now be unused. That is so if
     * the settings differ from those in the instance's metadata, and skep managed the firewall
     * under those previous settings.
     */
    boolean mayLeaveUnusedRules(Instance instance) {
        Entries previous = InstanceMetadata.of(instance).settings();
        return GoogleSettings.of(previous).managesFirewall()
                && !InstanceMetadata.encode(previous).equals(InstanceMetadata.encode(site.settings()));
    }

    /**
     * Updates the instance's metadata. This must be the last step, because the other steps read the previous settings
     * from the metadata.
     */
    void updateMetadata(Instance instance) throws RemoteException, InterruptedException {
        InstanceMetadata current = InstanceMetadata.of(instance);
        InstanceMetadata desired = current.updatedTo(permanentMetadata(current.get(InstanceMetadata.HOST_KEY)));
        if (!desired.equals(current)) {
            instances
                    .api()
                    .setMetadata(
                            instance,
                            desired.toApiMetadata(instance.getMetadata().getFingerprint()));
        }
    }

    /** Creates the instance unless its name is in use. Names are unique in a zone, so this never makes a duplicate. */
    private NamedInstance insertInstance(String zone) throws RemoteException, InterruptedException {
        ComputeApi api = instances.api();
        site.progress("Creating instance " + GoogleNames.instanceName(tag) + " in " + zone);
        Optional<String> address = settings.externalAddress();
        if (address.isPresent()) {
            address = Optional.of(api.catalog().resolveAddress(zone, address.get()));
        }
        SshKey hostKey = SshKey.generate(tag.name());
        InstanceMetadata metadata = permanentMetadata(hostKey.publicLine())
                .withStartupScript(StartupScript.render(settings.user(), hostKey, settings.userData()));
        api.insertInstance(
                zone, new InstanceRequest(tag, settings, zone, address).build(metadata, desiredTags(Set.of())));
        return new NamedInstance(api, zone, GoogleNames.instanceName(tag), clock);
    }

    /**
     * Waits until the startup script reports that it has finished. Until then, the instance presents an unknown SSH
     * host key.
     */
    private void awaitFirstBoot(Instance instance) throws RemoteException, InterruptedException {
        InstanceMetadata metadata = InstanceMetadata.of(instance);
        if (!metadata.hasStartupScript()) {
            return;
        }
        site.progress("Waiting for the first boot of " + instance.getName());
        String expectedHostKey = metadata.get(InstanceMetadata.HOST_KEY);
        Instant deadline = clock.now().plus(TimeLimits.scale(TIMEOUT));
        Map<String, String> attributes = instances.api().getGuestAttributes(instance);
        while (!attributes.getOrDefault(StartupScript.COMPLETION_ATTRIBUTE, "").equals(expectedHostKey)) {
            if (clock.now().isAfter(deadline)) {
                throw new RemoteException(
                        "Host " + tag.name() + " did not report the end of its first boot " + TimeLimits.within(TIMEOUT)
                                + ". The host needs Google's guest agent, and guest attributes must be allowed."
                                + " To see its boot log, run `gcloud compute instances get-serial-port-output "
                                + instance.getName() + " --project "
                                + instances.api().project() + "`.",
                        /* retryable= */ true);
            }
            clock.pause(POLL_INTERVAL);
            attributes = instances.api().getGuestAttributes(instance);
        }
        String exitCode = attributes.getOrDefault(StartupScript.USER_DATA_ATTRIBUTE, "0");
        if (!exitCode.equals("0")) {
            site.progress("warning: user_data failed with exit code " + exitCode
                    + ". Its output is in /var/lib/skep-user-data/output on the host.");
        }
    }

    /**
     * Sets the configured network tags and those of skep's firewall rules. Keeps the tags that were
     * added outside skep.
     */
    private void updateTags(Instance instance) throws RemoteException {
        Set<String> current = new TreeSet<>(instance.getTags().getItemsList());
        Set<String> unmanagedTags = new TreeSet<>(current);
        unmanagedTags.removeAll(
                GoogleSettings.of(InstanceMetadata.of(instance).settings()).tags());
        unmanagedTags.removeIf(networkTag -> networkTag.startsWith(GoogleLabels.PREFIX));
        List<String> desired = desiredTags(unmanagedTags);
        if (current.equals(Set.copyOf(desired))) {
            return;
        }
        instances
                .api()
                .setTags(
                        instance,
                        Tags.newBuilder()
                                .addAllItems(desired)
                                .setFingerprint(instance.getTags().getFingerprint())
                                .build());
    }

    /**
     * Replaces the previously configured labels with the current ones. Keeps the labels that were
     * added outside skep.
     */
    private void updateLabels(Instance instance) throws RemoteException {
        Map<String, String> desired = new TreeMap<>(instance.getLabelsMap());
        desired.keySet()
                .removeAll(GoogleSettings.of(InstanceMetadata.of(instance).settings())
                        .labels()
                        .keySet());
        desired.putAll(InstanceRequest.labels(tag, settings));
        if (!desired.equals(instance.getLabelsMap())) {
            instances.api().setLabels(instance, desired);
        }
    }

    /**
     * Returns the metadata that the instance keeps for its lifetime, which excludes the startup
     * script of its first boot.
     */
    private InstanceMetadata permanentMetadata(String hostKeyLine) {
        return InstanceMetadata.permanent(
                tag, site.settings(), hostKeyLine, new LoginKey(site, GoogleHosts.DRIVER_NAME).ensure());
    }

    private List<String> desiredTags(Set<String> unmanagedTags) {
        Set<String> networkTags = new TreeSet<>(unmanagedTags);
        networkTags.addAll(settings.tags());
        networkTags.addAll(ruleNames);
        return List.copyOf(networkTags);
    }

    /**
     * Builds the instance resource that is sent to Compute Engine to create a host. The disks are deleted together with the
     * instance.
     */
    private record InstanceRequest(
            HostTag tag, GoogleSettings settings, String zone, Optional<String> externalAddress) {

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
            settings.dataDisk().map(GoogleSettings::gigabytes).ifPresent(sizeGb -> instance.addDisks(dataDisk(sizeGb)));
            if (settings.serviceAccount().isPresent() || !settings.scopes().isEmpty()) {
                instance.addServiceAccounts(serviceAccount());
            }
            return instance.build();
        }

        static Map<String, String> labels(HostTag tag, GoogleSettings settings) {
            TreeMap<String, String> labels = new TreeMap<>(settings.labels());
            labels.putAll(GoogleLabels.labels(tag));
            return labels;
        }

        /**
         * Returns the custom hostname, or empty if the host's name is not a valid DNS label. Google's guest agent uses the
         * part before the first dot, so the operating system gets the host's name instead of the instance's.
         */
        private Optional<String> hostname() {
            return tag.name().matches("[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?")
                    ? Optional.of(
                            tag.name() + "." + GoogleNames.name(tag.owner().topology()) + ".internal")
                    : Optional.empty();
        }

        private NetworkInterface networkInterface() {
            NetworkInterface.Builder network = NetworkInterface.newBuilder().setNetwork(settings.networkPath());
            settings.subnetwork(zone).ifPresent(network::setSubnetwork);
            if (!settings.privateOnly()) {
                AccessConfig.Builder accessConfig =
                        AccessConfig.newBuilder().setName("External NAT").setType("ONE_TO_ONE_NAT");
                externalAddress.ifPresent(accessConfig::setNatIP);
                network.addAccessConfigs(accessConfig);
            }
            return network.build();
        }

        private AttachedDisk bootDisk() {
            AttachedDiskInitializeParams.Builder params =
                    diskParams(settings.diskTypeOrDefault()).setSourceImage(settings.imagePath());
            settings.disk().map(GoogleSettings::gigabytes).ifPresent(params::setDiskSizeGb);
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
                    .setInitializeParams(
                            diskParams(settings.dataDiskTypeOrDefault()).setDiskSizeGb(sizeGb))
                    .build();
        }

        private AttachedDiskInitializeParams.Builder diskParams(String type) {
            return AttachedDiskInitializeParams.newBuilder()
                    .setDiskType("zones/" + zone + "/diskTypes/" + type)
                    .putAllLabels(labels(tag, settings));
        }

        private Scheduling scheduling() {
            if (settings.spot()) {
                return Scheduling.newBuilder()
                        .setProvisioningModel("SPOT")
                        .setInstanceTerminationAction("STOP")
                        .setOnHostMaintenance("TERMINATE")
                        .setAutomaticRestart(false)
                        .build();
            }
            Scheduling.Builder scheduling = Scheduling.newBuilder().setAutomaticRestart(true);
            if (settings.series().cannotMigrate()) {
                scheduling.setOnHostMaintenance("TERMINATE");
            }
            return scheduling.build();
        }

        private ServiceAccount serviceAccount() {
            List<String> scopes = settings.scopes().isEmpty() ? List.of("cloud-platform") : settings.scopes();
            return ServiceAccount.newBuilder()
                    .setEmail(settings.serviceAccount().orElse("default"))
                    .addAllScopes(scopes.stream()
                            .map(scope -> scope.contains("://") ? scope : SCOPE_PREFIX + scope)
                            .toList())
                    .build();
        }
    }
}
