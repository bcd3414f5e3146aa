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
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Configurations read by us and by {@code ssh -G}: both must say the same of every host. */
class SameAsSshTest {

    private static final List<String> HOSTS = List.of(
            "alpha", "alpha.example.org", "beta", "Beta", "gamma-1", "gamma-12", "10.0.0.7", "delta", "x", "::1");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                // Nothing is said.
                "",
                "# a comment\n\n   # another\n",
                // The first value counts.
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
                // Words, quotes, equals signs.
                "Host=alpha\nUser=ann\nPort = 2222\nHostName\t192.0.2.1\n",
                "host alpha\nUSER ann\nhOsTnAmE 192.0.2.1\n",
                "Host \"alpha\" 'beta'\nUser \"ann lee\"\n",
                "Host alpha # only this\nUser ann # nobody else\n",
                "\"Host\" alpha\n  User \"a\\\"b\"\n",
                "Host alpha\nIdentityFile \"~/my keys/id\"\n",
                "Host alpha\nIdentityFile ~/my\\ keys/id\n",
                "Host alpha\n\tUser\tann\t\n  Port   2222   \n",
                "Host alpha\r\nUser ann\r\nPort 2222\r\n",
                // Keys add up, and one is there only once.
                "Host alpha\nIdentityFile ~/.ssh/one\nIdentityFile ~/.ssh/two\nHost *\nIdentityFile ~/.ssh/three\n",
                "IdentityFile ~/.ssh/one\nIdentityFile ~/.ssh/one\nIdentityFile /etc/key\n",
                "Host alpha\nIdentityFile ~/.ssh/id_%h_%r_%p_%n_%d_%u\nCertificateFile ~/.ssh/id-cert.pub\n",
                "CertificateFile ~/a-cert.pub\nCertificateFile ~/b-cert.pub\n",
                // The agent.
                "IdentityAgent ~/agent.sock\nIdentityAgent /other\n",
                "Host alpha\nIdentityAgent /run/%u/%h.sock\nHost *\nIdentityAgent none\n",
                "Host alpha\nIdentityAgent ${HOME}/agent\nHost beta\nIdentityAgent SSH_AUTH_SOCK\n",
                // Jumps.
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
                // Other keywords do no harm.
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
    void both_say_the_same_of_every_host(String text) throws Exception {
        Path file = written(text);
        // ssh takes the home directory from the user database.
        LocalUser person =
                new LocalUser(Path.of(System.getProperty("user.home")), System.getProperty("user.name"), System.getenv());

        for (String host : HOSTS) {
            SshHostConfig ours = SshHostConfig.of(file, host, person);
            Map<String, List<String>> theirs = ofSsh(file, host);

            assertThat(ours.hostName()).as("HostName of %s in:%n%s", host, text).isEqualTo(one(theirs, "hostname"));
            assertThat(ours.user()).as("User of %s in:%n%s", host, text).isEqualTo(one(theirs, "user"));
            assertThat(Integer.toString(ours.port()))
                    .as("Port of %s in:%n%s", host, text)
                    .isEqualTo(one(theirs, "port"));
            assertThat(said(ours.identityFiles(), theirs, "identityfile"))
                    .as("IdentityFile of %s in:%n%s", host, text)
                    .isTrue();
            assertThat(ours.certificateFiles())
                    .as("CertificateFile of %s in:%n%s", host, text)
                    .isEqualTo(theirs.getOrDefault("certificatefile", List.of()));
            assertThat(ours.agent().map(Path::toString).orElse(""))
                    .as("IdentityAgent of %s in:%n%s", host, text)
                    .isEqualTo(socket(theirs));
            assertThat(jumps(ours)).as("ProxyJump of %s in:%n%s", host, text).isEqualTo(theirJumps(theirs));
            assertThat(knownHosts(ours, person))
                    .as("UserKnownHostsFile of %s in:%n%s", host, text)
                    .isEqualTo(one(theirs, "userknownhostsfile"));
            assertThat(spelt(ours.strictHostKeyChecking().orElse("ask")))
                    .as("StrictHostKeyChecking of %s in:%n%s", host, text)
                    .isEqualTo(one(theirs, "stricthostkeychecking"));
        }
    }

