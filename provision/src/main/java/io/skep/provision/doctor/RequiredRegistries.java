package io.skep.provision.doctor;

import io.skep.plans.apply.PreloadStatus;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.PreloadedImages;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.TopologyFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the registries that each host must pull from, so that the preflight checks can test their names in DNS. Not
 * thread-safe.
 *
 * <p>An image is left out if its name is sensitive or unknown, or if the host gets it from an archive.
 */
public final class RequiredRegistries {
    private static final String DOCKER_HUB = "registry-1.docker.io";
    private static final String MIRRORS = "registry_mirrors";

    /**
     * Servers that need no DNS lookup: IP addresses and localhost, which is also in the names of the images that skep
     * builds.
     */
    private static final Pattern NOT_A_NAME = Pattern.compile("|localhost|[0-9.]+|\\[.*");

    private final SortedMap<Address, Resource> resources;
    private final PreloadedImages preloaded;
    private final List<Entries> services;
    private final BiPredicate<Entries, Address> mayRunOn;
    private final Map<String, PreloadStatus> statusOnNodes = new HashMap<>();

    /** Takes every service to run on every node. */
    public RequiredRegistries(ReadContext context, SortedMap<Address, Resource> resources) {
        this(context, resources, (_, _) -> true);
    }

    /** @param mayRunOn tells whether the service with a spec may run on a host */
    public RequiredRegistries(
            ReadContext context, SortedMap<Address, Resource> resources, BiPredicate<Entries, Address> mayRunOn) {
        this.mayRunOn = mayRunOn;
        this.resources = resources;
        this.preloaded = new PreloadedImages(context, resources, UnaryOperator.identity());
        this.services = resources.values().stream()
                .filter(resource -> resource.address().is(Kinds.SERVICE))
                .map(Resource::spec)
                .toList();
    }

    /** Returns the names that a host must resolve. An engine behind a proxy leaves that to the proxy. */
    public SortedSet<String> of(Address host) {
        return names(host, PreloadStatus.NOT_PRELOADED);
    }

    /** Returns the further names that a host needs unless an archive that has yet to be built has their images. */
    public SortedSet<String> undecided(Address host) {
        SortedSet<String> names = names(host, PreloadStatus.UNKNOWN);
        names.removeAll(of(host));
        return names;
    }

    private SortedSet<String> names(Address host, PreloadStatus status) {
        Entries engine = spec(host.engine());
        TreeSet<String> names = new TreeSet<>();
        if (!usesProxy(EngineSpec.of(engine))) {
            images(host).stream()
                    .filter(image -> preloaded.onHost(host, image) == status)
                    .forEach(image -> serversOf(image, engine).forEach(names::add));
            names.removeIf(NOT_A_NAME.asMatchPredicate());
        }
        return names;
    }

    private List<String> images(Address host) {
        List<String> images = new ArrayList<>();
        imageOf(spec(host.as(Kinds.LEGACY_SWARM))).ifPresent(images::add);
        if (resources.containsKey(host.node())) {
            for (Entries service : services) {
                imageOf(service)
                        .filter(_ -> mayRunOn.test(service, host))
                        .filter(image -> !staysOnPreloadingNodes(service, image))
                        .ifPresent(images::add);
            }
        }
        return images;
    }

    /**
     * Returns whether a service has constraints, and some node preloads its image. Only the swarm can evaluate
     * constraints in full, so they are trusted to select those nodes.
     */
    private boolean staysOnPreloadingNodes(Entries service, String image) {
        return TopologyFacts.Service.of(service).mayBeConstrained()
                && statusOnNodes.computeIfAbsent(image, preloaded::onAnyNode) != PreloadStatus.NOT_PRELOADED;
    }

    /** Returns the image's registry. An engine that has mirrors asks those in place of Docker Hub. */
    private static Stream<String> serversOf(String image, Entries engine) {
        String first = image.substring(0, Math.max(0, image.indexOf('/')));
        boolean namesServer = first.contains(".") || first.contains(":") || first.equals("localhost");
        if (namesServer && !first.equals("docker.io") && !first.equals("index.docker.io")) {
            return Stream.of(hostOf(first));
        }
        if (OpaqueValues.containsSecret(engine.get(MIRRORS))) {
            return Stream.empty();
        }
        List<Value> mirrors = Values.itemsOf(engine, MIRRORS);
        return mirrors.isEmpty()
                ? Stream.of(DOCKER_HUB)
                : mirrors.stream().flatMap(mirror -> plainText(mirror).stream()).map(RequiredRegistries::hostOf);
    }

    /** Returns the host of a URL, or of {@code HOST:PORT}. */
    private static String hostOf(String server) {
        return server.replaceFirst("^\\w+://([^/]*@)?", "").replaceFirst("[:/].*", "");
    }

    private static boolean usesProxy(EngineSpec engine) {
        return engine.proxy().https().known().isPresent()
                || engine.environment().known().entries().keySet().stream().anyMatch("HTTPS_PROXY"::equalsIgnoreCase);
    }

    private static Optional<String> imageOf(Entries spec) {
        return TopologyFacts.Service.of(spec).plainImage();
    }

    private static Optional<String> plainText(Value value) {
        return value instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
    }

    private Entries spec(Address address) {
        return Optional.ofNullable(resources.get(address)).map(Resource::spec).orElse(Entries.NONE);
    }
}
