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
 * All hosts tagged with a topology's name, of any lineage. Used to find orphans. Only drivers that are already loaded
 * and can list their hosts are queried.
 *
 * @param failures by driver name, the reason why a driver could not be queried, or could be queried only in part
 * @param unavailableDrivers the drivers that are unavailable on this machine, such as clouds without credentials
 */
public record TaggedHosts(
        List<TaggedHost> hosts, SortedMap<String, String> failures, SortedSet<String> unavailableDrivers) {

    /** A host and the driver that created it. */
    public record TaggedHost(String driver, Tagged tagged, Entries outputs) {

        /** Returns the lineage of the state that the host belongs to. */
        public String lineage() {
            return tagged.tag().owner().lineage();
        }

        /** Returns the host as a resource that is not in the state. */
        public OwnedResource toOwnedResource() {
            HostTag tag = tagged.tag();
            HostSpec spec = new HostSpec(driver, tag.name(), tagged.host().settings());
            return new OwnedResource(tag.address(), tag.owner(), spec.toEntries(true), outputs);
        }
    }

    public TaggedHosts {
        hosts = List.copyOf(hosts);
    }

    /** Queries the drivers sequentially. Read-only. */
    public static TaggedHosts of(ReadContext context) throws InterruptedException {
        return of(context, _ -> true);
    }

    /** Queries only the drivers whose names match. */
    public static TaggedHosts of(ReadContext context, Predicate<String> driverFilter) throws InterruptedException {
        List<TaggedHost> hosts = new ArrayList<>();
        TreeMap<String, String> failures = new TreeMap<>();
        TreeSet<String> unavailableDrivers = new TreeSet<>();
        for (Driver driver : Drivers.all()) {
            if (!driverFilter.test(driver.name())) {
                continue;
            }
            List<String> errors = new ArrayList<>();
            Site site = new Site(
                    context.ownership(), context.directory(), context.dataDirectory(), Entries.NONE, errors::add);
            try {
                for (Tagged tagged : driver.listHosts(site)) {
                    Entries outputs = HostType.outputsOf(site, tagged.tag().name(), tagged.host());
                    hosts.add(new TaggedHost(
                            driver.name(),
                            tagged,
                            driver.exposesHostKey()
                                    ? new LocalHostKeys(site.directory(), site.dataDirectory())
                                            .trust(tagged.tag().name(), outputs, false)
                                    : outputs));
                }
            } catch (DriverUnavailableException e) {
                unavailableDrivers.add(driver.name());
            } catch (RemoteException | UserError e) {
                errors.add(String.valueOf(e.getMessage()));
            }
            if (!errors.isEmpty()) {
                failures.put(driver.name(), String.join("; ", errors));
            }
        }
        return new TaggedHosts(hosts, failures, unavailableDrivers);
    }
}
