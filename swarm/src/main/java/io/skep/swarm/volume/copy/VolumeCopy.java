package io.skep.swarm.volume.copy;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schedule.BackupSpec;
import io.skep.swarm.manager.HostEngines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A declared volume on one particular host, whether or not that host has any data for it. The
 * methods run the actions of {@code volume.sh} on that host.
 *
 * @param root the engine's data root
 */
public record VolumeCopy(Address host, String root, String name) {

    /** The shell's name, by which a process list and a simulated host recognize the script. */
    static final String MARKER = "skep-volume";

    private static final String SCRIPT = BackupSpec.WATCH + Scripts.load(VolumeCopy.class, "volume.sh");
    private static final Duration COPY_TIMEOUT = Duration.ofDays(7);
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(10);

    /**
     * The lines {@code =NAME VALUE} that an action of {@code volume.sh} printed, by name. The main
     * names are:
     *
     * <p>{@code driver}: the host has a Docker volume of this name that skep has not marked as a
     * complete copy. {@code unmarked}: that volume contains files. {@code unkept}: the keeper
     * container is not running. {@code user}: a running container that mounts the volume, and its
     * service. {@code leftover}: an interrupted transfer has left files.
     */
    public record Answer(Map<String, List<String>> values) {

        static Answer of(Stream<String> lines) {
            return new Answer(Scripts.answers(lines));
        }

        public List<String> all(String key) {
            return values.getOrDefault(key, List.of());
        }

        /** Returns each line under a key as its words, which spaces or commas separate. */
        public Stream<List<String>> wordsOf(String key) {
            return all(key).stream().map(line -> List.of(line.strip().split("[ ,]", -1)));
        }

        public boolean has(String key) {
            return values.containsKey(key);
        }

        public long number(String key) {
            return all(key).stream()
                    .filter(text -> text.matches("\\d{1,18}"))
                    .mapToLong(Long::parseLong)
                    .max()
                    .orElse(0);
        }

        /** Returns the generation of the host's complete copy, or 0 if it has none. A later copy has a higher one. */
        public long generation() {
            return number("generation");
        }

        /** Returns the series of the volume's snapshots, or an empty string if it has none. */
        String series() {
            return String.join("", all("series"));
        }

        /** Returns the bytes that the volume takes, if it was measured. */
        public long size() {
            return number("size");
        }

        /** Returns the driver of a volume of this name that is not a plain local one. */
        public Optional<String> otherDriver() {
            return all("driver").stream()
                    .filter(driver -> !driver.equals("local"))
                    .findFirst();
        }

        /** Returns whether a volume that skep has not taken over is in the way of a copy. */
        public boolean isOccupied() {
            return has("unmarked") || otherDriver().isPresent();
        }

        /** Returns the running containers that mount the volume and are not tasks of these services. */
        public List<String> usersOtherThan(Collection<String> services) {
            return all("user").stream()
                    .map(line -> line.split(" ", 2))
                    .filter(pair -> !services.contains(pair[1]))
                    .map(pair -> pair[0])
                    .toList();
        }
    }

    public static VolumeCopy on(ReadContext context, Address host, String name)
            throws RemoteException, InterruptedException {
        return new VolumeCopy(host, HostEngines.dataRoot(context, host), name);
    }

    public Answer read(ReadContext context) throws RemoteException, InterruptedException {
        return Answer.of(query(context, "read").lines());
    }

    /** Returns whether a running container other than the keeper mounts the volume. */
    public boolean hasUsers(ReadContext context) throws RemoteException, InterruptedException {
        return readUsers(context).has("user");
    }

    Answer readUsers(ReadContext context) throws RemoteException, InterruptedException {
        return Answer.of(query(context, "users").lines());
    }

    /** Also reads the sizes, which takes a while if there are many files. */
    public Answer measure(ReadContext context) throws RemoteException, InterruptedException {
        return Answer.of(query(context, "measure").lines());
    }

    /** Reads the complete copies and the old copies of all volumes on this host. Measures only the old ones. */
    public Answer readInventory(ReadContext context, boolean measure) throws RemoteException, InterruptedException {
        return Answer.of(query(context, measure ? "copies" : "inventory").lines());
    }

