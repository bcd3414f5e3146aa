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
 * The effective OpenSSH configuration of one host, as {@code ssh -G} prints it. An invalid value causes a {@link
 * UserError} with the file and line. Performs no I/O after it has been read.
 */
public final class SshHostConfig {

    private static final int DEFAULT_PORT = 22;

    private final String host;
    private final LocalUser localUser;
    private final Map<String, List<SshConfigLine>> linesByKeyword;

    SshHostConfig(String host, LocalUser localUser, Map<String, List<SshConfigLine>> linesByKeyword) {
        this.host = host;
        this.localUser = localUser;
        this.linesByKeyword = linesByKeyword;
    }

    /** Reads a file and its includes for a destination whose user or port takes precedence over the file. */
    public static SshHostConfig of(Path file, SshDestination destination, LocalUser localUser) {
        return new SshHostConfig(
                destination.host(),
                localUser,
                SshConfigReader.readForHost(file.toString(), SshConfigReader.readFile(file), destination, localUser));
    }

    /** Parses an in-memory configuration for a host. {@code name} identifies it in error messages. */
    public static SshHostConfig of(String name, String text, String host, LocalUser localUser) {
        return new SshHostConfig(
                host,
                localUser,
                SshConfigReader.readForHost(
                        name, text, new SshDestination(host, Optional.empty(), Optional.empty()), localUser));
    }

    /** Returns the names in the {@code Host} lines of a configuration, in order and without patterns. */
    public static List<String> hostAliases(String name, String text) {
        return SshConfigLine.parseAll(name, text).stream()
                .filter(line -> line.keyword().equals("host"))
                .flatMap(line -> line.args().stream())
                .filter(arg -> arg.chars().noneMatch(c -> "*?!".indexOf(c) >= 0))
                .distinct()
                .toList();
    }

    /** Returns the name or address to connect to. */
    public String hostName() {
        String name = firstLine("hostname")
                .map(line -> TokenExpansion.expandTokens(line.firstArg(), Map.of('h', host), line.location()))
                .orElse(host);
        return name.toLowerCase(Locale.ROOT);
    }

    /** Returns the remote user, which defaults to the local user's name. */
    public String user() {
        return firstLine("user").map(SshConfigLine::firstArg).orElse(localUser.name());
    }

    /** Returns the port, which defaults to 22. */
    public int port() {
        return firstLine("port")
                .map(line -> parsePort(line.firstArg(), line.location()))
                .orElse(DEFAULT_PORT);
    }

    /** Returns the {@code IdentityFile} values in order and unexpanded, omitting {@code none}. */
    public List<String> identityFiles() {
        return rawValues("identityfile");
    }

    /** Returns the expanded paths of the private keys. */
    public List<Path> keys() {
        return paths("identityfile");
    }

    /** Returns the expanded paths of the certificates. */
    public List<Path> certificates() {
        return paths("certificatefile");
    }

    /** Returns the agent's socket, or empty if the host uses the environment's agent or no agent. */
    public Optional<Path> agent() {
        return firstLine("identityagent")
                .filter(line ->
                        !line.firstArg().equals("none") && !line.firstArg().equals("SSH_AUTH_SOCK"))
                .map(line -> {
                    String arg = line.firstArg();
                    boolean isBareVariable = arg.startsWith("$") && !arg.startsWith("${");
                    return expandPath(isBareVariable ? "${" + arg.substring(1) + "}" : arg, line.location());
                });
    }

    /**
     * Returns whether the agent's other keys are withheld: {@code IdentitiesOnly yes} or {@code IdentityAgent none}.
     */
    public boolean identitiesOnly() {
        return firstLine("identitiesonly")
                        .filter(line -> line.firstArg().matches("(?i)yes|true"))
                        .isPresent()
                || firstLine("identityagent")
                        .filter(line -> line.firstArg().equals("none"))
                        .isPresent();
    }

