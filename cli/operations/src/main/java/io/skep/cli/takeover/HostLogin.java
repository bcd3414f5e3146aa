package io.skep.cli.takeover;

import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.ValuePrinter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How skep logs in to the machines that it adopts.
 *
 * @param key the private key file, or empty to use the SSH agent
 * @param knownHosts the file that lists the host keys, or empty to use the user's default file
 * @param jump the address of a jump host that takes the same login
 */
public record HostLogin(
        String user, Optional<String> key, int port, Optional<String> knownHosts, Optional<String> jump) {

    private static final int DEFAULT_PORT = 22;

    /** Returns the formatted {@code host} blocks of existing machines, given the address of each by label. */
    public String genericHosts(Map<String, String> addresses) {
        return GeneratedFiles.format(
                SwarmFiles.HOSTS,
                addresses.entrySet().stream()
                        .map(host -> genericHost(host.getKey(), host.getValue(), text()))
                        .collect(Collectors.joining("\n")));
    }

    static String genericHost(String label, String address, String settings) {
        return "host " + ValuePrinter.quote(label) + " {\ndriver \"generic\" {\naddress = "
                + HclLiterals.string(address) + "\n" + settings + "}\n}\n";
    }

    /** Returns the unformatted settings of a driver block. */
    String text() {
        return directText()
                + jump.map(_ -> "\njump {\n" + line("address", jump) + portLine() + line("known_hosts", knownHosts)
                                + "}\n")
                        .orElse("");
    }

    /** Returns the settings without a jump host. */
    String directText() {
        return line("user", Optional.of(user)) + line("key", key) + portLine() + line("known_hosts", knownHosts);
    }

    private String portLine() {
        return port == DEFAULT_PORT ? "" : "port = " + port + "\n";
    }

    private static String line(String name, Optional<String> value) {
        return value.map(text -> name + " = " + HclLiterals.string(text) + "\n").orElse("");
    }

    /** Returns the endpoint that {@link #text} describes. */
    Endpoint endpoint(String address, Path directory) {
        Endpoint host = direct(address, directory);
        return jump.map(via -> host.through(new Jump.Machine(via, direct(via, directory))))
                .orElse(host);
    }

    private Endpoint direct(String address, Path directory) {
        return new Endpoint(
                address,
                port,
                user,
                key.map(new LocalPaths(directory)::resolve),
                new HostTrust.KnownHosts(knownHostsFile(directory)));
    }

    Path knownHostsFile(Path directory) {
        return new LocalPaths(directory).resolve(knownHosts.orElse("~/.ssh/known_hosts"));
    }

    /** Returns the advice that makes the host keys of these addresses known. */
    String keyscanAdvice(Collection<String> addresses) {
        return "Fetch the host keys" + jump.map(via -> " on " + via).orElse("")
                + ", and verify them against the machines': ssh-keyscan "
                + (port == DEFAULT_PORT ? "" : "-p " + port + " ") + String.join(" ", addresses) + " >> "
                + knownHosts.orElse("~/.ssh/known_hosts");
    }
}
