package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.Tags;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.plans.apply.Pace;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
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
 * Creates the instance of one host, or brings an existing instance in line with the configuration. Also starts and
 * stops the instance.
 */
final class InstanceLifecycle {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Google allows ten guest attribute queries per minute for each instance. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(7);

    private static final Set<String> STOPPED_STATUSES = Set.of("STOPPED", "SUSPENDED", "TERMINATED");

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
    void create() throws RemoteException, InterruptedException {
        String zone = settings.zone(tag.name())
                .orElseThrow(() ->
                        new UserError("Host " + tag.name() + " has no zone. Set zone or zones in its driver block."));
        Optional<Instance> existing = awaitStableStatus(instances.findInstance(tag));
        if (existing.isEmpty()) {
            instances.rejectForeignInstance(tag, zone);
        }
        instances.ensureRules(FirewallRules.of(tag.owner(), settings));
        Instance instance = existing.isPresent() ? existing.get() : insertInstance(zone);
        if (STOPPED_STATUSES.contains(instance.getStatus())) {
            instances.api().start(instance);
        }
        awaitFirstBoot();
        updateTags(requireInstance());
        updateLabels(requireInstance());
    }

    /** Starts the existing instance without changing its configuration. */
    void start() throws RemoteException, InterruptedException {
        Instance instance = requireInstance();
        if (STOPPED_STATUSES.contains(instance.getStatus())) {
            instances.api().start(instance);
        }
    }

    /** Stops the existing instance. */
    void stop() throws RemoteException, InterruptedException {
        Instance instance = requireInstance();
        if (!STOPPED_STATUSES.contains(instance.getStatus())) {
            instances.api().stop(instance);
        }
    }

    /**
     * Returns whether the host's settings have changed, so that one of its previous firewall rules may now be unused.
     */
    boolean mayLeaveUnusedRules() throws RemoteException, InterruptedException {
        Entries previous = previousSettings(requireInstance());
        return new GoogleSettings(previous).managesFirewall()
                && !SettingsJson.encode(previous).equals(SettingsJson.encode(settings.values()));
    }

    /**
     * Updates the instance's metadata. This must be the last step, because the other steps read the previous settings
     * from the metadata.
     */
    void updateMetadata() throws RemoteException, InterruptedException {
        Instance instance = requireInstance();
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

    private Instance insertInstance(String zone) throws RemoteException, InterruptedException {
        site.say("Creating instance " + GoogleNames.instanceName(tag) + " in " + zone);
        SshKey hostKey = SshKey.make(tag.name());
        InstanceMetadata metadata = permanentMetadata(hostKey.publicLine());
        boolean created = instances
                .api()
                .insertInstance(
                        zone,
                        new InstanceRequest(tag, settings, zone)
                                .build(
                                        metadata.withStartupScript(StartupScript.render(settings.user(), hostKey)),
                                        desiredTags(Set.of())));
        if (!created) {
            instances.rejectForeignInstance(tag, zone);
        }
        return requireInstance();
    }

    /**
     * Waits until the instance is running or stopped, and returns it. Returns empty if the instance does not exist or
     * was being deleted.
     */
    private Optional<Instance> awaitStableStatus(Optional<Instance> initial)
            throws RemoteException, InterruptedException {
        Instant deadline = clock.now().plus(TIMEOUT);
        Optional<Instance> instance = initial;
        while (instance.isPresent()
                && !instance.get().getStatus().equals("RUNNING")
                && !STOPPED_STATUSES.contains(instance.get().getStatus())) {
            if (clock.now().isAfter(deadline)) {
                throw RemoteException.stillOpen("The instance of host " + tag.name() + " is still "
                        + instance.get().getStatus() + " after " + TIMEOUT.toMinutes() + " minutes");
            }
            clock.pause(POLL_INTERVAL);
            instance = instances.findInstance(tag);
        }
        return instance;
    }

    private Instance requireInstance() throws RemoteException, InterruptedException {
        return awaitStableStatus(instances.findInstance(tag))
                .orElseThrow(() -> new RemoteException(
                        "The instance of host " + tag.name() + " was deleted while skep was creating it", true));
    }

    /**
     * Waits until the startup script reports that it has finished. Until then, the instance presents an unknown SSH
     * host key.
     */
    private void awaitFirstBoot() throws RemoteException, InterruptedException {
        Instance instance = requireInstance();
        InstanceMetadata metadata = InstanceMetadata.of(instance);
        if (!metadata.hasStartupScript()) {
            return;
        }
        site.say("Waiting for the first boot of " + instance.getName());
        String expectedHostKey = metadata.get(InstanceMetadata.HOST_KEY);
        Instant deadline = clock.now().plus(TIMEOUT);
        while (!instances
                .api()
                .getGuestAttributes(instance)
                .getOrDefault(StartupScript.COMPLETION_ATTRIBUTE, "")
                .equals(expectedHostKey)) {
            if (clock.now().isAfter(deadline)) {
                throw new RemoteException(
                        "Host " + tag.name() + " did not report the end of its first boot within " + TIMEOUT.toMinutes()
                                + " minutes. The host needs Google's guest agent, and guest attributes must be allowed."
                                + " To see its boot log, run `gcloud compute instances get-serial-port-output "
                                + instance.getName() + " --project "
                                + instances.api().project() + "`.",
                        true);
            }
            clock.pause(POLL_INTERVAL);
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
