package io.skep.provision.engine.daemon;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * An engine that runs as a user and not as root, as Docker's manual has it ("Rootless mode"). One file on the host names the user. While it is
 * there root's engine does not start, and the usual socket is a link to the user's: whatever asks the engine needs to know nothing of it.
 */
public final class Rootless {


    /** The file with the user's name. */
    public static final String MARK = "/etc/docker/skep-rootless";

    /** A condition of the shell: the engine may be asked, since that starts none through its socket. Looks at hosts begin with it. */
    public static final String ASKABLE =
            "[ ! -d /run/systemd/system ] || [ -e " + MARK + " ] || systemctl is-active --quiet docker";

    private Rootless() {}

    /** Whom a spec names; empty for root. */
    public static Optional<String> user(Entries spec) {
        return Values.textOf(spec, EngineSpec.ROOTLESS);
    }

    /** Whom a host names; empty for root. */
    public static Optional<String> user(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return Optional.of(EngineFiles.text(host, MARK).strip()).filter(name -> !name.isEmpty());
    }

    /** Whether a spec names somebody, known by now or not. */
    public static boolean asked(Entries spec) {
        return !(spec.get(EngineSpec.ROOTLESS) instanceof Value.Nothing);
    }

    /**
     * Ends a host's rootless engine, where it has one. Its data root is taken out of the settings first, and out of those that could be put back: root's
     * engine would run whatever the user has left there.
     */
    public static void leave(EngineHost host) throws RemoteException, InterruptedException {
        if (user(host.connection()).isEmpty()) {
            return;
        }
        EngineFiles files = host.files();
        ObjectNode daemon = files.daemon().deepCopy();
        daemon.remove("data-root");
        new EngineFiles(daemon, files.dropIn(), files.tls()).write(host.connection(), files);
        EngineFiles.checked(host.connection().run(EngineFiles.FORGET));
        EngineFiles.checked(host.connection().run(RootlessService.LEAVE));
    }

    /** What is wrong with a spec that names somebody. */
    public static List<String> problems(Entries spec) {
        List<String> problems = new ArrayList<>();
        user(spec)
                .filter(name -> name.equals("root") || !name.matches("[A-Za-z_][A-Za-z0-9_.-]*"))
                .ifPresent(name ->
                        problems.add("rootless is \"" + name + "\"; it must be the name of a user other than root"));
        if (asked(spec) && !(spec.get(EngineSpec.TLS) instanceof Value.Nothing)) {
            problems.add("a rootless engine is reached over SSH and has no tls; keep one");
        }
        if (asked(spec) && !Values.itemsOf(spec, EngineSpec.USERS).isEmpty()) {
            problems.add("a rootless engine is its one user's and has no users; keep one");
        }
        return problems;
    }
}
