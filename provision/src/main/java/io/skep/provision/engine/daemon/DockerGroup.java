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

/**
 * Manages the members of a host's {@code docker} group, who may use the engine without being root. The engine's
 * packages create the group. Members that no spec lists are left alone.
 */
public final class DockerGroup {

    private static final String NAME = "docker";

    /** Prints the group's entry in the format of group(5). */
    public static final Command READING = Command.reading("getent", "group", NAME);

    private DockerGroup() {}

    /**
     * Returns the members that the configuration or the state lists, or an absent value if there are none. Queries the
     * host only if either lists a user.
     */
    public static Value seen(ReadOnlyConnection host, RefreshTarget target) throws RemoteException, InterruptedException {
        SortedSet<String> ours = named(target.wanted().orElse(Entries.NONE));
        ours.addAll(named(target.recorded().orElse(Entries.NONE)));
        if (!ours.isEmpty()) {
            ours.retainAll(members(host));
        }
        return ours.isEmpty() ? Value.NOTHING : Values.texts(List.copyOf(ours));
    }

    /** Returns the users that a spec lists. */
    public static SortedSet<String> named(Entries spec) {
        return new TreeSet<>(Values.textsOf(spec, EngineSpec.USERS));
    }

    /** Adds the users to the group. Adds none of them if one does not exist on the host. */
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

    /** Fails if any of the users does not exist on the host. */
    public static void checkExist(EngineHost host, SortedSet<String> users) throws RemoteException, InterruptedException {
        List<String> unknown = new ArrayList<>();
        for (String user : users) {
            if (!host.connection().look(knowing(user)).ok()) {
                unknown.add(user);
            }
        }
        if (!unknown.isEmpty()) {
            throw new UserError(host.name() + ": cannot add " + String.join(", ", unknown) + " to the docker group: no such user." + " Create the user on the host or remove it from users, then run `skep apply` again");
        }
    }

    /** Removes the users from the group, skipping those who are not members. */
    public static void dismiss(EngineHost host, SortedSet<String> users) throws RemoteException, InterruptedException {
        SortedSet<String> leaving = new TreeSet<>(users);
        if (!leaving.isEmpty()) {
            leaving.retainAll(members(host.connection()));
        }
        for (String user : leaving) {
            EngineFiles.checked(host.connection().run(removing(user, host.facts())));
        }
    }

    /** Returns a command that succeeds if the user exists. */
    public static Command knowing(String user) {
        return Command.reading("getent", "passwd", user);
    }

    public static Command adding(String user, HostFacts facts) {
        return small(facts) ? Command.changing("addgroup", user, NAME) : Command.changing("gpasswd", "-a", user, NAME);
    }

    public static Command removing(String user, HostFacts facts) {
        return small(facts) ? Command.changing("delgroup", user, NAME) : Command.changing("gpasswd", "-d", user, NAME);
    }

    /** Returns whether the host is Alpine, which manages groups with BusyBox's commands. */
    private static boolean small(HostFacts facts) {
        return facts.packages().equals("apk");
    }

    private static List<String> members(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        String line = host.look(READING).out().strip();
        return List.of(line.substring(line.lastIndexOf(':') + 1).split(",", -1));
    }
}
