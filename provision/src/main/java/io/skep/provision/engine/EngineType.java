package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ArchiveType;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.installer.registry.BundledEngine;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.KnownBadVersions;
import io.skep.provision.engine.step.ChangeEngineUser;
import io.skep.provision.engine.step.CheckContainerStart;
import io.skep.provision.engine.step.ConfigureDrainedEngine;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.engine.step.PatchSystem;
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.engine.step.UpdateDockerGroup;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.CertificateAuthority;
import io.skep.provision.tls.ServerCertificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The kind {@code engine}: Docker Engine on a host. {@code engine.x} is on {@code host.x}. */
public final class EngineType implements ResourceType {

    /** The kind in addresses. */
    public static final String KIND = "engine";

    /**
     * The resource that the block {@code engine} inside a host asks for.
     *
     * @param hostAddress of the host it is written in
     * @param engineBody what fits {@link EngineBlock#INSIDE_HOST}
     * @param needs of the host's block; the host is added
     * @param place of the block
     * @param version where its version is written, in the block itself
     * @param problems for what is wrong with it beyond its schema
     */
    public static Resource resource(
            Address hostAddress,
            Entries engineBody,
            SortedSet<Address> needs,
            SourceRange place,
            SourceRange version,
            Diagnostics problems) {
        for (String problem : EngineSpecReader.problems(engineBody)) {
            problems.error("Wrong engine settings", hostAddress + ": " + problem + ".", place);
        }
        KnownBadVersions.warning(hostAddress, engineBody, version).ifPresent(problems::add);
        TreeSet<Address> all = new TreeSet<>(needs);
        all.add(hostAddress);
        return new Resource(hostAddress.as(KIND), EngineSpecReader.of(engineBody), all, place.toString());
    }

    /**
     * The same engine, which knows its authority, where it has a certificate; any other as it is.
     *
     * @param rotation the value for which every engine's certificate is to be made anew; empty where there is none
     */
    public static Resource signed(Resource engine, Optional<String> rotation) {
        if (!(engine.spec().get(EngineSpec.TLS) instanceof Entries tls)) {
            return engine;
        }
        TreeSet<Address> needs = new TreeSet<>(engine.needs());
        needs.add(CertificateAuthority.ADDRESS);
        Entries known = rotation.isEmpty() ? tls : tls.with(EngineSpec.ROTATION, Values.text(rotation.get()));
        return new Resource(engine.address(), engine.spec().with(EngineSpec.TLS, known), needs, engine.place());
    }

    /**
     * The same engine, whose certificate also lets its host in at other engines, as a manager of a legacy swarm needs it; where its block says
     * something of that itself, or it has no certificate, as it is.
     */
    public static Resource peering(Resource engine) {
        if (!(engine.spec().get(EngineSpec.TLS) instanceof Entries tls)
                || tls.entries().containsKey(EngineSpec.PEER)) {
            return engine;
        }
        return engine.with(engine.spec().with(EngineSpec.TLS, tls.with(EngineSpec.PEER, Values.bool(true))));
    }

    /**
     * Says what an engine cannot go on with whose host is to be in a swarm.
     *
     * @param place where its options are written, or its block
     */
    public static void checkMember(Resource engine, SourceRange place, Diagnostics problems) {
        Entries options = Values.entriesOf(engine.spec(), "options");
        if (Values.boolOf(options, "live-restore").orElse(false)) {
            Address host = engine.address().as("host");
            problems.add(Diagnostic.error(
                            "live-restore in a swarm",
                            host + " is to be in a swarm, which no engine with live-restore can be.",
                            place)
                    .withHint("Take live-restore out of its options, or the block swarm out of the host."));
        }
        if (Rootless.asked(engine.spec())) {
            problems.add(Diagnostic.error(
                            "A rootless engine in a swarm",
                            engine.address().as("host") + " is to be in a swarm, whose overlay networks need root.",
                            place)
                    .withHint("Take rootless out of its engine, or the block swarm out of the host."));
        }
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Schema schema() {
        return EngineBlock.RESOURCE;
    }

    @Override
    public List<String> outputs() {
        return EngineOutputs.NAMES;
    }

    /** An engine that is there and does not answer is seen, with {@code running = false}: it is never taken for missing. */
    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        return new EngineRefresher(window, BundledEngine.exactly(window.folder(), target)).look();
    }

    /** Says what is in the bundle that is asked for, and which leftover settings a first installation overwrites. */
    @Override
    public PinnedSpec pinned(ReadContext window, Resource wanted, RefreshTarget target, Observed seen) throws InterruptedException {
        PinnedSpec bundle = BundleCheck.pinned(window, wanted, target, seen);
        if (!(seen instanceof Observed.Absent) || target.recorded().isPresent()) {
            return bundle;
        }
        return new PinnedSpec(
                bundle.exactly(),
                Stream.concat(bundle.said().stream(), OverwrittenSettings.ofLeftoverFile(window, wanted).stream())
                        .toList());
    }

    /** An engine that somebody installed: the one of its host, whatever is typed for it. */
    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        return Optional.of(look(window, target));
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return EngineSteps.of(change, planned);
    }

    /** An archive that is made anew may hold other images than those that were loaded, and another authority signs other certificates. */
    @Override
    public List<Difference> following(Entries wanted, Change need) {
        if (need.address().equals(CertificateAuthority.ADDRESS)) {
            return wanted.get(EngineSpec.TLS) instanceof Entries && AuthorityType.changesTrust(need)
                    ? List.of(new Difference(
                            EngineSpec.TLS + "." + EngineSpec.CERTIFICATE,
                            Values.text("of the former authority"),
                            Values.text(ServerCertificate.VALID),
                            false))
                    : List.of();
        }
        if (!need.address().kind().equals(ArchiveType.KIND)) {
            return List.of();
        }
        return made(need)
                .flatMap(archive -> Values.textOf(archive, "file"))
                .filter(Values.textsOf(wanted, EngineSpec.PRELOAD)::contains)
                .map(file ->
                        new Difference(EngineSpec.PRELOAD, Values.text(file), Values.text(file + ", made anew"), false))
                .stream()
                .toList();
    }

    private static Optional<Entries> made(Change archive) {
        return switch (archive) {
            case Change.Create create -> Optional.of(create.after());
            case Change.Update update -> Optional.of(update.after());
            case Change.Replace replace -> Optional.of(replace.after());
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> Optional.empty();
        };
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        return Map.of(
                "InstallEngine",
                InstallEngine.class,
                "ConfigureEngine",
                ConfigureEngine.class,
                "ConfigureDrainedEngine",
                ConfigureDrainedEngine.class,
                "CheckContainerStart",
                CheckContainerStart.class,
                "PreloadImages",
                PreloadImages.class,
                "PatchSystem",
                PatchSystem.class,
                "UninstallEngine",
                UninstallEngine.class,
                "AdmitUsers",
                UpdateDockerGroup.class,
                "ChangeEngineUser",
                ChangeEngineUser.class,
                "UnconfigureEngine",
                UnconfigureEngine.class);
    }

    /** Whether a change of an engine brings other programs to its host. */
    public static boolean installs(Change.Update engine) {
        return engine.differences().stream().map(EngineSteps::attribute).anyMatch(EngineSpec.PROGRAMS::contains);
    }
}
