package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.facts.HostFacts;
import java.nio.charset.StandardCharsets;

/**
 * Where the engine's service gets its environment from: a drop-in of systemd; or, where a script starts it, a file that is read by the one that the
 * script reads. The latter is the distribution's or the user's, and gets one line.
 *
 * @param path of the file that is skep's alone
 * @param reader the file that reads it; empty for systemd, which finds it by itself
 */
public record EnvironmentFile(String path, String reader) {

    /** Where a script starts the engine. */
    static final String EXPORTS = "/etc/docker/skep.env";

    private static final EnvironmentFile SYSTEMD = new EnvironmentFile(EngineFiles.DROP_IN, "");
    private static final String LINE = "[ ! -r " + EXPORTS + " ] || . " + EXPORTS;

    static EnvironmentFile of(HostFacts facts) {
        if (!facts.scripted()) {
            return SYSTEMD;
        }
        return new EnvironmentFile(
                EXPORTS, facts.packages().equals("apk") ? "/etc/conf.d/docker" : "/etc/default/docker");
    }

    public static EnvironmentFile of(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return of(HostFacts.of(host));
    }

    /** The file for a spec whose values are all known; empty where none is needed. */
    public String text(Entries spec) {
        return reader.isEmpty() ? ServiceDropIn.of(spec) : ServiceExports.of(ServiceDropIn.variables(spec));
    }

    void write(Connection host, String text) throws RemoteException, InterruptedException {
        if (text.isEmpty()) {
            EngineFiles.checked(host.run(Command.changing("rm", "-f", path)));
        } else {
            host.upload(text.getBytes(StandardCharsets.UTF_8), path, "0600");
        }
        if (!reader.isEmpty()) {
            EngineFiles.checked(host.run(text.isEmpty() ? unread() : read()));
        }
    }

    /** Adds the line where it is missing. */
    Command read() {
        return Command.changing(
                "sh", "-c", "grep -qxF '%1$s' %2$s 2> /dev/null || echo '%1$s' >> %2$s".formatted(LINE, reader));
    }

    /** Takes the line out, and the file where nothing else is in it. */
    Command unread() {
        return Command.changing(
                "sh",
                "-c",
                "[ -e %2$s ] || exit 0; sed -i '\\,%1$s,d' %2$s; [ -s %2$s ] || rm %2$s".formatted(EXPORTS, reader));
    }
}
