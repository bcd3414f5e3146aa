package io.skep.drivers.google;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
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
 * Provisions hosts as Google Compute Engine instances. The Google SDK is not loaded until the first host lookup, so the
 * methods used to load a topology work without it.
 */
public final class GoogleDriver implements Driver, PowerControl {

    private final Supplier<GoogleHosts> hostsFactory;
    private @Nullable GoogleHosts hosts;

    /** Creates a driver that uses the user's credentials. */
    public GoogleDriver() {
        this(() -> new GoogleHosts(new SdkComputeApiFactory(Pace.real()), System.getenv(), Pace.real()));
    }

    GoogleDriver(Supplier<GoogleHosts> hostsFactory) {
        this.hostsFactory = hostsFactory;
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
        return GoogleSchema.SCHEMA;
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
        return GoogleSettingsValidator.validate(settings);
    }

    /**
     * Adds the default project to the settings so that it is stored in the plan and the state. Otherwise a run in a
     * different environment could look for the host in another project.
     */
    @Override
    public Entries completed(Entries settings, Beside beside) {
        return settings.get("project") instanceof Value.Nothing
                ? settings.with("project", Values.text(new DefaultProject(beside.environment()).require()))
                : settings;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().find(site, tag);
    }

    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().describeLeftovers(site);
    }

    /**
     * Lists the topology's hosts in the default project. If the environment sets no project, the user is assumed not to
     * use Google Cloud and the driver is unavailable.
     */
    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        return hosts().listHosts(site);
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().create(site, tag);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        if (desired == Power.ON) {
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
        GoogleHosts current = hosts;
        if (current == null) {
            current = hostsFactory.get();
            hosts = current;
        }
        return current;
    }
}
