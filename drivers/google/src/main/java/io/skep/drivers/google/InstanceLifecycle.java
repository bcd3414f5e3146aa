package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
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
import io.skep.plans.text.value.Values;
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
        this.settings = new GoogleSettings(site.settings());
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
     * Returns whether the host's settings have changed, so that one of its previous firewall rules may now be unused.
     */
    boolean mayLeaveUnusedRules(Instance instance) {
        Entries previous = previousSettings(instance);
        return new GoogleSettings(previous).managesFirewall()
                && !SettingsJson.encode(previous).equals(SettingsJson.encode(settings.values()));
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
        site.say("Creating instance " + GoogleNames.instanceName(tag) + " in " + zone);
        Optional<String> address = settings.text("external_address");
        if (address.isPresent()) {
            address = Optional.of(api.catalog().resolveAddress(zone, address.get()));
        }
        SshKey hostKey = SshKey.make(tag.name());
        InstanceMetadata metadata = permanentMetadata(hostKey.publicLine())
                .withStartupScript(StartupScript.render(
                        settings.user(), hostKey, settings.text("user_data").orElse("")));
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
        site.say("Waiting for the first boot of " + instance.getName());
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
                        true);
            }
            clock.pause(POLL_INTERVAL);
            attributes = instances.api().getGuestAttributes(instance);
        }
        String exitCode = attributes.getOrDefault(StartupScript.USER_DATA_ATTRIBUTE, "0");
        if (!exitCode.equals("0")) {
            site.say("Warning: user_data failed with exit code " + exitCode
                    + ". Its output is in /var/lib/skep-user-data/output on the host.");
        }
    }

    private void updateTags(Instance instance) throws RemoteException {
        Set<String> current = new TreeSet<>(instance.getTags().getItemsList());
        Set<String> unmanagedTags = new TreeSet<>(current);
        unmanagedTags.removeAll(Values.textsOf(previousSettings(instance), "tags"));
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

    private void updateLabels(Instance instance) throws RemoteException {
        Map<String, String> desired = new TreeMap<>(instance.getLabelsMap());
        desired.keySet()
                .removeAll(
                        Values.textMapOf(previousSettings(instance), "labels").keySet());
        desired.putAll(InstanceRequest.labels(tag, settings));
        if (!desired.equals(instance.getLabelsMap())) {
            instances.api().setLabels(instance, desired);
        }
    }

    private static Entries previousSettings(Instance instance) {
        return SettingsJson.decode(InstanceMetadata.of(instance).get(InstanceMetadata.SETTINGS));
    }

    private InstanceMetadata permanentMetadata(String hostKeyLine) {
        return InstanceMetadata.permanent(
                tag, settings, hostKeyLine, new LoginKey(site, GoogleHosts.DRIVER_NAME).ensure());
    }

    private List<String> desiredTags(Set<String> unmanagedTags) {
        Set<String> networkTags = new TreeSet<>(unmanagedTags);
        networkTags.addAll(settings.texts("tags"));
        networkTags.addAll(ruleNames);
        return List.copyOf(networkTags);
    }
}