    /**
     * Reads which of these volumes and paths have files on a host, and which other volumes a new service may be meant to have.
     * A failure only warns.
     */
    public static Optional<Answer> readSources(ReadContext context, Address host, List<String> sources)
            throws InterruptedException {
        try {
            String output = on(context, host, "all").query(context, "sources", sources.toArray(String[]::new));
            return Optional.of(Answer.of(output.lines()));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, host.label() + " was not searched for the services' data: " + FailureMessage.of(e));
            return Optional.empty();
        }
    }

    private String query(ReadContext context, String action, String... arguments)
            throws RemoteException, InterruptedException {
        Command command = Command.readOnly(words(action, List.of(arguments)));
        CommandResult result = context.connectReadOnly(host).query(command.withTimeout(READ_TIMEOUT));
        requireSuccess(result.exitCode(), result.stderr().lines().toList());
        return result.stdout();
    }

    /** Waits for the tasks that use this copy to end, and stops those that still run after the time limit. */
    @RequiresEffect(Effect.InterruptsUsers.class)
    void stopTasks(ApplyContext context, Duration limit) throws RemoteException, InterruptedException {
        run(context, "stop", TimeLimits.scale(limit).toSeconds());
    }

    /** Keeps this copy as an old one under another name, where no task finds it. */
    @RequiresEffect(Effect.InterruptsUsers.class)
    void retire(ApplyContext context) throws RemoteException, InterruptedException {
        run(context, "retire");
    }

    /**
     * Like {@link #retire}, but for the only copy of a volume that is removed. The cause is stored
     * with the old copy, and tells a later plan whether to bring it back.
     */
    @RequiresEffect(Effect.RetiresData.class)
    void giveUp(ApplyContext context, String cause) throws RemoteException, InterruptedException {
        run(context, "give_up", cause);
    }

    @RequiresEffect(Effect.ErasesOldCopy.class)
    void eraseOldCopy(ApplyContext context, String copy) throws RemoteException, InterruptedException {
        run(context, "erase_old", copy);
    }

    @RequiresEffect(Effect.ErasesData.class)
    void erase(ApplyContext context) throws RemoteException, InterruptedException {
        run(context, "erase");
    }

    public Answer run(ApplyContext context, String action, Object... arguments)
            throws RemoteException, InterruptedException {
        return run(
                context,
                command(action, Stream.of(arguments).map(Object::toString).toList()),
                _ -> {});
    }

    /** Runs a command of the script. Its messages are shown as progress, and its answers go to the listener as they come. */
    Answer run(ApplyContext context, Command command, Consumer<Answer> listener)
            throws RemoteException, InterruptedException {
        List<String> answers = new ArrayList<>();
        List<String> messages = new ArrayList<>();
        int status = context.connect(host)
                .run(
                        command,
                        line -> {
                            answers.add(line);
                            listener.accept(Answer.of(Stream.of(line)));
                        },
                        line -> {
                            if (!line.isBlank()) {
                                messages.add(line);
                                context.relay(line);
                            }
                        });
        requireSuccess(status, messages);
        Answer answer = Answer.of(answers.stream());
        for (String old : answer.all("old")) {
            context.note(host.label() + " keeps its old copy as the volume " + old
                    + ", unless the host is destroyed. To replace the data of " + name
                    + " with that copy, run: skep volume restore "
                    + name + " -copy="
                    + old);
        }
        return answer;
    }

    Command command(String action, List<String> arguments) {
        return Command.mutating(words(action, arguments)).withTimeout(COPY_TIMEOUT);
    }

    private String[] words(String action, List<String> arguments) {
        return Stream.concat(Stream.of("sh", "-c", SCRIPT, MARKER, action, root, name), arguments.stream())
                .toArray(String[]::new);
    }

    private void requireSuccess(int status, List<String> messages) throws RemoteException {
        if (status != 0) {
            String reason = String.join("; ", messages.subList(Math.max(0, messages.size() - 3), messages.size()));
            throw new RemoteException(
                    this + ": " + (reason.isBlank() ? "a command exited with " + status : reason),
                    /* retryable= */ false);
        }
    }

    @Override
    public String toString() {
        return "volume " + name + " on " + host.label();
    }
}
