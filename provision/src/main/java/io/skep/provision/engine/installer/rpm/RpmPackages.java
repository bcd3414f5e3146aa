package io.skep.provision.engine.installer.rpm;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.DockerRepository;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The engine of a system with dnf or yum, both of which wait for others that install. It is kept at its version by the tool's own version lock,
 * whose plugin is installed where it is missing.
 *
 * @param source for people
 * @param systems it is for, as os-release(5) calls them
 * @param engine the package with the engine
 * @param program the package with the program for people, where the system has it apart
 * @param repository to be made known to the host first; empty where its own have the engine
 */
public record RpmPackages(
        String source, Set<String> systems, String engine, String program, Optional<RpmRepository> repository)
        implements EngineInstaller {

    private static final String TOOL = "tool=$(command -v dnf || command -v yum) || exit 1\n";
    private static final Set<String> TOOLS = Set.of("dnf", "yum");

    /** Those that fit all systems of this family; Docker's where a system has none of its own. */
    public static List<EngineInstaller> all() {
        return Stream.concat(
                        Stream.of(
                                new RpmPackages(
                                        "Fedora's own packages",
                                        Set.of("fedora"),
                                        "moby-engine",
                                        "docker-cli",
                                        Optional.empty()),
                                new RpmPackages(
                                        "Amazon Linux's own packages",
                                        Set.of("amzn"),
                                        "docker",
                                        "docker-cli",
                                        Optional.empty())),
                        dockers(DockerRepository.USUAL).stream())
                .toList();
    }

    /** Docker's packages, for each of the systems that it makes them for. */
    public static List<EngineInstaller> dockers(DockerRepository docker) {
        return List.of(
                docker(docker, "rhel", Set.of("rhel")),
                docker(docker, "centos", Set.of("centos", "rocky", "almalinux", "ol")),
                docker(docker, "fedora", Set.of("fedora")));
    }

    private static EngineInstaller docker(DockerRepository docker, String folder, Set<String> systems) {
        return new RpmPackages(
                docker.shown(), systems, "docker-ce", "docker-ce-cli", Optional.of(RpmRepository.of(docker, folder)));
    }

    @Override
    public boolean fits(HostFacts facts) {
        return systems.contains(facts.system()) && facts.systemd() && TOOLS.contains(facts.packages());
    }

    @Override
    public Command lost() {
        return PackageScript.lost("/etc/dnf/dnf.conf /etc/yum.conf /etc/yum.repos.d/*.repo");
    }

    /** Lists that the tool takes for fresh are taken as they are. */
    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return PackageScript.of(PackageScript.settled(facts)
                + TOOL
                + repository.map(docker -> docker.script(facts)).orElse("")
                + (anew ? "\"$tool\" -q clean expire-cache\n" : "")
                + "\"$tool\" -y makecache\n");
    }

    /** What the lists say that {@link #prepare} fetched; a package that is not there makes the tool fail and is no failure here. */
    @Override
    public Command offer() {
        return Command.reading(
                "sh", "-c", TOOL + "\"$tool\" -q -C list --showduplicates " + engine + " " + program + "\nexit 0\n");
    }

    @Override
    public List<String> versions(String printed) {
        return RpmList.versions(printed).getOrDefault(engine, List.of());
    }

    /** yum takes an older version for none, and says so without failing: it has a word of its own for that. */
    @Override
    public Command install(Optional<String> version, String printed) {
        SortedMap<String, List<String>> offered = RpmList.versions(printed);
        List<String> words = new ArrayList<>();
        words.add(engine + version.map(exact -> "-" + exact).orElse(""));
        if (offered.containsKey(program)) {
            words.add(program
                    + version.filter(exact -> offered.get(program).contains(exact))
                            .map(exact -> "-" + exact)
                            .orElse(""));
        }
        String wanted = Command.quoted(words);
        return PackageScript.of(TOOL + """
            "$tool" -q -y versionlock delete %1$s > /dev/null 2>&1
            "$tool" -y install %2$s && { rpm -q %2$s > /dev/null || "$tool" -y downgrade %2$s; }
            status=$?
            there=$(rpm -q --qf '%%{NAME}\\n' %1$s | grep -v ' ')
            [ -n "$there" ] || exit "$status"
            "$tool" -q versionlock list > /dev/null 2>&1 || case $tool in
              *dnf) "$tool" -y install 'dnf-command(versionlock)' ;;
              *) "$tool" -y install yum-plugin-versionlock ;;
            esac || exit 1
            "$tool" -q -y versionlock add $there && exit "$status"
            """.formatted(kept(), wanted));
    }

    @Override
    public Command came() {
        return Command.reading("rpm", "-q", engine);
    }

    @Override
    public Command release() {
        return Command.changing(
                "sh", "-c", TOOL + "\"$tool\" -q -y versionlock delete " + kept() + " > /dev/null 2>&1\nexit 0\n");
    }

    private String kept() {
        return String.join(" ", engine, program, "containerd.io", "containerd", "runc");
    }

    @Override
    public Optional<Command> uninstall() {
        return Optional.of(PackageScript.of(
                TOOL + "\"$tool\" -y remove " + engine + " " + program + " || exit 1\n" + RpmRepository.REMOVAL));
    }

    @Override
    public Optional<Command> patch(HostFacts facts) {
        return Optional.of(PackageScript.of(
                PackageScript.settled(facts) + TOOL + "\"$tool\" -q clean expire-cache && \"$tool\" -y upgrade\n"));
    }
}
