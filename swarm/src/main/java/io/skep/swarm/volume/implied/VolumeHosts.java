package io.skep.swarm.volume.implied;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ServiceMode;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which undeclared volumes a plan manages, and on which hosts. Volumes that share a service form a group, which has one host.
 *
 * <p>The data decides first: the group goes where its data is, unless the services cannot stay there. A volume is left alone if its data
 * has no single place, as when tasks on several nodes each write to their own copy.
 */
final class VolumeHosts {

    private final Ties ties;
    private final HostChoice hosts;
    private final PlannedImplication.Draft draft;
    private final PlanContext plan;
    private final VolumeSearch search;

    /** The host that has the data of each volume that is not new. */
    private final Map<String, Address> holders = new HashMap<>();

    /** The volumes whose data skep manages already. */
    private final Set<String> managed = new HashSet<>();

    VolumeHosts(Ties ties, HostChoice hosts, PlannedImplication.Draft draft) {
        this.ties = ties;
        this.hosts = hosts;
        this.draft = draft;
        this.plan = draft.changes();
        this.search = new VolumeSearch(draft, hosts.all());
    }

    void implyAll() throws InterruptedException {
        SortedSet<String> open = new TreeSet<>();
        for (String name : hosts.all().isEmpty() ? List.<String>of() : ties.undeclared()) {
            if (findManaged(name) || (belongsToOneTask(name) && findData(name))) {
                open.add(name);
            }
        }
        // The groups that have data go first, so that new ones are spread around them.
        for (String name : open.stream()
                .sorted(Comparator.comparing(each -> !holders.containsKey(each)))
                .toList()) {
            if (open.contains(name)) {
                place(takeGroup(name, open));
            }
        }
    }

    private boolean findManaged(String name) {
        ties.stored(name)
                .flatMap(volume -> LocalVolumeSpec.before(plan, volume.address()))
                .filter(volume -> volume.status() != LocalVolumeSpec.Status.UNDECLARED)
                .ifPresent(volume -> {
                    holders.put(name, volume.hostAddress());
                    managed.add(name);
                });
        return managed.contains(name);
    }

    /** A service with several tasks has a volume of this name on each of its nodes. A job can run wherever the volume is. */
    private boolean belongsToOneTask(String name) {
        return ties.usersOf(name).stream()
                .allMatch(user -> user.hasKnownConstraints()
                        && hosts.knowsTasks(user)
                        && (hosts.hasOneTask(user) || user.spec().mode() == ServiceMode.REPLICATED_JOB));
    }

    /** Notes the host that has a volume's data, if any. Returns false if skep cannot manage the volume. */
    private boolean findData(String name) throws InterruptedException {
        hosts.readTasks();
        List<DataUser> users = ties.usersOf(name);
        List<DataUser> present =
                users.stream().filter(user -> hosts.mountsNow(user, name)).toList();
        List<DataUser> running =
                present.stream().filter(user -> !hosts.ofTasks(user).isEmpty()).toList();
        List<Address> inUse = hostsOfTasks(running);
        VolumeSearch.Found found = search.find(name, inUse);
        if (found.isRemote()) {
            ties.markRemote(name);
        }
        if (found.hasOptions() || (inUse.size() > 1 && running.size() > 1)) {
            return false;
        } else if (!inUse.isEmpty()) {
            // Several nodes have a task only while a service is scaled down or updated.
            holders.put(
                    name,
                    inUse.stream()
                            .filter(host -> hosts.canStay(users, host))
                            .findFirst()
                            .orElse(inUse.getFirst()));
            return plan.addresses(Kinds.HOST).contains(holders.get(name));
        }
        List<Address> copies =
                narrow(narrow(found.withData(), host -> hosts.canStay(users, host)), hostsOfTasks(users)::contains);
        List<Address> silent = found.silent().stream()
                .filter(host -> hosts.canStay(users, host))
                // A service that runs without the volume has no data in it on another node.
                .filter(_ -> hostsOfTasks(users).isEmpty())
                .toList();
        if (copies.size() > 1) {
            reportAmbiguous(name, copies);
            return false;
        } else if (!silent.isEmpty()) {
            // A volume on a silent host is deferred with its services, and the next plan searches again.
            holders.put(name, silent.getFirst());
            return present.isEmpty();
        }
        copies.stream().findFirst().or(found::withOldCopy).ifPresent(host -> holders.put(name, host));
        return true;
    }

    private List<Address> hostsOfTasks(List<DataUser> users) {
        return users.stream()
                .flatMap(user -> hosts.ofTasks(user).stream())
                .distinct()
                .toList();
    }

