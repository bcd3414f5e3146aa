package io.skep.drivers.google;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.machine.Plugin.Power;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hosts are instances of Google Compute Engine. Google's client is loaded when a host is first looked for: what a topology is read with works
 * without it.
 */
public final class GoogleDriver implements Driver, PowerControl {

    private final Supplier<GoogleHosts> opening;
    private @Nullable GoogleHosts hosts;

    /** The driver with the user's own credentials. */
    public GoogleDriver() {
        this(() -> new GoogleHosts(new SdkComputeApiFactory(Pace.real()), System.getenv(), Pace.real()));
    }

    GoogleDriver(Supplier<GoogleHosts> opening) {
        this.opening = opening;
    }

    @Override
    public String name() {
        return "google";
    }

    @Override
    public int atOnce() {
        return 20;
    }

    @Override
    public Schema settings() {
        return GoogleSchema.ALL;
    }

    @Override
    public Entries defaults(Entries settings) {
        Entries defaults = Entries.NONE
                .with("image_project", Values.text("debian-cloud"))
                .with("network", Values.text("default"))
                .with("firewall", Values.bool(true))
                .with("disk_type", Values.text("pd-balanced"))
                .with("data_disk_type", Values.text("pd-balanced"))
                .with("user", Values.text("skep"));
        return Values.textOf(settings, "image").isPresent()
                ? defaults
                : defaults.with("image_family", Values.text("debian-13"));
    }

    @Override
    public List<String> problems(Entries settings) {
        return GoogleSettingsValidator.of(settings);
    }

    /** The project becomes part of the plan and the state: another shell must not look for the host elsewhere. */
    @Override
    public Entries completed(Entries settings, Beside beside) {
        return settings.get("project") instanceof Value.Nothing
                ? settings.with("project", Values.text(new DefaultProject(beside.environment()).need()))
                : settings;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().find(site, tag);
    }

    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().remains(site);
    }

    /** Without a project in the environment nobody here works with Google. */
    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        return hosts().ours(site);
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().create(site, tag);
    }

    @Override
    public void power(Site site, HostTag tag, Power wanted) throws RemoteException, InterruptedException {
        if (wanted == Power.ON) {
            hosts().start(site, tag);
        } else {
            hosts().stop(site, tag);
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        hosts().destroy(site, tag);
    }

    private synchronized GoogleHosts hosts() {
        GoogleHosts opened = hosts;
        if (opened == null) {
            opened = opening.get();
            hosts = opened;
        }
        return opened;
    }
}
