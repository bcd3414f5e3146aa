package io.skep.drivers.openstack;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Provisions hosts as servers in an OpenStack cloud. */
public final class OpenStackDriver implements Driver, PowerControl {

    private record CloudLocation(String keystoneUrl, Optional<String> region) {
        /** Returns the name of the SSH key for this cloud. It is safe to use in a file name. */
        String keyName() {
            String host = Optional.ofNullable(URI.create(keystoneUrl).getHost()).orElse("");
            return ("openstack-" + host + region.map(name -> "-" + name).orElse("")).replaceAll("[^A-Za-z0-9.-]", "-");
        }
    }

    private final Map<String, String> environment;
    private final RetryPolicy polling;
    private final Map<CloudLocation, OpenStackHosts> hostsByCloud = new ConcurrentHashMap<>();
    private final Function<Optional<String>, HttpTransport> transportForCaFile;

    /** Creates a driver that reads its credentials from the environment. */
    public OpenStackDriver() {
        this(System.getenv(), RetryPolicy.ofAttempts(300, Duration.ofSeconds(3)), JdkHttpTransport::forCloud);
    }

    OpenStackDriver(Map<String, String> environment, HttpTransport transport, RetryPolicy polling) {
        this(environment, polling, _ -> transport);
    }

    private OpenStackDriver(
            Map<String, String> environment,
            RetryPolicy polling,
            Function<Optional<String>, HttpTransport> transportForCaFile) {
        this.environment = environment;
        this.transportForCaFile = transportForCaFile;
        this.polling = polling;
    }

    @Override
    public String name() {
        return "openstack";
    }

    @Override
    public int atOnce() {
        return 10;
    }

    @Override
    public Schema settings() {
        return OpenStackSchema.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return OpenStackSettings.validate(settings);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).find(site, tag);
    }

    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).describeLeftovers(tag);
    }

    /** Lists the topology's hosts. The driver is unavailable if the environment names no cloud. */
    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        if (loadCredentials().variable("OS_AUTH_URL").isEmpty()) {
            throw new DriverUnavailableException("OS_AUTH_URL is not set.");
        }
        return hosts(site).listTagged(site);
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).create(site, tag);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        if (desired == Power.ON) {
            hosts(site).start(tag);
        } else {
            hosts(site).stop(tag);
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        hosts(site).destroy(site, tag);
    }

    /** Loads the credentials. This happens on demand, because most runs never contact an OpenStack cloud. */
    private KeystoneCredentials loadCredentials() {
        return new KeystoneCredentials(new CloudsFile(environment).variables());
    }

    private OpenStackHosts hosts(Site site) {
        KeystoneCredentials credentials = loadCredentials();
        OpenStackSettings settings = new OpenStackSettings(site.settings());
        CloudLocation location = new CloudLocation(
                settings.text("auth_url").orElseGet(() -> credentials.require("OS_AUTH_URL")),
                settings.text("region").or(() -> credentials.variable("OS_REGION_NAME")));
        return hostsByCloud.computeIfAbsent(
                location,
                key -> new OpenStackHosts(
                        new OpenStackClient(
                                key.keystoneUrl(),
                                credentials,
                                key.region(),
                                transportForCaFile.apply(credentials.variable("OS_CACERT"))),
                        polling,
                        key.keyName()));
    }
}