    @Test
    void what_ssh_refuses_is_refused_here_with_the_same_line() throws Exception {
        for (String wrong : List.of("User", "Port none", "Port 70000", "User \"ann", "IdentityFile ~nobody-here/x %")) {
            Path file = written("Host *\n" + wrong + "\n");

            assertThat(refusal(file)).as(wrong).contains(file + ":2");
        }
    }

    private static String refusal(Path file) {
        try {
            SshHostConfig settings = SshHostConfig.of(file, "alpha", LocalUser.ours(Map.of()));
            return settings.user() + settings.port() + settings.keys();
        } catch (UserError refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    /** Included files are named by whole paths, since others start at ~/.ssh. */
    private Path written(String text) throws IOException {
        Files.createDirectories(folder.resolve("conf.d"));
        Files.writeString(
                folder.resolve("included"), "User included\nHost alpha\nPort 2203\nHost gamma-1\nPort 2204\n");
        Files.writeString(folder.resolve("conf.d/a.conf"), "Host alpha gamma-1\nUser a\nIdentityFile ~/a\n");
        Files.writeString(folder.resolve("conf.d/b.conf"), "User b\nIdentityFile ~/b\n");
        Files.writeString(folder.resolve("conf.d/.hidden"), "User hidden\n");
        String whole = text.replace("included", folder + "/included")
                .replace("conf.d", folder + "/conf.d")
                .replace("missing", folder + "/missing");
        return Files.writeString(folder.resolve("config"), whole);
    }

    private static Map<String, List<String>> ofSsh(Path file, String host) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder("ssh", "-G", "-F", file.toString(), host)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            throw new AssertionError(
                    "this test compares with ssh; to get it type: apt-get install openssh-client", missing);
        }
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("ssh -G of %s: %s", host, printed).isZero();
        TreeMap<String, List<String>> said = new TreeMap<>();
        printed.lines().forEach(line -> {
            String[] words = line.split(" ", 2);
            said.computeIfAbsent(words[0], _ -> new ArrayList<>()).add(words.length > 1 ? words[1] : "");
        });
        return said;
    }

    private static String one(Map<String, List<String>> said, String keyword) {
        return said.getOrDefault(keyword, List.of("")).getFirst();
    }

    /** Where no key is named ssh prints the ones it tries by itself. */
    private static boolean said(List<String> ours, Map<String, List<String>> theirs, String keyword) {
        List<String> printed = theirs.getOrDefault(keyword, List.of());
        return ours.isEmpty() ? printed.contains("~/.ssh/id_ed25519") && printed.size() > 3 : ours.equals(printed);
    }

    private static String socket(Map<String, List<String>> theirs) {
        String said = one(theirs, "identityagent");
        return said.equals("none") || said.equals("SSH_AUTH_SOCK") ? "" : said;
    }

    private static List<SshDestination> jumps(SshHostConfig settings) {
        return settings.jumps();
    }

    private static List<SshDestination> theirJumps(Map<String, List<String>> theirs) {
        String said = one(theirs, "proxyjump");
        return said.isEmpty()
                ? List.of()
                : List.of(said.split(",", -1)).stream()
                        .map(each -> SshDestination.of(each, "ssh -G"))
                        .toList();
    }

    /** Where none is named ssh prints the usual ones. */
    private static String knownHosts(SshHostConfig ours, LocalUser person) {
        Path usual = person.home().resolve(".ssh/known_hosts");
        List<Path> files = ours.knownHosts().isEmpty() ? List.of(usual, Path.of(usual + "2")) : ours.knownHosts();
        return files.stream().map(Path::toString).collect(Collectors.joining(" "));
    }

    private static String spelt(String said) {
        return switch (said) {
            case "yes" -> "true";
            case "no", "off" -> "false";
            default -> said;
        };
    }
}
