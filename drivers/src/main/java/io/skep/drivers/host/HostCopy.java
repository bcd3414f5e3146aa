package io.skep.drivers.host;

import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns a host into the lab host or simulated host that stands in for it in a rehearsal. */
final class HostCopy {

    private HostCopy() {}

    /**
     * Returns the stand-in's spec. A host that already has the stand-in's driver keeps its
     * settings, except those that would clash with the original's network. Any other host loses all
     * its driver settings.
     */
    static Entries of(Entries spec, CopyContext copy) {
        boolean simulated = copy.simulated();
        String driver = simulated ? "simulated" : "lab";
        SortedMap<String, Value> settings = new TreeMap<>();
        if (HostOutputs.of(spec).driver().equals(Optional.of(driver))) {
            settings.putAll(HostSpec.Stored.of(spec).settings().entries());
            if (settings.keySet().removeAll(Set.of("publish_ports", "subnet", "address"))) {
                copy.note("Hosts have other addresses, and publish no ports on this machine.");
            }
        } else {
            // An engine from Docker's own repository gets Debian 12, because Docker publishes no
            // engine older than 28 for Debian 13.
            boolean older = copy.realSpecs(copy.address().engine())
                    .anyMatch(engine -> engine.get("source").equals(Values.text("docker")));
            if (!simulated) {
                settings.put("system", Values.text(older ? "debian:bookworm" : "debian:trixie"));
            }
            copy.note((simulated
                            ? "Hosts are simulated"
                            : "Hosts are Debian " + (older ? 12 : 13) + " containers on this machine")
                    + ", without the real operating system, size, network or cloud resources.");
        }
        return Entries.NONE
                .with("driver", Values.text(driver))
                .with("name", spec.get("name"))
                .with("settings", new Entries(settings))
                .with("access", Entries.NONE)
                .with("ready", Values.bool(true));
    }
}