    /** Returns the hosts that pass a test, or all if none does. */
    private static List<Address> narrow(List<Address> all, Predicate<Address> test) {
        List<Address> passing = all.stream().filter(test).toList();
        return passing.isEmpty() ? all : passing;
    }

    private void reportAmbiguous(String name, List<Address> copies) {
        for (DataUser user : ties.usersOf(name)) {
            if (user.writesTo(name)
                    && user.spec().hasLastingTasks()
                    && !(plan.change(user.address()) instanceof Change.NoOp)) {
                draft.report(
                        user.address(),
                        VolumeWarnings.NOT_PINNED
                                .about(
                                        user.address(),
                                        plan.describe(user.address()) + " writes to the volume " + name + ". "
                                                + Wording.list(
                                                        copies.stream()
                                                                .map(Address::label)
                                                                .toList(),
                                                        5)
                                                + " each have data under that name, and no running task tells which is the service's.")
                                .withHint("Name the host with the right data: `volume \"data\" { name = "
                                        + HclLiterals.string(name) + "  host = "
                                        + copies.getFirst().reference()
                                        + " }`. Or remove the other copies with `docker volume rm`."));
            }
        }
    }

    private SortedSet<String> takeGroup(String first, Set<String> open) {
        SortedSet<String> group = new TreeSet<>();
        List<String> next = List.of(first);
        while (!next.isEmpty()) {
            group.addAll(next);
            next.forEach(open::remove);
            next = usersOf(next).stream()
                    .flatMap(user -> user.volumes().stream())
                    .filter(open::contains)
                    .toList();
        }
        return group;
    }

    private List<DataUser> usersOf(Collection<String> volumes) {
        Map<Address, DataUser> users = new TreeMap<>();
        volumes.forEach(name -> ties.usersOf(name).forEach(user -> users.put(user.address(), user)));
        return List.copyOf(users.values());
    }

    private void place(SortedSet<String> group) throws InterruptedException {
        Optional<Address> chosen = choose(group, usersOf(group));
        for (String name : group) {
            Optional<Address> holder = Optional.ofNullable(holders.get(name));
            // If the services have no node in common, managed data stays where it is. The plan's checks say what
            // follows.
            Optional<Address> host = chosen.or(() -> holder.filter(_ -> managed.contains(name))
                    .map(own -> hosts.all().contains(own) ? own : hosts.all().getFirst()));
            host.ifPresent(to -> ties.imply(
                    name, to, holder.map(from -> details(name, from, to)).orElse(Entries.NONE)));
        }
    }

    private Entries details(String name, Address holder, Address host) {
        boolean isLost = plan.reachability(holder).isLost();
        if (!managed.contains(name)) {
            return holder.equals(host) || !plan.reachability(holder).engineAnswers()
                    ? Entries.NONE
                    : Entries.NONE.with(LocalVolumeSpec.FOUND_ON, Values.text(holder.toString()));
        }
        boolean leaves = !holder.equals(host)
                || plan.change(holder) instanceof Change.Replace
                || plan.change(holder) instanceof Change.Create;
        // The snapshots of a removed block would be given up along with the host.
        boolean wasImplied = ties.stored(name)
                .filter(volume -> LocalVolumeSpec.of(volume.spec()).implied())
                .isPresent();
        return isLost && leaves && wasImplied
                ? Entries.NONE.with(LocalVolumeSpec.GIVEN_UP, Values.bool(true))
                : Entries.NONE;
    }

    private Optional<Address> choose(SortedSet<String> group, List<DataUser> users) throws InterruptedException {
        List<Address> declared =
                users.stream().flatMap(ties::declaredHosts).distinct().toList();
        if (!declared.isEmpty()) {
            return declared.size() == 1 ? Optional.of(declared.getFirst()) : Optional.empty();
        }
        List<Address> eligible = hosts.eligible(users);
        Optional<Address> present = Stream.concat(
                        group.stream()
                                .sorted(Comparator.comparing(name -> !managed.contains(name)))
                                .flatMap(name -> Stream.ofNullable(holders.get(name)))
                                .filter(host -> hosts.canStay(users, host)),
                        hostsOfTasks(users).stream().filter(eligible::contains))
                .findFirst();
        if (present.isPresent()) {
            return present;
        }
        Set<Address> occupied = new HashSet<>();
        for (String name : group) {
            occupied.addAll(search.find(name, List.of()).withData());
        }
        return hosts.best(users, narrow(eligible, host -> !occupied.contains(host)));
    }
}
