package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A package run outside {@code PackageScript.ENVIRONMENT} lets needrestart restart services that no plan names. */
class PackageRunsTest {

    /** A package manager, and later on its line a verb that installs or removes, as a script or as a list of arguments. */
    private static final Pattern PACKAGE_RUN = Pattern.compile("""
            (?x) (?<![\\w`/-]) (?<!sudo\\ ) (?:
              (?: apt | apt-get | dnf | yum | zypper | zypp | apk | \\$tool | packageManager\\(\\) ) (?![\\w-]) (?!\\ -s\\ ) [^\\n;|&]*?
                [\\ "] (?: install | reinstall | upgrade | dist-upgrade | downgrade | remove | purge | add | del ) [\\ "\\\\\\n]
              | (?: pacman | pac ) [",\\ ]+ (?: --\\S+\\ )* -[SRU] (?![ip])
              | (?: dpkg | rpm ) [",\\ ]+ (?: --\\S+\\ )* (?: -[iUe] | --install | --configure ) \\b (?!\\ --test) )
            """);

    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(#|//|/?\\*).*$");
    private static final Pattern PLAIN_COMMAND = Pattern.compile("Command\\s*\\.(mutating|readOnly)\\(");
    private static final Pattern PACKAGE_COMMAND = Pattern.compile("(PackageScript|AptScript)\\.of\\(");

    /** Parts of scripts, which another file runs in the environment. */
    private static final Set<String> FRAGMENTS = Set.of(
            "engine/installer/debian/docker-repository.sh",
            "engine/installer/debian/plugins.sh",
            "engine/installer/debian/rootless-extras.sh",
            "engine/installer/debian/upgrade-runtime.sh",
            "engine/installer/rpm/RpmRepository.java",
            "engine/installer/rpm/rootless-extras.sh",
            "setting/kind/packages.sh");

    @Test
    void only_a_package_script_installs_or_removes_packages() throws IOException {
        assertThat(filesWhere(PackageRunsTest::runsPackagesOutsideTheEnvironment))
                .as("files that run a package manager without PackageScript.of or AptScript.of")
                .containsExactlyInAnyOrderElementsOf(FRAGMENTS);
    }

    @Test
    void the_environment_is_defined_once() throws IOException {
        assertThat(filesWhere(
                        Pattern.compile("(NEEDRESTART_\\w+|DEBIAN_FRONTEND)=").asPredicate()))
                .containsExactly("engine/installer/PackageScript.java");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Command.mutating(\"apt-get\", \"-y\", \"install\", \"curl\")",
                "PackageScript.of(\"true\"); Command.mutating(\"sh\", \"-c\", \"dnf -y upgrade\\n\");",
                "String SCRIPT = \"zypper --non-interactive install curl\";",
                "pacman --noconfirm -S curl",
                "apk add curl",
                "dpkg -i curl.deb"
            })
    void finds_a_run_outside_the_environment(String source) {
        assertThat(runsPackagesOutsideTheEnvironment(source)).isTrue();
    }

    private static boolean runsPackagesOutsideTheEnvironment(String source) {
        if (!PACKAGE_COMMAND.matcher(source).find()) {
            return PACKAGE_RUN.matcher(source).find();
        }
        return PLAIN_COMMAND
                .matcher(source)
                .results()
                .map(call -> arguments(source, call.end()))
                .anyMatch(PACKAGE_RUN.asPredicate());
    }

    private static String arguments(String source, int start) {
        int end = start;
        for (int depth = 1; depth > 0 && end < source.length(); end++) {
            depth += switch (source.charAt(end)) {
                case '(' -> 1;
                case ')' -> -1;
                default -> 0;
            };
        }
        return source.substring(start, end);
    }

    /** Searches the modules that send commands to hosts. The simulated hosts only recognize commands. */
    private static List<String> filesWhere(Predicate<String> test) throws IOException {
        Path home = Path.of(System.getProperty("skep.home"));
        Map<String, String> sources = new TreeMap<>();
        for (String module : List.of("provision", "swarm", "cli/operations", "cli/machine")) {
            try (Stream<Path> files = Files.walk(home.resolve(module + "/src/main"))) {
                for (Path file : files.toList()) {
                    String name = file.toString().replaceFirst(".*/io/skep/\\w+/", "");
                    if (name.matches(".*\\.(java|sh)") && !name.contains("simulated/")) {
                        sources.merge(
                                name, COMMENT.matcher(Files.readString(file)).replaceAll(""), String::concat);
                    }
                }
            }
        }
        return sources.keySet().stream()
                .filter(name -> test.test(sources.get(name)))
                .toList();
    }
}
