package io.skep.provision.engine.daemon;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The group of a host whose members use its engine without being root. Packages of the engine make it. Members whom nobody named here stay. */
public final class DockerGroup {

    private static final String NAME = "docker";

    /** Reads who is in it: see group(5). */
    public static final Command READING = Command.reading("getent", "group", NAME);

    private DockerGroup() {}

    /** Those of its members who are or were asked for; nothing where there is none. Asks the host only where somebody is or was. */
    public static Value seen(ReadOnlyConnection host, RefreshTarget target) throws RemoteException, InterruptedException {
        SortedSet<String> ours = named(target.wanted().orElse(Entries.NONE));
        ours.addAll(named(target.recorded().orElse(Entries.NONE)));
        if (!ours.isEmpty()) {
            ours.retainAll(members(host));
        }
        return ours.isEmpty() ? Value.NOTHING : Values.texts(List.copyOf(ours));
    }

    /** The users whom a spec names. */
    public static SortedSet<String> named(Entries spec) {
        return new TreeSet<>(Values.textsOf(spec, EngineSpec.USERS));
    }

    /** Takes users in; none of them where the host does not know one. */
    public static void admit(EngineHost host, SortedSet<String> users) throws RemoteException, InterruptedException {
        SortedSet<String> missing = new TreeSet<>(users);
        if (!missing.isEmpty()) {
            missing.removeAll(members(host.connection()));
        }
        checkExist(host, missing);
        for (String user : missing) {
            EngineFiles.checked(host.connection().run(adding(user, host.facts())));
        }
    }

    /** Fails if the host does not know one of the users. */
    public static void checkExist(EngineHost host, SortedSet<String> users) throws RemoteException, InterruptedException {
        List<String> unknown = new ArrayList<>();
        for (String user : users) {
            if (!host.connection().look(knowing(user)).ok()) {
                unknown.add(user);
            }
        }
        if (!unknown.isEmpty()) {
            throw new UserError(host.name() + ": there is no user " + String.join(", ", unknown)
                    + ", who is to use docker. Make the user there, or take it out of users, and apply again");
        }
    }

    /** Takes out those of the users who are in it. */
    public static void dismiss(EngineHost host, SortedSet<String> users) throws RemoteException, InterruptedException {
        SortedSet<String> leaving = new TreeSet<>(users);
        if (!leaving.isEmpty()) {
            leaving.retainAll(members(host.connection()));
        }
        for (String user : leaving) {
            EngineFiles.checked(host.connection().run(removing(user, host.facts())));
        }
    }

    /** Reads whether there is such a user. */
    public static Command knowing(String user) {
        return Command.reading("getent", "passwd", user);
    }

    public static Command adding(String user, HostFacts facts) {
        return small(facts) ? Command.changing("addgroup", user, NAME) : Command.changing("gpasswd", "-a", user, NAME);
    }

    public static Command removing(String user, HostFacts facts) {
        return small(facts) ? Command.changing("delgroup", user, NAME) : Command.changing("gpasswd", "-d", user, NAME);
    }

    /** Alpine has BusyBox's programs for it. */
    private static boolean small(HostFacts facts) {
        return facts.packages().equals("apk");
    }

    private static List<String> members(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        String line = host.look(READING).out().strip();
        return List.of(line.substring(line.lastIndexOf(':') + 1).split(",", -1));
    }
}
