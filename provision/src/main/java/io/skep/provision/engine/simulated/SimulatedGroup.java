package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.daemon.security.DockerGroup;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulates the docker group of a host. Every user name is treated as an existing user.
 *
 * @param files the host's files, by path; the group is stored in {@code /etc/group}
 */
record SimulatedGroup(SortedMap<String, String> files) {

    private static final String GROUP_FILE = "/etc/group";
    private static final String GROUP_PREFIX = "docker:x:999:";
    private static final Pattern MEMBERSHIP_COMMAND = Pattern.compile("gpasswd -([ad]) (\\S+) docker");
    private static final String USER_LOOKUP_PREFIX = "getent passwd ";

    /** Executes a {@link DockerGroup} command, or returns empty for any other command. */
    Optional<CommandResult> respond(Command command) {
        String line = command.line();
        String group = files.getOrDefault(GROUP_FILE, GROUP_PREFIX);
        if (line.equals(DockerGroup.READ_MEMBERS.line())) {
            return success(group + "\n");
        } else if (line.startsWith(USER_LOOKUP_PREFIX)) {
            return success(line.substring(USER_LOOKUP_PREFIX.length()) + ":x:1000:1000::/home:/bin/sh\n");
        }
        Matcher change = MEMBERSHIP_COMMAND.matcher(line);
        if (!change.matches()) {
            return Optional.empty();
        }
        TreeSet<String> members = new TreeSet<>();
        for (String member : group.substring(GROUP_PREFIX.length()).split(",", -1)) {
            if (!member.isEmpty() && !member.equals(change.group(2))) {
                members.add(member);
            }
        }
        if (change.group(1).equals("a")) {
            members.add(change.group(2));
        }
        files.put(GROUP_FILE, GROUP_PREFIX + String.join(",", members));
        return success("");
    }

    private static Optional<CommandResult> success(String text) {
        return Optional.of(new CommandResult(0, text, ""));
    }
}
