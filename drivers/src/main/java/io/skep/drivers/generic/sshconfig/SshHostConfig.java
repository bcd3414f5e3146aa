package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a configuration says of one host, as {@code ssh -G} prints it. Whatever is wrong is a {@link UserError} with the file and the line.
 * Pure, once it is read.
 */
public final class SshHostConfig {

    private static final int USUAL_PORT = 22;

    private final String host;
    private final LocalUser person;
    private final Map<String, List<SshConfigLine>> lines;

    SshHostConfig(String host, LocalUser person, Map<String, List<SshConfigLine>> lines) {
        this.host = host;
        this.person = person;
        this.lines = lines;
    }

    /** Reads a file, and the files it includes, for the host as it is typed. */
    public static SshHostConfig of(Path file, String host, LocalUser person) {
        return of(file, new SshDestination(host, Optional.empty(), Optional.empty()), person);
    }

    /** The same, with a user or port that takes precedence over the file. */
    public static SshHostConfig of(Path file, SshDestination typed, LocalUser person) {
        return new SshHostConfig(typed.host(), person, SshConfigReader.of(file, typed, person));
    }

    /** The same for a text that is in no file. */
    public static SshHostConfig of(String name, String text, String host, LocalUser person) {
        return new SshHostConfig(
                host, person, SshConfigReader.of(name, text, new SshDestination(host, Optional.empty(), Optional.empty()), person));
    }

    /** The names in the {@code Host} lines of a text that are no patterns, in their order. */
    public static List<String> named(String name, String text) {
        return SshConfigLine.of(name, text).stream()
                .filter(line -> line.keyword().equals("host"))
                .flatMap(line -> line.words().stream())
                .filter(word -> word.chars().noneMatch(letter -> "*?!".indexOf(letter) >= 0))
                .distinct()
                .toList();
    }

    /** The name or address to connect to. */
    public String hostName() {
        String name = first("hostname")
                .map(line -> TokenExpansion.expanded(line.word(), Map.of('h', host), line.place()))
                .orElse(host);
        return name.toLowerCase(Locale.ROOT);
    }

    /** Whom to log in as; where nothing says it, the person's own name. */
    public String user() {
        return first("user").map(SshConfigLine::word).orElse(person.name());
    }

    /** The port; 22 where nothing says another. */
    public int port() {
        return first("port").map(line -> port(line.word(), line.place())).orElse(USUAL_PORT);
    }

    /** The private keys in their order, as they are written; none where nothing is said, or only {@code none}. */
    public List<String> identityFiles() {
        return texts("identityfile");
    }

    /** The private keys as paths. */
    public List<Path> keys() {
        return paths("identityfile");
    }

    /** The certificates in their order, as they are written. */
    public List<String> certificateFiles() {
        return texts("certificatefile");
    }

    /** The certificates as paths. */
    public List<Path> certificates() {
        return paths("certificatefile");
    }

    /** The socket of the agent; empty: that of the environment, or none at all. */
    public Optional<Path> agent() {
        return first("identityagent")
                .filter(line -> !line.word().equals("none") && !line.word().equals("SSH_AUTH_SOCK"))
                .map(line -> {
                    String word = line.word();
                    boolean variable = word.startsWith("$") && !word.startsWith("${");
                    return path(variable ? "${" + word.substring(1) + "}" : word, line.place());
                });
    }

    /** Whether the agent's other keys are withheld: {@code IdentitiesOnly yes} or {@code IdentityAgent none}. */
    public boolean identitiesOnly() {
        return first("identitiesonly")
                        .filter(line -> line.word().matches("(?i)yes|true"))
                        .isPresent()
                || first("identityagent")
                        .filter(line -> line.word().equals("none"))
                        .isPresent();
    }

    /** The jumps in their order, {@code [user@]host[:port]} each; none where it is reached from here. */
    public List<SshDestination> jumps() {
        Optional<SshConfigLine> line = first("proxy").filter(each -> !each.words().equals(List.of("none")));
        if (line.isEmpty()) {
            return List.of();
        } else if (line.get().keyword().equals("proxycommand")) {
            return List.of(ProxyCommand.jump(line.get(), tokens()));
        }
        List<SshDestination> jumps = new ArrayList<>();
        for (String each : line.get().word().split(",", -1)) {
            jumps.add(SshDestination.of(
                    TokenExpansion.expanded(each, tokens(), line.get().place()),
                    line.get().place()));
        }
        return jumps;
    }

    /** The files that list host keys; none where nothing is said. */
    public List<Path> knownHosts() {
        return first("userknownhostsfile")
                .filter(line -> !line.words().equals(List.of("none")))
                .map(line -> line.words().stream()
                        .map(word -> path(word, line.place()))
                        .toList())
                .orElse(List.of());
    }

    /** Every file in which ssh looks for host keys, including the default and global ones. */
    public List<Path> allKnownHosts() {
        List<Path> own = first("userknownhostsfile").isPresent()
                ? knownHosts()
                : List.of(
                        person.home().resolve(".ssh/known_hosts"), person.home().resolve(".ssh/known_hosts2"));
        List<String> global =
                first("globalknownhostsfile").map(SshConfigLine::words).orElse(List.of("/etc/ssh/ssh_known_hosts"));
        return Stream.concat(
                        own.stream(),
                        global.stream().filter(word -> !word.equals("none")).map(Path::of))
                .toList();
    }

    /** The name under which the host's key is listed, if that is not its host name. */
    public Optional<String> hostKeyAlias() {
        return first("hostkeyalias").map(SshConfigLine::word).filter(alias -> !alias.equals("none"));
    }

    /** What is said of unknown host keys. It loosens nothing here: those are refused. */
    public Optional<String> strictHostKeyChecking() {
        return first("stricthostkeychecking").map(SshConfigLine::word);
    }

    /** Where a keyword was taken from, {@code file:line}; empty where nothing says it. */
    public Optional<String> place(String keyword) {
        return first(keyword.toLowerCase(Locale.ROOT)).map(SshConfigLine::place);
    }

    private Optional<SshConfigLine> first(String keyword) {
        return lines.getOrDefault(keyword, List.of()).stream().findFirst();
    }

    private List<String> texts(String keyword) {
        return lines.getOrDefault(keyword, List.of()).stream()
                .map(SshConfigLine::word)
                .filter(word -> !word.equals("none"))
                .distinct()
                .toList();
    }

    private List<Path> paths(String keyword) {
        return lines.getOrDefault(keyword, List.of()).stream()
                .filter(line -> !line.word().equals("none"))
                .map(line -> path(line.word(), line.place()))
                .distinct()
                .toList();
    }

    private Path path(String word, String place) {
        String variables = TokenExpansion.withVariables(word, person.environment(), place);
        String text = TokenExpansion.expanded(person.withoutTilde(variables, place), tokens(), place);
        return Path.of(text).toAbsolutePath();
    }

    private Map<Character, String> tokens() {
        TreeMap<Character, String> tokens = new TreeMap<>();
        tokens.put('h', hostName());
        tokens.put('n', host);
        tokens.put('k', host);
        tokens.put('p', Integer.toString(port()));
        tokens.put('r', user());
        tokens.put('u', person.name());
        tokens.put('d', person.home().toString());
        return tokens;
    }

    static int port(String text, String place) {
        boolean digits = text.matches("\\d{1,5}");
        int port = digits ? Integer.parseInt(text) : 0;
        if (port < 1 || port > 65535) {
            throw new UserError(place + ": \"" + text + "\" is not a port between 1 and 65535");
        }
        return port;
    }
}
