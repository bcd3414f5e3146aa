package io.skep.drivers.host;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * All hosts tagged with a topology's name, whichever state they belong to. Used to find orphans. Only drivers that are
 * already loaded and can list their hosts are queried.
 *
 * @param silent by driver name, the reason why a driver could not be queried, or could be queried only in part
 * @param closed the drivers that are unavailable on this machine, such as clouds without credentials
 */
public record TaggedHosts(List<Host> hosts, SortedMap<String, String> silent, SortedSet<String> closed) {

    /** A host and the driver that created it. */
    public record Host(String driver, Tagged tagged, Entries outputs) {

        /** Returns the lineage of the state that the host belongs to. */
        public String lineage() {
            return tagged.tag().owner().lineage();
        }

        /** Returns the host as a resource that is not in the state. */
        public OwnedResource owned() {
            HostTag tag = tagged.tag();
            HostSpec spec = new HostSpec(driver, tag.name(), tagged.host().settings());
            return new OwnedResource(tag.address(), tag.owner(), spec.toEntries(true), outputs);
        }
    }

    public TaggedHosts {
        hosts = List.copyOf(hosts);
    }

    /** Queries the drivers sequentially. Read-only. */
    public static TaggedHosts of(ReadContext window) throws InterruptedException {
        return of(window, _ -> true);
    }

    /** Queries only the drivers whose names match. */
    public static TaggedHosts of(ReadContext window, Predicate<String> drivers) throws InterruptedException {
        List<Host> hosts = new ArrayList<>();
        TreeMap<String, String> silent = new TreeMap<>();
        TreeSet<String> closed = new TreeSet<>();
        for (Driver driver : Drivers.all()) {
            if (!drivers.test(driver.name())) {
                continue;
            }
            List<String> unasked = new ArrayList<>();
            Site site = new Site(window.ownership(), window.folder(), window.ownFolder(), Entries.NONE, unasked::add);
            try {
                for (Tagged tagged : driver.ours(site)) {
                    hosts.add(new Host(
                            driver.name(),
                            tagged,
                            HostType.outputsOf(site, tagged.tag().name(), tagged.host())));
                }
            } catch (DriverUnavailableException missing) {
                closed.add(driver.name());
            } catch (RemoteException | UserError failed) {
                unasked.add(String.valueOf(failed.getMessage()));
            }
            if (!unasked.isEmpty()) {
                silent.put(driver.name(), String.join("; ", unasked));
            }
        }
        return new TaggedHosts(hosts, silent, closed);
    }
}
