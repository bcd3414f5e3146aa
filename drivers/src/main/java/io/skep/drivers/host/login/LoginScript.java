package io.skep.drivers.host.login;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The commands that replace skep's SSH key on one host. Keys are public keys in Base64, without a type or a comment.
 *
 * @param current the key to authorize; empty if skep logs in to the host with a key of the user
 */
public record LoginScript(String user, String current, List<String> retired) {
    private static final String SCRIPT = Scripts.load(LoginScript.class, "login-keys.sh");
    private static final String NAME = "skep-login-keys";
    private static final String FOUND = "retired in ";

    /** Returns the script for a host with these outputs. It never revokes a key that this machine still has as a current one. */
    static LoginScript of(ReadContext context, Entries host) {
        Map<Path, String> local = SshKeysType.currentKeys(context);
        return new LoginScript(
                Values.textOf(host, "user").orElse("root"),
                keyFile(context, host).map(local::get).orElse(""),
                SshKeysType.retired(context.outputs(SshKeysType.ADDRESS)).stream()
                        .filter(key -> !local.containsValue(key))
                        .toList());
    }

    static Optional<Path> keyFile(ReadContext context, Entries host) {
        return Values.textOf(host, "key").map(new LocalPaths(context.directory())::resolve);
    }

    boolean findsRetiredKey(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return host.query(Command.readOnly(arguments("find")))
                .requireSuccess("cannot read the authorized keys of " + user)
                .contains(FOUND);
    }

    void authorize(Connection host) throws RemoteException, InterruptedException {
        host.run(Command.mutating(arguments("authorize"))).requireSuccess("cannot authorize the new SSH key");
    }

    void revoke(Connection host) throws RemoteException, InterruptedException {
        host.run(Command.mutating(arguments("revoke"))).requireSuccess("cannot revoke the old SSH key");
    }

    private String[] arguments(String operation) {
        return Stream.concat(Stream.of("sh", "-c", SCRIPT, NAME, operation, user, current), retired.stream())
                .toArray(String[]::new);
    }

    /** Answers one of these commands as a simulated host would, and edits its authorized keys. Returns empty for any other. */
    public static Optional<CommandResult> simulate(
            Command command, Supplier<List<String>> authorized, Consumer<List<String>> setAuthorized) {
        int start = command.line().lastIndexOf(" " + NAME + " ");
        if (start < 0) {
            return Optional.empty();
        }
        List<String> words =
                List.of(command.line().substring(start + 1).replace("'", "").split(" ", -1));
        List<String> retired = words.subList(4, words.size());
        Predicate<String> isRetired = line -> retired.stream().anyMatch(line::contains);
        List<String> lines = new ArrayList<>(authorized.get());
        if (words.get(1).equals("find")) {
            return Optional.of(new CommandResult(0, lines.stream().anyMatch(isRetired) ? FOUND + "root\n" : "", ""));
        } else if (words.get(1).equals("revoke")) {
            lines.removeIf(isRetired);
        } else if (lines.stream().noneMatch(line -> line.contains(words.get(3)))) {
            lines.add("ssh-ed25519 " + words.get(3));
        }
        setAuthorized.accept(lines);
        return Optional.of(new CommandResult(0, "", ""));
    }
}
