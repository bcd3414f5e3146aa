package io.skep.swarm.service.database;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a volume or a path on a host holds, as far as it concerns a database. */
public final class DataDirectory {
    private static final String SCRIPT = Scripts.load(DataDirectory.class, "data-directory.sh");
    private static final String NAME = "skep-data-directory";

    static final DataDirectory UNKNOWN = new DataDirectory(Map.of());

    private final Map<String, List<String>> answers;

    private DataDirectory(Map<String, List<String>> answers) {
        this.answers = answers;
    }

    static DataDirectory read(ReadContext context, Address host, DatabaseService.Storage storage)
            throws RemoteException, InterruptedException {
        String output = context.connectReadOnly(host)
                .query(Command.readOnly("sh", "-c", SCRIPT, NAME, storage.type(), storage.source()))
                .requireSuccess(host.label() + ": cannot read " + storage.source());
        return new DataDirectory(Scripts.answers(output.lines()));
    }

    /** Returns whether the host has said what is there. */
    boolean isKnown() {
        return answers.containsKey("content");
    }

    /** Returns whether a database has set up its files there. */
    boolean isInitialized(Database database) {
        return database == Database.POSTGRES
                ? !versions(database).isEmpty()
                : answers.getOrDefault("content", List.of()).contains("files");
    }

    /** Returns the versions that are noted in the files. */
    List<DatabaseVersion> versions(Database database) {
        return answers.getOrDefault("version", List.of()).stream()
                .map(answer -> answer.split(" ", 2))
                .filter(words -> words.length == 2)
                .flatMap(words -> Stream.of(DatabaseProduct.values())
                        .filter(product -> product.name().equals(words[0]) && product.database() == database)
                        .flatMap(product -> DatabaseVersion.parse(product, words[1]).stream()))
                .distinct()
                .toList();
    }

    /** Returns the file with a simulated host's answer for a volume. A simulated task writes nothing, so a test writes it. */
    public static String simulatedAnswerFile(String volume) {
        return "/var/lib/docker/volumes/" + volume + "/database";
    }

    /** Answers the script as a simulated host. Returns empty for any other command. */
    public static Optional<CommandResult> simulate(Command command, Function<String, Optional<String>> files) {
        String start = Command.readOnly("sh", "-c", SCRIPT, NAME).line() + " ";
        if (!command.line().startsWith(start)) {
            return Optional.empty();
        }
        String source = command.line().substring(start.length()).split(" ", 2)[1];
        return Optional.of(
                new CommandResult(0, files.apply(simulatedAnswerFile(source)).orElse(""), ""));
    }
}
