package io.skep.drivers.jclouds;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Provisions hosts on the clouds listed in {@link JcloudsProvider}. No jclouds class is loaded until a cloud is first
 * queried.
 */
public final class JcloudsDriver implements Driver {

    private record CloudKey(JcloudsProvider provider, Optional<String> endpoint) {
        /** Returns the name of this cloud's SSH key, which is safe to use as a file name. */
        String keyName() {
            return (provider.id() + endpoint.map(url -> "-" + url).orElse("")).replaceAll("[^A-Za-z0-9.]+", "-");
        }
    }

    private final Map<String, String> environment;
    private final BiFunction<JcloudsProvider, Optional<String>, NodeService> nodeServiceFactory;
    private final Map<CloudKey, JcloudsHosts> hostsByCloud = new ConcurrentHashMap<>();

    /** Creates a driver that uses the credentials in the process environment. */
    public JcloudsDriver() {
        this(System.getenv());
    }

    JcloudsDriver(Map<String, String> environment) {
        this(environment, (provider, endpoint) -> ComputeServiceNodes.open(provider, endpoint, environment));
    }

    JcloudsDriver(
            Map<String, String> environment,
            BiFunction<JcloudsProvider, Optional<String>, NodeService> nodeServiceFactory) {
        this.environment = environment;
        this.nodeServiceFactory = nodeServiceFactory;
    }

    @Override
    public String name() {
        return "jclouds";
    }

    @Override
    public int atOnce() {
        return 5;
    }

    @Override
    public Schema settings() {
        return JcloudsSettings.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return JcloudsSettings.validate(settings);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).find(site, tag);
    }

    /** Queries every cloud for which the environment has credentials. */
    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (JcloudsProvider provider : JcloudsProvider.values()) {
            if (provider.hasCredentials(environment)) {
                try {
                    hosts.addAll(hosts(new CloudKey(provider, Optional.empty())).listHosts(site));
                } catch (RemoteException e) {
                    site.say(String.valueOf(e.getMessage()));
                }
            }
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).create(site, tag);
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        hosts(site).destroy(site, tag);
    }

    private JcloudsHosts hosts(Site site) {
        JcloudsSettings settings = new JcloudsSettings(site.settings());
        return hosts(new CloudKey(settings.provider(), settings.text("endpoint")));
    }

    private JcloudsHosts hosts(CloudKey cloud) {
        return hostsByCloud.computeIfAbsent(
                cloud,
                key -> new JcloudsHosts(nodeServiceFactory.apply(key.provider(), key.endpoint()), key.keyName()));
    }
}
