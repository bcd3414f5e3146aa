package io.skep.provision.engine.installer.debian;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Docker's own packages for Debian and Ubuntu: {@code docker-ce}, {@code docker-ce-cli} and {@code containerd.io}. They take the place of the
 * distribution's in one go, so that what cannot be fetched leaves the engine that is there as it is; images, containers and volumes stay.
 *
 * @param docker where they come from
 * @param repository the same as apt is told of it
 */
public record DockerPackages(DockerRepository docker, AptRepository repository) implements EngineInstaller {

    private static final String ENGINE = "docker-ce";
    private static final String PROGRAM = "docker-ce-cli";
    private static final String CONTAINERD = "containerd.io";

    /** Those for a host. */
    public DockerPackages(DockerRepository docker, HostFacts facts) {
        this(docker, AptRepository.of(docker, facts));
    }

    @Override
    public boolean fits(HostFacts facts) {
        return DebianPackages.isDebian(facts) && facts.systemd();
    }

    @Override
    public String source() {
        return docker.shown();
    }

    @Override
    public Set<EngineSource> replaces() {
        return Set.of(EngineSource.DISTRIBUTION);
    }

    @Override
    public Command lost() {
        return Command.reading("sh", "-c", RepositoryScript.lost(repository.url()))
                .within(Duration.ofSeconds(40));
    }

    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return AptScript.of(PackageScript.settled(facts) + RepositoryScript.of(repository, anew));
    }

    @Override
    public Command offer() {
        return Command.reading("apt-cache", "madison", ENGINE, PROGRAM, CONTAINERD);
    }

    @Override
    public List<String> versions(String printed) {
        return AptMadison.versions(printed).getOrDefault(ENGINE, List.of());
    }

    /** Each package in its exact version: the program for people in the engine's, containerd, which has versions of its own, in the newest. */
    @Override
    public Command install(Optional<String> version, String printed) {
        return installation(version, printed);
    }

    /** The same of packages that come from anywhere. */
    static Command installation(Optional<String> version, String printed) {
        return AptPackages.DOCKER.install(packages(version, printed));
    }

    @Override
    public Optional<Command> download(Optional<String> version, String printed) {
        return Optional.of(AptPackages.download(packages(version, printed)));
    }

    private static List<String> packages(Optional<String> version, String printed) {
        SortedMap<String, List<String>> offered = AptMadison.versions(printed);
        Optional<String> engine = version.or(
                () -> offered.getOrDefault(ENGINE, List.of()).stream().findFirst());
        List<String> words = new ArrayList<>();
        words.add(exact(ENGINE, engine));
        words.add(exact(PROGRAM, engine.filter(offered.getOrDefault(PROGRAM, List.of())::contains)));
        words.add(exact(
                CONTAINERD, offered.getOrDefault(CONTAINERD, List.of()).stream().findFirst()));
        return words;
    }

    private static String exact(String name, Optional<String> version) {
        return name + version.map(text -> "=" + text).orElse("");
    }

    @Override
    public Optional<Command> rootless() {
        return Optional.of(AptPackages.rootless("docker-ce-rootless-extras"));
    }

    @Override
    public Command came() {
        return AptPackages.there(ENGINE);
    }

    @Override
    public Command release() {
        return AptPackages.DOCKER.release();
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(AptPackages.DOCKER.uninstall(AptRepository.LIST, AptRepository.KEYRING));
    }
}
