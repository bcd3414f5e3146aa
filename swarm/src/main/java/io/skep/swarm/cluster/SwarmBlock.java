package io.skep.swarm.cluster;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.net.Cidr;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.settings.Rotation;
import io.skep.swarm.manager.settings.SwarmSpec;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The unnamed {@code swarm { ... }} block of a topology. */
public final class SwarmBlock implements BlockType {

    @Override
    public String name() {
        return Kinds.SWARM;
    }

    @Override
    public boolean hasLabel() {
        return false;
    }

    @Override
    public Schema schema() {
        return SwarmSpec.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return new SwarmType().outputNames();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {

        new SwarmValidator(
                        block.body(),
                        (path, message) -> block.error(path, "Invalid swarm block", "In the swarm block: " + message))
                .validate();
        return List.of(
                resource(block.body(), block.dependencies(), block.range().toString()));
    }

    /** Returns the default swarm resource for a topology that has nodes but no {@code swarm} block. */
    public static Resource defaultResource() {
        return resource(Entries.NONE, new TreeSet<>(), "");
    }

    private static Resource resource(Entries body, SortedSet<Address> dependencies, String location) {
        return new Resource(Cluster.ADDRESS, body, dependencies, location);
    }

    /**
     * Copies the swarm's {@code log} block into every service that has none. skep cannot use the
     * swarm's own task defaults for this, because the engine accepts them but does not store them.
     */
    public static void applyDefaultLogging(Map<Address, Resource> resources) {
        Entries log = Optional.ofNullable(resources.get(Cluster.ADDRESS))
                .map(swarm -> SwarmSpec.of(swarm.spec()).rawLog())
                .orElse(Entries.NONE);
        if (!log.entries().isEmpty()) {
            resources.replaceAll((address, resource) ->
                    address.is(Kinds.SERVICE) && !resource.spec().entries().containsKey(SwarmSpec.LOG_BLOCK)
                            ? resource.withSpec(resource.spec().with(SwarmSpec.LOG_BLOCK, log))
                            : resource);
        }
    }

    /**
     * Validates what the schema of the {@code swarm} block cannot express: the engine's limits and conflicting settings.
     *
     * @param body the body of the block
     * @param errors receives the attribute path and the message of each error
     */
    record SwarmValidator(Entries body, BiConsumer<String, String> errors) {

        private static final long MIN_CERT_EXPIRY_NANOS = 3_600_000_000_000L;

        private static final String POOL = "default_addr_pool";
        private static final String SUBNET = "subnet_size";

        /** Reports every error in the block. */
        void validate() {
            SwarmSpec spec = SwarmSpec.of(body);
            Durations.nanos(body, "cert_expiry")
                    .filter(nanos -> nanos < MIN_CERT_EXPIRY_NANOS)
                    .ifPresent(_ -> report("cert_expiry", "cert_expiry must be at least 1h."));
            checkRange("data_path_port", 1024, 49_151);
            checkRange(SUBNET, 1, 29);
            checkRange("max_snapshots", 0, Integer.MAX_VALUE);
            checkRange("snapshot_interval", 1, Integer.MAX_VALUE);
            checkRange("log_entries_for_slow_followers", 1, Integer.MAX_VALUE);
            checkRange("heartbeat_tick", 1, Integer.MAX_VALUE);
            if (!spec.heartbeatTick().isUnknown() && !spec.electionTick().isUnknown()) {
                checkTicks(spec.heartbeatTick().get(), spec.electionTick().get());
            }
            checkPools(spec.defaultAddrPool().known(), spec.subnetSize());
            checkCa(spec.ca(), spec.externalCa());
            checkRotation(spec);
            Values.textsOf(body, SwarmSpec.ADMIT).stream()
                    .filter(text -> Cidr.parseAddress(text).isEmpty())
                    .forEach(text -> report(
                            SwarmSpec.ADMIT, "\"" + text + "\" in admit is not an IP address such as 203.0.113.7."));
            long batch = spec.upgrade().batch();
            if (batch < 1 || batch > 10_000) {
                report("upgrade.batch", "upgrade.batch must be between 1 and 10000, but it is " + batch + ".");
            }
        }

        private void checkTicks(long heartbeat, long election) {
            if (election <= heartbeat) {
                report(
                        "election_tick",
                        "election_tick (" + election + ") must be greater than heartbeat_tick (" + heartbeat
                                + "). Otherwise the managers would elect a new leader between two heartbeats.");
            }
        }

        private void checkPools(List<String> pools, MaybeKnown<Long> size) {
            List<Cidr> earlierPools = new ArrayList<>();
            for (String text : pools) {
                Optional<Cidr> pool = Cidr.parseIpv4(text).filter(_ -> text.contains("/"));
                if (pool.isEmpty()) {
                    report(POOL, "\"" + text + "\" in " + POOL + " is not an IPv4 subnet such as 10.20.0.0/16.");
                    continue;
                }
                if (!size.isUnknown() && size.get() < pool.get().prefixLength()) {
                    report(
                            body.get(SUBNET) instanceof Value.Nothing ? POOL : SUBNET,
                            "subnets of size " + size.get() + " do not fit into " + text
                                    + ". subnet_size must be between "
                                    + pool.get().prefixLength() + " and 29.");
                }
                if (earlierPools.stream().anyMatch(pool.get()::overlaps)) {
                    report(POOL, "\"" + text + "\" in " + POOL + " overlaps an earlier pool.");
                }
                earlierPools.add(pool.get());
            }
        }

        private void checkCa(SwarmSpec.Ca ca, List<SwarmSpec.ExternalCa> externalCas) {
            // A Value.Text is a known value that is not marked as sensitive.
            if (ca.rawKey() instanceof Value.Text) {
                report(
                        "ca.key",
                        "ca.key would be stored in plain text in every plan and state. Set it from a sensitive variable, or use"
                                + " sensitive(file(\"...\")).");
            }
            if (ca.rawCertificate() instanceof Value.Text(String pem)) {
                findProblem(pem).ifPresent(problem -> report("ca.certificate", "ca.certificate " + problem));
            }
            if (ca.isSet() && ca.rawKey() instanceof Value.Nothing && externalCas.isEmpty()) {
                report(
                        "ca",
                        "ca has no key, so the swarm could not sign certificates. Set ca.key, or add an external_ca block.");
            }
            for (SwarmSpec.ExternalCa externalCa : externalCas) {
                if (externalCa.url() instanceof Value.Text(String url) && !url.startsWith("https://")) {
                    report("external_ca", "the url of an external_ca must start with https://, but it is " + url + ".");
                }
            }
        }

        private void checkRotation(SwarmSpec spec) {
            Entries rotate = spec.rawRotate();
            if (!(rotate.get(Rotation.ROOT_CA) instanceof Value.Nothing)
                    && spec.ca().isSet()) {
                report(
                        "rotate.ca",
                        "rotate.ca applies only to a swarm that generates its own root certificate. Change the ca block instead.");
            }
            if (!(rotate.get(Rotation.UNLOCK_KEY) instanceof Value.Nothing)
                    && !spec.autolock().known().orElse(false)) {
                report(
                        "rotate.unlock_key",
                        "rotate.unlock_key requires autolock = true. Without autolock, the swarm has no unlock key.");
            }
        }

        private void checkRange(String name, long min, long max) {
            Values.longOf(body, name)
                    .filter(number -> number < min || number > max)
                    .ifPresent(number -> report(
                            name,
                            name + " must be "
                                    + (max == Integer.MAX_VALUE ? "at least " + min : "between " + min + " and " + max)
                                    + ", but it is " + number + "."));
        }

        private void report(String path, String message) {
            errors.accept(path, message);
        }

        /**
         * Returns what is wrong with a PEM-encoded certificate, as a phrase to append to the attribute's name. Returns
         * empty if the engine would accept it as a root. Requirements that depend on the time, such as expiry, are not checked.
         */
        private static Optional<String> findProblem(String pem) {
            try {
                Collection<? extends Certificate> certificates = CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
                if (certificates.size() != 1) {
                    return Optional.of(
                            "must contain exactly one certificate, but it contains " + certificates.size() + ".");
                }
                boolean isCa = certificates.iterator().next() instanceof X509Certificate certificate
                        && certificate.getBasicConstraints() >= 0;
                return isCa ? Optional.empty() : Optional.of("is not a CA certificate (CA:TRUE).");
            } catch (CertificateException e) {
                return Optional.of("is not a PEM-encoded certificate.");
            }
        }
    }
}
