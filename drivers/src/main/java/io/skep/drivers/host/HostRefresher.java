package io.skep.drivers.host;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.MachineFacts;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;

/** Reads a host through its driver, and recognizes its machine if the topology reaches it in a new way. */
record HostRefresher(MachineIdentity identity) {

    /**
     * The key of an observed value that is not part of the spec. It lists the settings whose change reboots the host.
     */
    private static final String RESTARTED_BY = "restarted_by";

    Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        HostSpec spec = HostSpec.of(target.address(), target.spec());
        HostTag tag = new HostTag(context.ownership(), target.address(), spec.name());
        try {
            Optional<Observed> withNewDriver = new ChangedDriver(identity).follow(context, target, tag);
            if (withNewDriver.isPresent()) {
                return withNewDriver.get();
            }
            Driver driver = Drivers.named(spec.driver());
            Site site = Site.of(context, settings(context, target));
            Optional<Found> host = driver.find(site, tag);
            Optional<String> missingJumpHost =
                    host.flatMap(Found::endpoint).flatMap(endpoint -> findMissingJumpHost(context, endpoint));
            if (missingJumpHost.isPresent()) {
                return target.stored().isPresent()
                        ? new Observed.Unreachable("Host " + spec.name() + " is reached through "
                                + missingJumpHost.get() + ", which does not exist")
                        : new Observed.Absent();
            }
            if (host.isEmpty()) {
                return new Observed.Absent(driver.leftovers(site, tag).orElse(""));
            }
            Observed.Present present =
                    observePresent(site, spec, host.get(), target.stored().isPresent(), target);
            return awaitsFirstContact(context, target, present.outputs())
                    ? new Observed.Absent()
                    : new ChangedAddress(identity).follow(context, target, tag, present);
        } catch (ForeignHost e) {
            return toObserved(e);
        } catch (DriverUnavailableException e) {
            return target.stored().isPresent() ? unreachable(spec, e) : new Observed.Absent();
        } catch (RemoteException e) {
            return unreachable(spec, e);
        }
    }

    /**
     * Returns whether a provider has created a new machine for the host, and skep cannot connect to it yet. Such a host
     * counts as absent. Nothing on it can be read, and any engine and node in the state are those of the previous
     * machine.
     */
    private static boolean awaitsFirstContact(ReadContext context, RefreshTarget host, Entries outputs)
            throws InterruptedException {
        return (AcceptHostKey.isUnfinished(host) || hasKeyOfUserData(context, host, outputs))
                && !VmAccess.admits(context, host.address(), Entries.NONE.updatedWith(outputs));
    }

    /**
     * Returns whether a machine still has the first host key, from its {@code cloud_init}. skep replaces that key
     * before it installs an engine, so such a machine has not been set up.
     */
    private static boolean hasKeyOfUserData(ReadContext context, RefreshTarget host, Entries outputs) {
        if (HostKeyStage.of(outputs) != HostKeyStage.FIRST) {
            return false;
        }
        Optional<String> keyOfUserData = host.stored()
                .filter(stored -> HostSpec.Stored.of(stored).hostKeyReplaced())
                .flatMap(BackingVm::of)
                .flatMap(BackingVm::cloudInit)
                .flatMap(cloudInit -> Values.textOf(context.outputs(cloudInit), "host_key"));
        return keyOfUserData.isPresent() && keyOfUserData.equals(Values.textOf(outputs, "host_key"));
    }

    Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id) throws InterruptedException {
        HostSpec spec = HostSpec.of(target.address(), target.spec());
        HostTag tag = new HostTag(context.ownership(), target.address(), spec.name());
        try {
            Site site = Site.of(
                    context,
                    spec.driver().equals(VmReference.DRIVER)
                            ? VmAccess.forImport(context, target)
                            : HostSpec.settingsForRefresh(target));
            return Optional.of(Drivers.named(spec.driver())
                    .adopt(site, tag, id)
                    .<Observed>map(host -> observePresent(site, spec, host, true, target))
                    .orElseGet(Observed.Absent::new));
        } catch (ForeignHost e) {
            return Optional.of(toObserved(e));
        } catch (RemoteException e) {
            return Optional.of(unreachable(spec, e));
        }
    }

    /** Returns the settings at which the host's present machine answers. */
    static Entries settings(ReadContext context, RefreshTarget target) throws InterruptedException {
        return HostSpec.of(target.address(), target.spec()).driver().equals(VmReference.DRIVER)
                ? VmAccess.forRefresh(context, target)
                : HostSpec.settingsForRefresh(target);
    }

    /** Returns the first host of the topology that the endpoint uses as a jump host but that does not exist, if any. */
    private static Optional<String> findMissingJumpHost(ReadContext context, Endpoint endpoint) {
        return endpoint.via().flatMap(jump -> switch (jump) {
            case Jump.OfTopology(String host) ->
                context.observed(Address.parse(host)) instanceof Observed.Absent ? Optional.of(host) : Optional.empty();
            case Jump.Machine(String _, Endpoint jumpEndpoint) -> findMissingJumpHost(context, jumpEndpoint);
        });
    }

    private static Observed unreachable(HostSpec spec, RemoteException e) {
        return new Observed.Unreachable(
                "Cannot refresh host " + spec.name() + " (driver " + spec.driver() + "): " + e.getMessage());
    }

    /**
     * Builds the observed state of an existing host. A host that is not in the state is reported as not ready, so that
     * the create step runs again and adds it.
     */
    static Observed.Present observePresent(
            Site site, HostSpec spec, Found host, boolean inState, RefreshTarget target) {
        Entries storedOutputs = target.outputs();
        HostSpec observed =
                new HostSpec(spec.driver(), spec.name(), spec.settings().overlaidWith(host.settings()));
        // An SSH key that is missing from this machine is not drift of the host. MissingKeyCheck rejects such a plan
        // instead.
        boolean ready = host.ready()
                || (host.endpoint().isPresent()
                        && new LocalPaths(site.directory())
                                .missingGeneratedKey(storedOutputs)
                                .isPresent());
        Entries values = BackingVm.observe(observed.toEntries(ready && inState), site);
        if (host.endpoint().isEmpty()) {
            values = ManualStop.carryOver(storedOutputs, MachineFacts.OFF.addTo(values));
        }
        Driver driver = Drivers.named(spec.driver());
        Entries outputs = AcceptHostKey.keepTrust(
                site, spec.driver(), HostType.outputsOf(site, spec.name(), host), storedOutputs);
        if (host.endpoint().isPresent()) {
            outputs = ManualStop.clear(storedOutputs, outputs);
        }
        if (spec.exposesHostKey()) {
            outputs = new LocalHostKeys(site.directory(), site.dataDirectory())
                    .trust(spec.name(), outputs, target.stored().isPresent());
        }
        if (HostKeyStage.of(outputs) == HostKeyStage.REPLACED) {
            values = values.with(HostSpec.HOST_KEY_REPLACED, Values.bool(true));
        }
        List<String> restartedBy = driver.restartedBy();
        return new Observed.Present(
                restartedBy.isEmpty() ? values : values.with(RESTARTED_BY, Values.texts(restartedBy)), outputs);
    }

    /** Drops the message's final period, because the reason is embedded in other sentences. */
    private static Observed toObserved(ForeignHost e) {
        return new Observed.Foreign(e.reason().replaceFirst("\\.$", ""));
    }
}
