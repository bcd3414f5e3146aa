package io.skep.drivers.aws;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Provisions hosts as Amazon EC2 instances. The AWS SDK is not loaded until a host is first looked up, created or
 * destroyed, so parsing and validating a topology do not need it.
 */
public final class AwsDriver implements Driver, PowerControl {

    private final Supplier<Ec2Hosts> hostsFactory;
    private @Nullable Ec2Hosts hosts;

    /** Creates a driver that finds credentials the same way as the AWS CLI. */
    public AwsDriver() {
        // Not a method reference, which would load Ec2Hosts and the SDK immediately.
        this(() -> Ec2Hosts.withDefaults());
    }

    AwsDriver(Supplier<Ec2Hosts> hostsFactory) {
        this.hostsFactory = hostsFactory;
    }

    @Override
    public String name() {
        return "aws";
    }

    @Override
    public int atOnce() {
        return 20;
    }

    @Override
    public Schema settings() {
        return AwsSchema.SCHEMA;
    }

    @Override
    public Entries defaults(Entries settings) {
        return Entries.NONE.with("disk_type", Values.text("gp3")).with("disk_size", Values.number(16L << 30));
    }

    @Override
    public List<String> problems(Entries settings) {
        return new AwsSettingsValidator(settings).validate();
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().find(site, tag);
    }

    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().describeLeftovers(site, tag);
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        return hosts().listTagged(site);
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().create(site, tag);
    }

    /** Returns the supported power states. AWS can terminate a one-time spot instance but cannot stop it. */
    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Values.boolOf(settings, "spot").orElse(false) ? Set.of(Power.ON) : Set.of(Power.OFF, Power.ON);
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

    private synchronized Ec2Hosts hosts() {
        if (hosts == null) {
            hosts = hostsFactory.get();
        }
        return hosts;
    }
}
