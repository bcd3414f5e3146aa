package io.skep.drivers.aws;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.CloudIdSource;
import io.skep.drivers.Driver;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.CloudDriver;
import io.skep.drivers.support.CloudProfile;
import io.skep.drivers.support.CloudProfile.Starter;
import io.skep.drivers.support.CloudProfile.StartingQuota;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Provisions hosts as Amazon EC2 instances. The AWS SDK is not loaded until a host is first looked
 * up, created or destroyed, so parsing and validating a topology do not need it.
 *
 * <p>Through {@link ExternalHosts}, the driver also controls instances that Docker Machine created.
 * Their {@code id} is the instance ID ({@code InstanceId} in Docker Machine's config.json), and the
 * settings {@code region} and {@code endpoint} say where to look. A key pair is given by its name
 * ({@code KeyName}).
 */
public final class AwsDriver extends CloudDriver implements PowerControl, ExternalHosts, CloudProfile.Profiled {

    private final Supplier<Ec2Hosts> hostsFactory;
    private @Nullable Ec2Hosts hosts;

    /** Creates a driver that finds credentials the same way as the AWS CLI. */
    public AwsDriver() {
        // Not a method reference, which would load Ec2Hosts and the SDK immediately.
        this(() -> Ec2Hosts.withEnvironment(System.getenv()));
    }

    AwsDriver(Supplier<Ec2Hosts> hostsFactory) {
        super("aws", /* maxConcurrentCreates= */ 20, Trait.FILTERS_SWARM_TRAFFIC);
        this.hostsFactory = hostsFactory;
    }

    @Override
    public Schema settings() {
        return AwsSettings.SCHEMA;
    }

    @Override
    public Entries defaults(Entries settings) {
        return Entries.NONE.with("disk_type", Values.text("gp3")).with("disk_size", Values.number(16L << 30));
    }

    @Override
    public CloudProfile profile() {
        return new CloudProfile(
                Starter.at("region = \"eu-central-1\""),
                // The default type, t3.small, has two vCPUs.
                new StartingQuota(
                        5, /* perHost= */ 2, "on-demand vCPUs in a region", "Service Quotas in the AWS console"),
                Map.of(
                        CloudId.INSTANCE_ID,
                        "i-%017d",
                        CloudId.NETWORK_ID,
                        "vpc-%017d",
                        CloudId.SUBNET_ID,
                        "subnet-%017d",
                        CloudId.SECURITY_GROUP_ID,
                        "sg-%017d"));
    }

    @Override
    public List<String> problems(Entries settings) {
        return new AwsSettings.Validator(settings).validate();
    }

    @Override
    public Map<CloudId, CloudIdSource> cloudIds(Entries settings, String hostName) {
        AwsSettings given = AwsSettings.known(settings);
        Map<CloudId, CloudIdSource> ids = new HashMap<>();
        ids.put(CloudId.INSTANCE_ID, CloudIdSource.NEW);
        // The zone follows from subnet or zones. With neither set, skep chooses among the VPC's subnets. A subnet
        // that was added since may change that choice, so a replacement's zone is not known in advance.
        ids.put(
                CloudId.ZONE,
                given.subnet().isPresent()
                        ? CloudIdSource.keptWith("region", "subnet")
                        : given.zones().isEmpty()
                                ? CloudIdSource.NEW
                                : CloudIdSource.fixed(
                                        AwsSettings.zoneOf(hostName, given.zoneNames()), "region", "zones"));
        ids.put(CloudId.NETWORK_ID, new CloudIdSource(given.vpc(), List.of("region", "vpc", "subnet")));
        ids.put(
                CloudId.SUBNET_ID,
                given.subnet().map(id -> CloudIdSource.fixed(id, "subnet")).orElse(CloudIdSource.NEW));
        if (given.securityGroups().isEmpty()) {
            ids.put(CloudId.SECURITY_GROUP_ID, CloudIdSource.NEW);
        }
        return ids;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().find(site, tag);
    }

    @Override
    public Optional<String> leftovers(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().describeLeftovers(site, tag);
    }

    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        return hosts().listTagged(site);
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().create(site, tag);
    }

    /** Returns the supported power states. AWS can terminate a one-time spot instance but cannot stop it. */
    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return AwsSettings.of(settings).spot() ? Set.of(Power.ON) : Set.of(Power.OFF, Power.KILLED, Power.ON);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        hosts().setPower(site, tag, desired);
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        hosts().destroy(site, tag);
    }

    @Override
    public Optional<CloudAccount> checkAccount(Site site) throws RemoteException, InterruptedException {
        return Optional.of(hosts().checkAccount(site));
    }

    @Override
    public CapacityReport checkCapacity(List<NewMachine> machines) throws RemoteException, InterruptedException {
        return hosts().checkCapacity(machines);
    }

    @Override
    public Driver withEnvironment(Map<String, String> environment) {
        return new AwsDriver(() -> Ec2Hosts.withEnvironment(environment));
    }

    @Override
    public Optional<ExternalHost> findExternal(Site site, String id) throws RemoteException, InterruptedException {
        return hosts().external(site, id).find(id);
    }

    @Override
    public void setExternalPower(Site site, String id, Power desired) throws RemoteException, InterruptedException {
        hosts().external(site, id).setPower(id, desired);
    }

    @Override
    public void destroyExternal(Site site, String id, Optional<String> keyPair)
            throws RemoteException, InterruptedException {
        hosts().external(site, id).destroy(id, keyPair);
    }

    private synchronized Ec2Hosts hosts() {
        if (hosts == null) {
            hosts = hostsFactory.get();
        }
        return hosts;
    }
}
