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

/** Hosts of the clouds that {@link JcloudsProvider} lists. No class of jclouds is loaded before a cloud is asked. */
public final class JcloudsDriver implements Driver {

    private record Place(JcloudsProvider provider, Optional<String> endpoint) {
        /** Fit for a file. */
        String keyName() {
            return (provider.id() + endpoint.map(url -> "-" + url).orElse("")).replaceAll("[^A-Za-z0-9.]+", "-");
        }
    }

    private final Map<String, String> environment;
    private final BiFunction<JcloudsProvider, Optional<String>, NodeService> opening;
    private final Map<Place, JcloudsHosts> clouds = new ConcurrentHashMap<>();

    /** The driver for whom the environment names. */
    public JcloudsDriver() {
        this(System.getenv());
    }

    JcloudsDriver(Map<String, String> environment) {
        this(environment, (provider, endpoint) -> ComputeServiceNodes.open(provider, endpoint, environment));
    }

    JcloudsDriver(Map<String, String> environment, BiFunction<JcloudsProvider, Optional<String>, NodeService> opening) {
        this.environment = environment;
        this.opening = opening;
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
        return JcloudsSettings.problems(settings);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).find(site, tag);
    }

    /** Asks every cloud for which the environment has credentials. */
    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (JcloudsProvider provider : JcloudsProvider.values()) {
            if (provider.usable(environment)) {
                try {
                    ours.addAll(hosts(new Place(provider, Optional.empty())).ours(site));
                } catch (RemoteException failed) {
                    site.say(String.valueOf(failed.getMessage()));
                }
            }
        }
        return ours;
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
        return hosts(new Place(settings.provider(), settings.text("endpoint")));
    }

    private JcloudsHosts hosts(Place place) {
        return clouds.computeIfAbsent(
                place, key -> new JcloudsHosts(opening.apply(key.provider(), key.endpoint()), key.keyName()));
    }
}
