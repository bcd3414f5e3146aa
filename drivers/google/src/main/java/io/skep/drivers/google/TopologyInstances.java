package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The instances and firewall rules of one topology in a project. Instances are identified by their labels and metadata,
 * and rules by their description.
 */
record TopologyInstances(ComputeApi api, Ownership owner) {

    /** Returns the instance of a host, regardless of its name and zone. */
    private Optional<Instance> findListedInstance(HostTag tag) throws RemoteException {
        return api.listInstances(GoogleLabels.filter(tag)).stream()
                .filter(instance -> belongsTo(instance, tag))
                .findFirst();
    }

    private static boolean isSameHost(HostTag first, HostTag second) {
        return first.owner().equals(second.owner()) && first.address().equals(second.address());
    }

    List<Instance> listInstances() throws RemoteException {
        return api.listInstances(GoogleLabels.filter(owner.topology())).stream()
                .filter(instance -> GoogleLabels.readTag(instance)
                        .filter(candidate -> candidate.owner().equals(owner))
                        .isPresent())
                .toList();
    }

    /**
     * Returns the instance of a host, or else the instance that has its name in the zone. That one may be foreign, or
     * too new to be listed.
     */
    Optional<Instance> findInstance(HostTag tag, Optional<String> zone) throws RemoteException {
        Optional<Instance> listed = findListedInstance(tag);
        return listed.isPresent() || zone.isEmpty()
                ? listed
                : api.findInstance(zone.get(), GoogleNames.instanceName(tag));
    }

    static boolean belongsTo(Instance instance, HostTag tag) {
        return GoogleLabels.readTag(instance)
                .filter(candidate -> isSameHost(candidate, tag))
                .isPresent();
    }

    /** Throws {@link ForeignHost} if the instance does not belong to the host. */
    void rejectForeignInstance(HostTag tag, Instance existing) {
        if (!belongsTo(existing, tag)) {
            String zone = ComputeApi.zoneName(existing);
            String name = existing.getName();
            throw new ForeignHost("Instance " + name + " already exists in " + zone + ", and "
                    + HostLabels.describeOwner(GoogleLabels.readTag(existing))
                    + ". Delete it with `gcloud compute instances delete "
                    + name + " --zone " + zone + " --project " + api.project()
                    + "`, or rename this topology with skep { name = \"...\" }.");
        }
    }

    List<Firewall> listRules() throws RemoteException {
        String ownerDescription = FirewallRules.ownerDescription(owner);
        return api.listFirewalls().stream()
                .filter(rule -> rule.getDescription().equals(ownerDescription))
                .toList();
    }

    /** Returns the topology's firewall rules that currently apply to no instance. */
    List<Firewall> listUnusedRules() throws RemoteException {
        List<Firewall> rules = listRules();
        if (rules.isEmpty()) {
            return rules;
        }
        Set<String> tagsInUse = new HashSet<>();
        listInstances().forEach(instance -> tagsInUse.addAll(instance.getTags().getItemsList()));
        return rules.stream()
                .filter(rule -> !tagsInUse.contains(rule.getName()))
                .toList();
    }

    /**
     * Creates the rules that do not exist yet. A name conflict with a rule created outside skep is not a concern,
     * because each name contains a digest.
     */
    void ensureRules(List<Firewall> required) throws RemoteException {
        if (required.isEmpty()) {
            return;
        }
        Set<String> existingNames = new HashSet<>();
        listRules().forEach(rule -> existingNames.add(rule.getName()));
        for (Firewall rule : required) {
            if (!existingNames.contains(rule.getName())) {
                api.insertFirewall(rule);
            }
        }
    }
}
