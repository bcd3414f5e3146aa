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

/** Makes one host, or whatever of it is missing or no longer as it is wanted. */
final class InstanceCreator {

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Google answers ten questions a minute after what an instance tells. */
    private static final Duration PAUSE = Duration.ofSeconds(7);

    private static final Set<String> STOPPED = Set.of("STOPPED", "SUSPENDED", "TERMINATED");

    private final TopologyInstances fleet;
    private final Site site;
    private final HostTag tag;
    private final Pace pace;
    private final GoogleSettings settings;
    private final List<String> rules;

    InstanceCreator(TopologyInstances fleet, Site site, HostTag tag, Pace pace) {
        this.fleet = fleet;
        this.site = site;
        this.tag = tag;
        this.pace = pace;
        this.settings = new GoogleSettings(site.settings());
        this.rules =
                FirewallRules.of(tag.owner(), settings).stream().map(Firewall::getName).toList();
    }

    /** Makes what is missing and changes what is no longer as it is wanted, except for the metadata. */
    void make() throws RemoteException, InterruptedException {
        String zone = settings.zone(tag.name())
                .orElseThrow(() -> new UserError("Host " + tag.name() + " has neither zone nor zones."));
        Optional<Instance> there = settled(fleet.instance(tag));
        if (there.isEmpty()) {
            fleet.refuseForeign(tag, zone);
        }
        fleet.ensure(FirewallRules.of(tag.owner(), settings));
        Instance instance = there.isPresent() ? there.get() : make(zone);
        if (STOPPED.contains(instance.getStatus())) {
            fleet.cloud().start(instance);
        }
        awaitFirstStart();
        changeTags(now());
        changeLabels(now());
    }

    /** Starts the instance that is there, and changes nothing of it. */
    void start() throws RemoteException, InterruptedException {
        Instance instance = now();
        if (STOPPED.contains(instance.getStatus())) {
            fleet.cloud().start(instance);
        }
    }

    /** Shuts the instance down that is there. */
    void stop() throws RemoteException, InterruptedException {
        Instance instance = now();
        if (!STOPPED.contains(instance.getStatus())) {
            fleet.cloud().stop(instance);
        }
    }

    /** Whether the host has had other settings until now, so that a firewall rule may be needed by nobody any more. */
    boolean leavesRules() throws RemoteException, InterruptedException {
        Entries before = before(now());
        return new GoogleSettings(before).firewall()
                && !SettingsJson.of(before).equals(SettingsJson.of(settings.written()));
    }

    /** The last act, because the metadata keeps the settings by which all others know what was wanted before. */
    void finish() throws RemoteException, InterruptedException {
        Instance instance = now();
        InstanceMetadata has = InstanceMetadata.of(instance);
        InstanceMetadata wanted = has.turnedInto(lasting(has.text(InstanceMetadata.HOST_KEY)));
        if (!wanted.equals(has)) {
            fleet.cloud().change(instance, wanted.message(instance.getMetadata().getFingerprint()));
        }
    }

    private Instance make(String zone) throws RemoteException, InterruptedException {
        site.say("Making instance " + GoogleNames.of(tag) + " in " + zone);
        SshKey hostKey = SshKey.make(tag.name());
        InstanceMetadata metadata = lasting(hostKey.publicLine());
        boolean made = fleet.cloud()
                .insert(
                        zone,
                        new InstanceRequest(tag, settings, zone)
                                .with(metadata.withScript(StartupScript.of(settings.user(), hostKey)), tags(Set.of())));
        if (!made) {
            fleet.refuseForeign(tag, zone);
        }
        return now();
    }

    /** The instance once nothing is under way with it any more; empty where what was under way was its removal. */
    private Optional<Instance> settled(Optional<Instance> seen) throws RemoteException, InterruptedException {
        Instant end = pace.now().plus(LIMIT);
        Optional<Instance> instance = seen;
        while (instance.isPresent()
                && !instance.get().getStatus().equals("RUNNING")
                && !STOPPED.contains(instance.get().getStatus())) {
            if (pace.now().isAfter(end)) {
                throw RemoteException.stillOpen("The instance of host " + tag.name() + " has been "
                        + instance.get().getStatus() + " for " + LIMIT.toMinutes() + " minutes");
            }
            pace.pause(PAUSE);
            instance = fleet.instance(tag);
        }
        return instance;
    }

    private Instance now() throws RemoteException, InterruptedException {
        return settled(fleet.instance(tag))
                .orElseThrow(() -> new RemoteException(
                        "The instance of host " + tag.name() + " was removed while it was made", true));
    }

    /** Until then the instance shows a host key that nobody knows. */
    private void awaitFirstStart() throws RemoteException, InterruptedException {
        Instance instance = now();
        InstanceMetadata metadata = InstanceMetadata.of(instance);
        if (!metadata.starting()) {
            return;
        }
        site.say("Waiting for the first start of " + instance.getName());
        String done = metadata.text(InstanceMetadata.HOST_KEY);
        Instant end = pace.now().plus(LIMIT);
        while (!fleet.cloud()
                .told(instance)
                .getOrDefault(StartupScript.TOLD, "")
                .equals(done)) {
            if (pace.now().isAfter(end)) {
                throw new RemoteException(
                        "Host " + tag.name() + " did not tell within " + LIMIT.toMinutes()
                                + " minutes that its first start is over. What it did: gcloud compute instances"
                                + " get-serial-port-output " + instance.getName() + " --project "
                                + fleet.cloud().project()
                                + ". It needs Google's guest agent, and guest attributes must be allowed.",
                        true);
            }
            pace.pause(PAUSE);
        }
    }

    private void changeTags(Instance instance) throws RemoteException {
        Set<String> has = new TreeSet<>(instance.getTags().getItemsList());
        Set<String> others = new TreeSet<>(has);
        others.removeAll(Values.textsOf(before(instance), "tags"));
        others.removeIf(each -> each.startsWith(GoogleLabels.PREFIX));
        List<String> wanted = tags(others);
        if (has.equals(Set.copyOf(wanted))) {
            return;
        }
        fleet.cloud()
                .change(
                        instance,
                        Tags.newBuilder()
                                .addAllItems(wanted)
                                .setFingerprint(instance.getTags().getFingerprint())
                                .build());
    }

    private void changeLabels(Instance instance) throws RemoteException {
        Map<String, String> wanted = new TreeMap<>(instance.getLabelsMap());
        wanted.keySet().removeAll(Values.textMapOf(before(instance), "labels").keySet());
        wanted.putAll(InstanceRequest.labels(tag, settings));
        if (!wanted.equals(instance.getLabelsMap())) {
            fleet.cloud().change(instance, wanted);
        }
    }

    private static Entries before(Instance instance) {
        return SettingsJson.read(InstanceMetadata.of(instance).text(InstanceMetadata.SETTINGS));
    }

    private InstanceMetadata lasting(String hostKeyLine) {
        return InstanceMetadata.lasting(tag, settings, hostKeyLine, new LoginKey(site, GoogleHosts.DRIVER).ensure());
    }

    private List<String> tags(Set<String> others) {
        Set<String> all = new TreeSet<>(others);
        all.addAll(settings.texts("tags"));
        all.addAll(rules);
        return List.copyOf(all);
    }
}
