package io.skep.provision.engine.daemon.security;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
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

    private static final String GROUP_NAME = "docker";

    /** Prints the group's entry in the format of group(5). */
    public static final Command READ_MEMBERS = Command.readOnly("getent", "group", GROUP_NAME);

    private DockerGroup() {}

    /**
     * Returns the current members of the group that the configuration or the state also lists, or an absent value if
     * there are none. Queries the host only if the configuration or the state lists a user.
     */
    public static Value observe(ReadOnlyConnection host, RefreshTarget target)
            throws RemoteException, InterruptedException {
        SortedSet<String> managedUsers = usersOf(target.desired().orElse(Entries.NONE));
        managedUsers.addAll(usersOf(target.stored().orElse(Entries.NONE)));
        if (!managedUsers.isEmpty()) {
            managedUsers.retainAll(readMembers(host));
        }
        return managedUsers.isEmpty() ? Value.NOTHING : Values.texts(List.copyOf(managedUsers));
    }

    /** Returns the users that a spec lists. */
    public static SortedSet<String> usersOf(Entries spec) {
        return new TreeSet<>(EngineSpec.of(spec).users().known());
    }

    /** Adds the users to the group. Adds none of them if one does not exist on the host. */
    public static void addMembers(EngineHost host, SortedSet<String> users)
            throws RemoteException, InterruptedException {
        SortedSet<String> missing = new TreeSet<>(users);
        if (!missing.isEmpty()) {
            missing.removeAll(readMembers(host.connection()));
        }
        checkUsersExist(host, missing);
        for (String user : missing) {
            EngineFiles.requireSuccess(host.connection().run(addCommand(user, host.facts())));
        }
    }

    /** Fails if any of the users does not exist on the host. */
    public static void checkUsersExist(EngineHost host, SortedSet<String> users)
            throws RemoteException, InterruptedException {
        List<String> unknown = new ArrayList<>();
        for (String user : users) {
            if (!host.connection().query(lookupCommand(user)).isSuccess()) {
                unknown.add(user);
            }
        }
        if (!unknown.isEmpty()) {
            throw new UserError(
                    host.name() + ": cannot add " + String.join(", ", unknown) + " to the docker group: no such user.",
                    NextStep.manual("Create the user on the host, or remove it from users."));
        }
    }

    /** Removes the users from the group, skipping those who are not members. */
    public static void removeMembers(EngineHost host, SortedSet<String> users)
            throws RemoteException, InterruptedException {
        SortedSet<String> toRemove = new TreeSet<>(users);
        if (!toRemove.isEmpty()) {
            toRemove.retainAll(readMembers(host.connection()));
        }
        for (String user : toRemove) {
            EngineFiles.requireSuccess(host.connection().run(removeCommand(user, host.facts())));
        }
    }

    /** Returns a command that succeeds if the user exists. */
    public static Command lookupCommand(String user) {
        return Command.readOnly("getent", "passwd", user);
    }

    public static Command addCommand(String user, HostFacts facts) {
        return usesBusyBox(facts)
                ? Command.mutating("addgroup", user, GROUP_NAME)
                : Command.mutating("gpasswd", "-a", user, GROUP_NAME);
    }

    public static Command removeCommand(String user, HostFacts facts) {
        return usesBusyBox(facts)
                ? Command.mutating("delgroup", user, GROUP_NAME)
                : Command.mutating("gpasswd", "-d", user, GROUP_NAME);
    }

    /** Returns whether the host is Alpine, which manages groups with BusyBox's commands. */
    private static boolean usesBusyBox(HostFacts facts) {
        return facts.packageManager().equals("apk");
    }

    private static List<String> readMembers(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        String line = host.query(READ_MEMBERS).stdout().strip();
        return List.of(line.substring(line.lastIndexOf(':') + 1).split(",", -1));
    }
}
