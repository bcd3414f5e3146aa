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
 * Every host that bears the marks of a topology's name, whichever state it belongs to: for whoever looks for what is left over. Only drivers
 * that are at hand and can list what they made are asked.
 *
 * @param silent why a driver could not be asked, or not everywhere, by its name
 * @param closed the drivers of clouds that this machine has no access to
 */
public record TaggedHosts(List<Host> hosts, SortedMap<String, String> silent, SortedSet<String> closed) {

    /** A host and the driver that made it. */
    public record Host(String driver, Tagged tagged, Entries outputs) {

        /** The lineage of the state that it belongs to. */
        public String lineage() {
            return tagged.tag().owner().lineage();
        }

        /** The host as a resource that nobody recorded. */
        public OwnedResource owned() {
            HostTag tag = tagged.tag();
            HostSpec spec = new HostSpec(driver, tag.name(), tagged.host().settings());
            return new OwnedResource(tag.address(), tag.owner(), spec.toEntries(true), outputs);
        }
    }

    public TaggedHosts {
        hosts = List.copyOf(hosts);
    }

    /** Asks the drivers, one after the other; changes nothing. */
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
