package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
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
    Optional<Instance> findInstance(HostTag tag) throws RemoteException {
        return api.listInstances(GoogleLabels.filter(tag)).stream()
                .filter(instance -> GoogleLabels.readTag(instance)
                        .filter(candidate -> isSameHost(candidate, tag))
                        .isPresent())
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
     * Throws {@link ForeignHost} if the host's instance name is in use by an instance that does not belong to the host.
     */
    void rejectForeignInstance(HostTag tag, String zone) throws RemoteException {
        Optional<Instance> existing = api.findInstance(zone, GoogleNames.instanceName(tag));
        if (existing.isPresent()
                && GoogleLabels.readTag(existing.get())
                        .filter(candidate -> isSameHost(candidate, tag))
                        .isEmpty()) {
            String name = existing.get().getName();
            throw new ForeignHost("Instance " + name + " already exists in " + zone + ", and "
                    + GoogleLabels.describeOwner(existing.get()) + ". Delete it with `gcloud compute instances delete "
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
