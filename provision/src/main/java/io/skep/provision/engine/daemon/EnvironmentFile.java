package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file that supplies the environment variables of the engine's service. Under systemd it is a drop-in. Under an
 * init script it is a shell file, which skep hooks in by adding one line to the service's configuration file, such as
 * {@code /etc/default/docker}. The rest of that configuration file belongs to the distribution or the user.
 *
 * @param path the file that skep owns
 * @param sourcedBy the configuration file that sources it; empty under systemd, which finds drop-ins itself
 */
public record EnvironmentFile(String path, String sourcedBy) {
    private static final String HEADER = "# Written by skep; changes made here are lost.\n";
    private static final Pattern EXPORT =
            Pattern.compile("(?m)^export ([A-Za-z_][A-Za-z0-9_]*)='((?:[^']|'\\\\'')*)'$");

    /** The path on hosts where an init script starts the engine. */
    static final String EXPORTS = "/etc/docker/skep.env";

    private static final EnvironmentFile SYSTEMD = new EnvironmentFile(EngineFiles.DROP_IN, "");
    private static final String SOURCE_LINE = "[ ! -r " + EXPORTS + " ] || . " + EXPORTS;

    static EnvironmentFile of(HostFacts facts) {
        if (!facts.usesInitScripts()) {
            return SYSTEMD;
        }
        return new EnvironmentFile(
                EXPORTS, facts.packageManager().equals("apk") ? "/etc/conf.d/docker" : "/etc/default/docker");
    }

    public static EnvironmentFile of(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return of(HostFacts.of(host));
    }

    /** Returns the file's content for a fully resolved spec, or an empty string if no file is needed. */
    public String render(EngineSpec spec) {
        return sourcedBy.isEmpty() ? ServiceDropIn.render(spec) : renderExports(ServiceDropIn.variables(spec));
    }

    void write(Connection host, String text) throws RemoteException, InterruptedException {
        if (text.isEmpty()) {
            EngineFiles.requireSuccess(host.run(Command.mutating("rm", "-f", path)));
        } else {
            host.upload(text.getBytes(StandardCharsets.UTF_8), path, "0600");
        }
        if (!sourcedBy.isEmpty()) {
            EngineFiles.requireSuccess(host.run(text.isEmpty() ? removeSourceLine() : addSourceLine()));
        }
    }

    /** Returns a command that adds the source line if it is missing. */
    Command addSourceLine() {
        return Command.mutating(
                "sh",
                "-c",
                "grep -qxF '%1$s' %2$s 2> /dev/null || echo '%1$s' >> %2$s".formatted(SOURCE_LINE, sourcedBy));
    }

    /** Returns a command that removes the source line, and deletes the configuration file if that leaves it empty. */
    Command removeSourceLine() {
        return Command.mutating(
                "sh",
                "-c",
                "[ -e %2$s ] || exit 0; sed -i '\\,%1$s,d' %2$s; [ -s %2$s ] || rm %2$s".formatted(EXPORTS, sourcedBy));
    }

    /**
     * Renders and parses the POSIX shell file that holds the environment of a service started by an init script. skep owns
     * the whole file.
     */
    static String renderExports(SortedMap<String, String> variables) {
        return variables.isEmpty()
                ? ""
                : variables.entrySet().stream()
                        .map(variable ->
                                "export " + variable.getKey() + "=" + Command.singleQuote(variable.getValue()) + "\n")
                        .collect(Collectors.joining("", HEADER, ""));
    }

    /** Returns the variables that a file exports. */
    static Map<String, String> parseExports(String file) {
        TreeMap<String, String> variables = new TreeMap<>();
        EXPORT.matcher(file)
                .results()
                .forEach(
                        export -> variables.put(export.group(1), export.group(2).replace("'\\''", "'")));
        return variables;
    }
}
