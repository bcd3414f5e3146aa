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

/** The instances and firewall rules of one topology in a project, known by the marks they bear. */
record TopologyInstances(ComputeApi cloud, Ownership owner) {

    /** The instance of a host, whatever its name and zone. */
    Optional<Instance> instance(HostTag tag) throws RemoteException {
        return cloud.instances(GoogleLabels.filter(tag)).stream()
                .filter(instance ->
                        GoogleLabels.of(instance).filter(its -> same(its, tag)).isPresent())
                .findFirst();
    }

    private static boolean same(HostTag one, HostTag other) {
        return one.owner().equals(other.owner()) && one.address().equals(other.address());
    }

    List<Instance> instances() throws RemoteException {
        return cloud.instances(GoogleLabels.filter(owner.topology())).stream()
                .filter(instance -> GoogleLabels.of(instance)
                        .filter(its -> its.owner().equals(owner))
                        .isPresent())
                .toList();
    }

    /** Refuses when an instance that is not the host's bears the name the host's would have. */
    void refuseForeign(HostTag tag, String zone) throws RemoteException {
        Optional<Instance> named = cloud.instance(zone, GoogleNames.of(tag));
        if (named.isPresent()
                && GoogleLabels.of(named.get()).filter(its -> same(its, tag)).isEmpty()) {
            String name = named.get().getName();
            throw new ForeignHost("There is an instance " + name + " in " + zone + " already, and "
                    + GoogleLabels.whose(named.get()) + "; remove it with gcloud compute instances delete " + name + " --zone "
                    + zone + " --project " + cloud.project()
                    + ", or name this topology otherwise with skep { name = \"...\" }.");
        }
    }

    List<Firewall> rules() throws RemoteException {
        String mark = FirewallRules.mark(owner);
        return cloud.firewalls().stream()
                .filter(rule -> rule.getDescription().equals(mark))
                .toList();
    }

    /** The rules that count for no instance any more, or for none yet. */
    List<Firewall> idleRules() throws RemoteException {
        List<Firewall> rules = rules();
        if (rules.isEmpty()) {
            return rules;
        }
        Set<String> borne = new HashSet<>();
        instances().forEach(instance -> borne.addAll(instance.getTags().getItemsList()));
        return rules.stream().filter(rule -> !borne.contains(rule.getName())).toList();
    }

    /** Makes those of the rules that are not there; one of another's making under such a name would have to know its digest. */
    void ensure(List<Firewall> needed) throws RemoteException {
        if (needed.isEmpty()) {
            return;
        }
        Set<String> there = new HashSet<>();
        rules().forEach(rule -> there.add(rule.getName()));
        for (Firewall rule : needed) {
            if (!there.contains(rule.getName())) {
                cloud.insert(rule);
            }
        }
    }
}
