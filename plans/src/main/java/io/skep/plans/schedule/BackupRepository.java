package io.skep.plans.schedule;

import static io.skep.plans.warning.ProgressWarnings.BACKUP_PROBLEM;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The restic repository of a volume, as one host sees it. Reading takes no restic lock, so it works even if a killed
 * backup has left a lock behind.
 *
 * @param spec the volume's backup settings, with the real values of their secrets
 */
public record BackupRepository(BackupSpec spec, Ownership owner, Address host) {

    private static final String SCRIPT = Scripts.load(BackupRepository.class, "repository.sh");
    private static final String MARKER = "skep-repository";

    private static final String TOO_OLD = "unsupported repository version";
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int ABSENT = 10;

    public static BackupRepository on(ReadContext context, BackupSpec spec, Address host) {
        return new BackupRepository(spec, context.ownership(), host);
    }

    /** Returns whether a backup's repository is a directory that no {@code mount} covers, which only its host has. */
    public static boolean isOnHost(Entries backup, Collection<Entries> mounts) {
        return backup.get("repository") instanceof Value.Text(String path)
                && path.startsWith("/")
                && mounts.stream().noneMatch(mount -> isUnder(backup, mount));
    }

    /** Returns whether a backup's repository is on its host, given the mounts that a plan leaves. */
    public static boolean isOnHost(Entries backup, PlanContext context) {
        return isOnHost(
                backup,
                context.desiredAddresses(Kinds.MOUNT).stream()
                        .flatMap(mount -> context.spec(mount).stream())
                        .toList());
    }

    /** Returns whether a backup's repository is a directory on a mount. */
    public static boolean isUnder(Entries backup, Entries mount) {
        return backup.get("repository") instanceof Value.Text(String path)
                && (path + "/").startsWith(Values.textOf(mount, "path").orElse("") + "/");
    }

    /** Returns whether this class built the given command. */
    public static boolean matches(Command command) {
        return command.line().contains("' " + MARKER + " ");
    }

    /** Returns the repository's snapshots, or empty if it certainly does not exist. */
    public Optional<SnapshotListing> snapshots(ReadContext context) throws RemoteException, InterruptedException {
        CommandResult result = context.connectReadOnly(host).query(listCommand());
        Optional<SnapshotListing> snapshots = snapshots(result);
        if (result.isSuccess() && !unreadable(result).isEmpty()) {
            context.warnNow(
                    BACKUP_PROBLEM,
                    "the repository of volume " + spec.volume()
                            + " has a snapshot that cannot be read, and that may be the newest: " + unreadable(result));
        }
        return snapshots;
    }

    public Command listCommand() {
        return withSettings(Command.readOnly(words(Stream.of("snapshots", "--json", "--no-lock"))));
    }

    /**
     * Returns the repository's format version, or empty if it certainly does not exist. If an old restic rejects the
     * repository, its version is 2.
     */
    public Optional<Integer> format(ReadContext context) throws RemoteException, InterruptedException {
        CommandResult result = context.connectReadOnly(host)
                .query(withSettings(Command.readOnly(words(Stream.of("cat", "config", "--no-lock")))));
        if (result.stderr().contains(TOO_OLD)) {
            return Optional.of(2);
        } else if (result.exitCode() == ABSENT) {
            return Optional.empty();
        }
        requireSuccess(result);
        return Optional.of(result.stdout().contains("\"version\": 1,") ? 1 : 2);
    }

    public Command initCommand() {
        return withSettings(Command.mutating(words(Stream.of("init"))));
    }

    private static String[] words(Stream<String> arguments) {
        String seconds = Long.toString(TimeLimits.scale(LIMIT).toSeconds());
        return Stream.concat(Stream.of("sh", "-c", SCRIPT, MARKER, seconds), arguments)
                .toArray(String[]::new);
    }

    private Command withSettings(Command command) {
        return command.withInput(spec.exports(owner.topology()).getBytes(StandardCharsets.UTF_8))
                .withTimeout(LIMIT.multipliedBy(2));
    }

    /** Reads the result of {@link #listCommand}. */
    public Optional<SnapshotListing> snapshots(CommandResult result) throws RemoteException {
        if (result.exitCode() == ABSENT) {
            return Optional.empty();
        }
        requireSuccess(result);
        SnapshotListing listing;
        try {
            listing = SnapshotListing.parse(JsonMapper.shared().readTree(result.stdout()), owner, spec.volume());
        } catch (JacksonException | DateTimeParseException _) {
            throw failure("restic printed no list of snapshots");
        }
        if (!unreadable(result).isEmpty() && listing.own().stream().noneMatch(Snapshot::isGood)) {
            throw failure("a snapshot cannot be read: " + unreadable(result));
        }
        return Optional.of(listing);
    }

    /**
     * Returns restic's first complaint about a snapshot that it cannot read, or an empty string. The script marks those
     * lines, because standard error may also have what sudo or the login shell printed.
     */
    private static String unreadable(CommandResult result) {
        return Scripts.answers(result.stderr().lines())
                .getOrDefault("unreadable", List.of(""))
                .getFirst();
    }

    /** Fails with restic's message if a command of this class has failed. */
    public void requireSuccess(CommandResult result) throws RemoteException {
        if (!result.isSuccess()) {
            throw failure(result.stderr().strip().replace("\n", ": "));
        }
    }

    private RemoteException failure(String cause) {
        return new RemoteException(
                        host.label() + " cannot open the backup repository of volume " + spec.volume() + ": " + cause,
                        false)
                .advising(NextStep.manual(adviceFor(cause)));
    }

    private String adviceFor(String cause) {
        if (cause.contains("wrong password")) {
            return "Set the backup's password to the one that the repository has. `restic key add` gives it another.";
        }
        if (cause.contains(TOO_OLD)) {
            return "Give " + host.label()
                    + " restic 0.14 or later, with the block restic \"release\" { archive { url = \"...\"  sha256 = \"...\" } }.";
        }
        return "Check the backup's repository and environment, and that " + host.label() + " can reach the repository.";
    }
}
