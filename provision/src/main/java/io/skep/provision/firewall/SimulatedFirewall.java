package io.skep.provision.firewall;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.PortListener;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Answers the commands of either kind of firewall on a simulated host. It stores rules, but filters nothing.
 *
 * @param files the host's files, by path
 */
public record SimulatedFirewall(RuleService service, SortedMap<String, String> files) {

    /**
     * The file that lists the ports in use on a simulated host, in the format that
     * {@link PortListener} reads. If the file does not exist, nothing is listening.
     */
    public static final String LISTENERS = "/run/listeners";

    private static final String TRIAL_ID = "1";

    /** Executes a command of this package, or returns empty for any other command. */
    public Optional<CommandResult> respond(Command command) {
        String line = command.line();
        if (line.equals(PortListener.COMMAND.line())) {
            return success(files.getOrDefault(LISTENERS, ""));
        } else if (!line.contains("firewall")) {
            return Optional.empty();
        }
        String control = service.path("control");
        String input = command.input()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
        if (line.equals(service.status().line())) {
            return success(files.containsKey(control) ? status() : service == RuleService.FIREWALL ? "nft\n" : "");
        } else if (line.startsWith("sh " + control + " try ")) {
            files.put(file("trial"), input);
            return success(TRIAL_ID);
        } else if (line.equals(service.install().line())) {
            files.put(control, "");
        } else if (line.equals(service.setMembers().line())) {
            if (files.containsKey(control)) {
                files.put(file("members"), input);
            }
        } else if (line.equals(service.confirm(TRIAL_ID).line())) {
            String trial = files.remove(file("trial"));
            if (trial == null) {
                return Optional.of(new CommandResult(1, "", "the time to confirm them had passed"));
            }
            files.put(file("rules"), trial);
        } else if (line.equals(service.undo(TRIAL_ID).line())) {
            undoTrial();
        } else if (line.equals(service.remove().line())) {
            files.keySet().removeAll(Set.of(control, file("rules"), file("members"), file("trial")));
        } else {
            return Optional.empty();
        }
        return success("");
    }

    /** Discards the rules that were not confirmed, as a reboot does. */
    public void undoTrial() {
        files.remove(file("trial"));
    }

    private String status() {
        String table = files.containsKey(file("trial"))
                ? "loaded\n"
                : files.containsKey(file("rules")) ? "loaded\nintact\n" : "";
        return "nft\ninstalled\nenabled\n" + table
                + "control " + Sha256.hex(service.script()) + "\n"
                + "rules " + Sha256.hex(files.getOrDefault(file("rules"), "")) + "\n"
                + "members " + Sha256.hex(files.getOrDefault(file("members"), "")) + "\n";
    }

    private String file(String name) {
        return service.path(service == RuleService.FIREWALL ? name + ".nft" : name);
    }

    private static Optional<CommandResult> success(String output) {
        return Optional.of(new CommandResult(0, output, ""));
    }
}