    /** Returns the jump hosts in order, or an empty list for a direct connection. */
    public List<SshDestination> jumps() {
        Optional<SshConfigLine> line =
                firstLine("proxy").filter(proxy -> !proxy.args().equals(List.of("none")));
        if (line.isEmpty()) {
            return List.of();
        } else if (line.get().keyword().equals("proxycommand")) {
            return List.of(ProxyCommand.parseJump(line.get(), tokens()));
        }
        List<SshDestination> jumps = new ArrayList<>();
        for (String hop : line.get().firstArg().split(",", -1)) {
            jumps.add(SshDestination.parse(
                    TokenExpansion.expandTokens(hop, tokens(), line.get().location()),
                    line.get().location()));
        }
        return jumps;
    }

    /** Returns the {@code UserKnownHostsFile} paths, or an empty list if none is configured. */
    public List<Path> knownHosts() {
        return firstLine("userknownhostsfile")
                .filter(line -> !line.args().equals(List.of("none")))
                .map(line -> line.args().stream()
                        .map(arg -> expandPath(arg, line.location()))
                        .toList())
                .orElse(List.of());
    }

    /** Returns every file in which ssh searches for host keys, including the default and global ones. */
    public List<Path> allKnownHosts() {
        List<Path> userFiles = firstLine("userknownhostsfile").isPresent()
                ? knownHosts()
                : List.of(
                        localUser.home().resolve(".ssh/known_hosts"),
                        localUser.home().resolve(".ssh/known_hosts2"));
        List<String> globalFiles =
                firstLine("globalknownhostsfile").map(SshConfigLine::args).orElse(List.of("/etc/ssh/ssh_known_hosts"));
        return Stream.concat(
                        userFiles.stream(),
                        globalFiles.stream().filter(arg -> !arg.equals("none")).map(Path::of))
                .toList();
    }

    /** Returns the name under which the host's key is listed, if that is not its host name. */
    public Optional<String> hostKeyAlias() {
        return firstLine("hostkeyalias").map(SshConfigLine::firstArg).filter(alias -> !alias.equals("none"));
    }

    /** Returns the {@code file:line} that sets a keyword, or empty if the keyword is not set. */
    public Optional<String> location(String keyword) {
        return firstLine(keyword.toLowerCase(Locale.ROOT)).map(SshConfigLine::location);
    }

    private Optional<SshConfigLine> firstLine(String keyword) {
        return linesByKeyword.getOrDefault(keyword, List.of()).stream().findFirst();
    }

    List<String> rawValues(String keyword) {
        return linesByKeyword.getOrDefault(keyword, List.of()).stream()
                .map(SshConfigLine::firstArg)
                .filter(arg -> !arg.equals("none"))
                .distinct()
                .toList();
    }

    private List<Path> paths(String keyword) {
        return linesByKeyword.getOrDefault(keyword, List.of()).stream()
                .filter(line -> !line.firstArg().equals("none"))
                .map(line -> expandPath(line.firstArg(), line.location()))
                .distinct()
                .toList();
    }

    private Path expandPath(String arg, String location) {
        String withVariables = TokenExpansion.expandVariables(arg, localUser.environment(), location);
        String text = TokenExpansion.expandTokens(localUser.expandTilde(withVariables, location), tokens(), location);
        return Path.of(text).toAbsolutePath();
    }

    private Map<Character, String> tokens() {
        TreeMap<Character, String> tokens = new TreeMap<>();
        tokens.put('h', hostName());
        tokens.put('n', host);
        tokens.put('k', host);
        tokens.put('p', Integer.toString(port()));
        tokens.put('r', user());
        tokens.put('u', localUser.name());
        tokens.put('d', localUser.home().toString());
        return tokens;
    }

    static int parsePort(String text, String location) {
        boolean isNumeric = text.matches("\\d{1,5}");
        int port = isNumeric ? Integer.parseInt(text) : 0;
        if (port < 1 || port > 65535) {
            throw new UserError(location + ": \"" + text + "\" is not a port between 1 and 65535");
        }
        return port;
    }
}
