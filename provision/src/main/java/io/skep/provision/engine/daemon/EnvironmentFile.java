package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;

/**
 * The file that supplies the environment variables of the engine's service. Under systemd it is a drop-in. Under an
 * init script it is a shell file, which skep hooks in by adding one line to the service's configuration file, such as
 * {@code /etc/default/docker}. The rest of that configuration file belongs to the distribution or the user.
 *
 * @param path the file that skep owns
 * @param sourcedBy the configuration file that sources it; empty under systemd, which finds drop-ins itself
 */
public record EnvironmentFile(String path, String sourcedBy) {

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
        return sourcedBy.isEmpty() ? ServiceDropIn.render(spec) : ServiceExports.render(ServiceDropIn.variables(spec));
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
}
