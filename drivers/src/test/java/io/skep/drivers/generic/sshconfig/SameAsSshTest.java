package io.skep.drivers.generic.sshconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that skep and {@code ssh -G} derive the same settings for every host from each configuration. */
@Tag("long")
@Tag("tools")
class SameAsSshTest {

    private static final List<String> HOSTS = List.of(
            "alpha", "alpha.example.org", "beta", "Beta", "gamma-1", "gamma-12", "10.0.0.7", "delta", "x", "::1");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                // No settings.
                "",
                "# a comment\n\n   # another\n",
                // The first value wins.
                "User ann\nUser bob\nPort 2222\nPort 22\n",
                "Host alpha\nUser ann\nHost *\nUser bob\nPort 2200\n",
                "Host *\nUser bob\nHost alpha\nUser ann\nPort 2200\n",
                // Patterns.
                "Host alpha beta\nUser ann\n",
                "Host gamma-?\nUser one\nHost gamma-*\nUser many\n",
                "Host * !beta\nUser ann\n",
                "Host !beta\nUser ann\n",
                "Host *.example.org\nHostName %h\nUser ann\n",
                "Host 10.0.0.*\nUser ann\n",
                "Host beta\nUser small\nHost Beta\nUser large\n",
                "Host *a*\nPort 2201\nHost ?\nPort 2202\n",
                // Names.
                "Host alpha\nHostName 192.0.2.1\n",
                "Host alpha\nHostName %h.Example.ORG\nUser ann\n",
                "Host alpha\nHostName ten%%percent\n",
                // Arguments, quotes, equals signs.
                "Host=alpha\nUser=ann\nPort = 2222\nHostName\t192.0.2.1\n",
                "host alpha\nUSER ann\nhOsTnAmE 192.0.2.1\n",
                "Host \"alpha\" 'beta'\nUser \"ann lee\"\n",
                "Host alpha # only this\nUser ann # nobody else\n",
                "\"Host\" alpha\n  User \"a\\\"b\"\n",
                "Host alpha\nIdentityFile \"~/my keys/id\"\n",
                "Host alpha\nIdentityFile ~/my\\ keys/id\n",
                "Host alpha\n\tUser\tann\t\n  Port   2222   \n",
                "Host alpha\r\nUser ann\r\nPort 2222\r\n",
                // Keys accumulate without duplicates.
                "Host alpha\nIdentityFile ~/.ssh/one\nIdentityFile ~/.ssh/two\nHost *\nIdentityFile ~/.ssh/three\n",
                "IdentityFile ~/.ssh/one\nIdentityFile ~/.ssh/one\nIdentityFile /etc/key\n",
                "Host alpha\nIdentityFile ~/.ssh/id_%h_%r_%p_%n_%d_%u\nCertificateFile ~/.ssh/id-cert.pub\n",
                "CertificateFile ~/a-cert.pub\nCertificateFile ~/b-cert.pub\n",
                // The agent.
                "IdentityAgent ~/agent.sock\nIdentityAgent /other\n",
                "Host alpha\nIdentityAgent /run/%u/%h.sock\nHost *\nIdentityAgent none\n",
                "Host alpha\nIdentityAgent ${HOME}/agent\nHost beta\nIdentityAgent SSH_AUTH_SOCK\n",
                // Jump hosts.
                "Host alpha\nProxyJump bastion\n",
                "Host alpha\nProxyJump ann@bastion:2222,other\n",
                "Host alpha\nProxyJump none\nHost *\nProxyJump bastion\n",
                "Host *.example.org\nProxyJump first,second,third\nHost *\nProxyJump late\n",
                "Host alpha\nProxyJump ssh://ann@bastion:2222\n",
                "Host alpha\nProxyJump ann@[2001:db8::1]:2222\n",
                // Host keys.
                "UserKnownHostsFile ~/known\nStrictHostKeyChecking yes\n",
                "UserKnownHostsFile /dev/null\nStrictHostKeyChecking no\nUserKnownHostsFile ~/late\n",
                "Host alpha\nUserKnownHostsFile ~/one ~/two\nStrictHostKeyChecking accept-new\n",
                "Host alpha\nUserKnownHostsFile ~/known_%h_%p_%r_%n\nUser ann\nPort 2222\n",
                "Host alpha\nUserKnownHostsFile \"${HOME}/known hosts\"\n",
                "HashKnownHosts yes\nHost alpha\nUser ann\n",
                // Other keywords are ignored.
                "ServerAliveInterval 30\nForwardAgent yes\nCompression yes\nHost alpha\nUser ann\nLogLevel quiet\n",
                "Host alpha\nLocalForward 8080 localhost:80\nUser ann\n",
                // Match.
                "Match host git.example.test\nUser git\nHost alpha\nUser ann\n",
                "Host alpha\nHostName 192.0.2.1\nMatch host 192.0.2.*,BETA\nPort 2201\nMatch all\nUser ann\n",
                "Host alpha\nHostName 192.0.2.1\nMatch originalhost alpha,gamma-*,!gamma-1\nUser ann\n",
                "Host beta\nUser ann\nMatch user ann localuser *\nPort 2201\nMatch !user ann !host x\nPort 2202\n",
                "Match canonical all\nUser never\n",
                "Host alpha\nHostName 192.0.2.1\nHost 192.0.2.1\nPort 2201\nMatch final host beta\nUser ann\nHostName late\n",
                "Match host other exec false\nUser never\nMatch exec true\nForwardAgent yes\n",
                "User ann\nMatch exec true\nUser late\n",
                "Match host alpha\nInclude included\n",
                // Included files.
                "Include included\nUser last\n",
                "User first\nInclude included\n",
                "Host alpha\nInclude included\nHost *\nUser last\n",
                "Host beta\nInclude included\nUser mine\nHost *\nUser last\n",
                "Include conf.d/*\nUser last\n",
                "Include conf.d/?.conf missing conf.d/a.conf\nHost *\nPort 2299\n",
                "Host gamma-*\nInclude conf.d/*.conf\nHost *\nUser last\n",
            })
    void agrees_with_ssh_for_every_host(String text) throws Exception {
        Path file = writeConfig(text);
        // ssh takes the home directory from the user database.
        LocalUser localUser = new LocalUser(
                Path.of(System.getProperty("user.home")), System.getProperty("user.name"), System.getenv());

        for (String host : HOSTS) {
            SshHostConfig actual =
                    SshHostConfig.of(file, new SshDestination(host, Optional.empty(), Optional.empty()), localUser);
            Map<String, List<String>> expected = settingsFromSsh(file, host);

            assertThat(actual.hostName())
                    .as("HostName of %s in:%n%s", host, text)
                    .isEqualTo(firstValue(expected, "hostname"));
            assertThat(actual.user()).as("User of %s in:%n%s", host, text).isEqualTo(firstValue(expected, "user"));
            assertThat(Integer.toString(actual.port()))
                    .as("Port of %s in:%n%s", host, text)
                    .isEqualTo(firstValue(expected, "port"));
            assertThat(identityFilesMatch(actual.identityFiles(), expected, "identityfile"))
                    .as("IdentityFile of %s in:%n%s", host, text)
                    .isTrue();
            assertThat(actual.rawValues("certificatefile"))
                    .as("CertificateFile of %s in:%n%s", host, text)
                    .isEqualTo(expected.getOrDefault("certificatefile", List.of()));
            assertThat(actual.agent().map(Path::toString).orElse(""))
                    .as("IdentityAgent of %s in:%n%s", host, text)
                    .isEqualTo(socket(expected));
            assertThat(jumps(actual)).as("ProxyJump of %s in:%n%s", host, text).isEqualTo(expectedJumps(expected));
            assertThat(knownHosts(actual, localUser))
                    .as("UserKnownHostsFile of %s in:%n%s", host, text)
                    .isEqualTo(firstValue(expected, "userknownhostsfile"));
        }
    }

    @Test
    void rejects_what_ssh_rejects_and_reports_the_same_line() throws Exception {
        for (String invalid :
                List.of("User", "Port none", "Port 70000", "User \"ann", "IdentityFile ~nobody-here/x %")) {
            Path file = writeConfig("Host *\n" + invalid + "\n");

            assertThat(errorMessage(file)).as(invalid).contains(file + ":2");
        }
    }

    private static String errorMessage(Path file) {
        try {
            SshHostConfig settings = SshHostConfig.of(
                    file, new SshDestination("alpha", Optional.empty(), Optional.empty()), LocalUser.current(Map.of()));
            return settings.user() + settings.port() + settings.keys();
        } catch (UserError e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Writes the configuration and its includes. Includes use absolute paths, because relative ones resolve against
     * ~/.ssh.
     */
    private Path writeConfig(String text) throws IOException {
        Files.createDirectories(directory.resolve("conf.d"));
        Files.writeString(
                directory.resolve("included"), "User included\nHost alpha\nPort 2203\nHost gamma-1\nPort 2204\n");
        Files.writeString(directory.resolve("conf.d/a.conf"), "Host alpha gamma-1\nUser a\nIdentityFile ~/a\n");
        Files.writeString(directory.resolve("conf.d/b.conf"), "User b\nIdentityFile ~/b\n");
        Files.writeString(directory.resolve("conf.d/.hidden"), "User hidden\n");
        String expanded = text.replace("included", directory + "/included")
                .replace("conf.d", directory + "/conf.d")
                .replace("missing", directory + "/missing");
        return Files.writeString(directory.resolve("config"), expanded);
    }

    private static Map<String, List<String>> settingsFromSsh(Path file, String host)
            throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder("ssh", "-G", "-F", file.toString(), host)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            throw new AssertionError("this test requires ssh. Run `apt-get install openssh-client`", e);
        }
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("ssh -G of %s: %s", host, output).isZero();
        TreeMap<String, List<String>> settings = new TreeMap<>();
        output.lines().forEach(line -> {
            String[] fields = line.split(" ", 2);
            settings.computeIfAbsent(fields[0], _ -> new ArrayList<>()).add(fields.length > 1 ? fields[1] : "");
        });
        return settings;
    }

    private static String firstValue(Map<String, List<String>> settings, String keyword) {
        return settings.getOrDefault(keyword, List.of("")).getFirst();
    }

    /** Compares the identity files. If none is configured, ssh prints its defaults. */
    private static boolean identityFilesMatch(List<String> actual, Map<String, List<String>> expected, String keyword) {
        List<String> output = expected.getOrDefault(keyword, List.of());
        return actual.isEmpty() ? output.contains("~/.ssh/id_ed25519") && output.size() > 3 : actual.equals(output);
    }

    private static String socket(Map<String, List<String>> expected) {
        String value = firstValue(expected, "identityagent");
        return value.equals("none") || value.equals("SSH_AUTH_SOCK") ? "" : value;
    }

    private static List<SshDestination> jumps(SshHostConfig settings) {
        return settings.jumps();
    }

    private static List<SshDestination> expectedJumps(Map<String, List<String>> expected) {
        String value = firstValue(expected, "proxyjump");
        return value.isEmpty()
                ? List.of()
                : List.of(value.split(",", -1)).stream()
                        .map(hop -> SshDestination.parse(hop, "ssh -G"))
                        .toList();
    }

    /** Formats the known_hosts files as ssh does, which prints its defaults if none is configured. */
    private static String knownHosts(SshHostConfig actual, LocalUser localUser) {
        Path defaultFile = localUser.home().resolve(".ssh/known_hosts");
        List<Path> files =
                actual.knownHosts().isEmpty() ? List.of(defaultFile, Path.of(defaultFile + "2")) : actual.knownHosts();
        return files.stream().map(Path::toString).collect(Collectors.joining(" "));
    }
}
