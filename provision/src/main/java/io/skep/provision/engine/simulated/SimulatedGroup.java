package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.daemon.DockerGroup;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The group of a simulated computer whose members may use its engine. Everybody is a user there.
 *
 * @param files of the computer, by path: the group is in one of them
 */
record SimulatedGroup(SortedMap<String, String> files) {

    private static final String FILE = "/etc/group";
    private static final String BEGINNING = "docker:x:999:";
    private static final Pattern CHANGE = Pattern.compile("gpasswd -([ad]) (\\S+) docker");
    private static final String USER = "getent passwd ";

    /** Does what one of the commands of {@link DockerGroup} does; empty for any other. */
    Optional<CommandResult> answer(Command command) {
        String line = command.line();
        String group = files.getOrDefault(FILE, BEGINNING);
        if (line.equals(DockerGroup.READING.line())) {
            return printed(group + "\n");
        } else if (line.startsWith(USER)) {
            return printed(line.substring(USER.length()) + ":x:1000:1000::/home:/bin/sh\n");
        }
        Matcher change = CHANGE.matcher(line);
        if (!change.matches()) {
            return Optional.empty();
        }
        TreeSet<String> members = new TreeSet<>();
        for (String member : group.substring(BEGINNING.length()).split(",", -1)) {
            if (!member.isEmpty() && !member.equals(change.group(2))) {
                members.add(member);
            }
        }
        if (change.group(1).equals("a")) {
            members.add(change.group(2));
        }
        files.put(FILE, BEGINNING + String.join(",", members));
        return printed("");
    }

    private static Optional<CommandResult> printed(String text) {
        return Optional.of(new CommandResult(0, text, ""));
    }
}
