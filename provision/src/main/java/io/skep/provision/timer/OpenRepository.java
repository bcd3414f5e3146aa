package io.skep.provision.timer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.resource.OnHostType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Proves that a host can open a volume's repository before it gets the credentials, and initializes one that does not exist. The
 * newest snapshot becomes the host's last good backup.
 *
 * @param isNew whether the state has not had these backups before
 */
record OpenRepository(Address address, Entries spec, boolean isNew) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern TIME = Pattern.compile("\"time\":\"([^\"]+)\"");

    /** Only a repository that is certainly absent is initialized: restic 0.14 would overwrite one that it failed to look at. */
    static final String SCRIPT = """
            eval "$(cat)"
            export LC_ALL=C
            command -v restic > /dev/null || { echo 'restic is not installed' >&2; exit 1; }
            list() { timeout "$2" restic snapshots --json --no-lock --no-cache --host "$SKEP_TOPOLOGY" --tag "$1" 2>&1 >&3; echo $?; }
            # Newer versions keep retrying while the bucket is missing.
            { error=$(list "$@" | sed '/bucket does not exist/q'); } 3>&1
            status=$(printf '%s\\n' "$error" | sed -n '$p')
            case $status in *'bucket does not exist'*) status=10 ;; '' | *[!0-9]*) status=1 ;; *) error=${error%"$status"} ;; esac
            if [ $status = 10 ] || printf '%s\\n' "$error" |
              grep -Eiq "unable to open config file.*(no such file|not exist|doesn't exist|NotFound|(blob|object) not found|(:|error) 404)"
            then
              error=$(timeout "$2" restic init --no-cache 2>&1)
              status=$?
              [ $status != 0 ] || echo initialized
            fi
            case $status in 0) exit 0 ;; 124 | 143) echo "it did not answer within $2 seconds" >&2 ;; esac
            printf '%s\\n' "$error" | sed 's/^.*"message":"//; s/"}$//; s/\\\\n.*//; s/^Fatal: //' | grep . | head -n 1 >&2
            exit $status
            """;

    static Command command(BackupSpec spec, String topology) {
        String seconds = Long.toString(TimeLimits.scale(LIMIT).toSeconds());
        return Command.mutating("sh", "-c", SCRIPT, "sh", spec.volume(), seconds)
                .withInput(spec.exports(topology).getBytes(StandardCharsets.UTF_8))
                .withTimeout(LIMIT.multipliedBy(3));
    }

    /** The same for all volumes, because two hosts that initialize one repository at once would corrupt it. */
    @Override
    public Address target() {
        return Address.of(Kinds.BACKUP, "repositories");
    }

    @Override
    public String title() {
        return "Open the backup repository of volume " + BackupSpec.of(spec).volume();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        BackupSpec backup = BackupSpec.of(context.resolve(spec));
        Address host = OnHostType.hostOf(address, spec);
        Connection connection = context.connect(host);
        CommandResult result =
                connection.run(command(backup, context.ownership().topology()));
        if (!result.isSuccess()) {
            throw new RemoteException(
                            host.label() + " cannot open the backup repository of volume " + backup.volume() + ": "
                                    + result.stderr().strip().replace("\n", ": "),
                            false)
                    .advising(NextStep.manual(
                            result.stderr().contains("wrong password")
                                    ? "Set the backup's password to the one that the repository has. `restic key add` gives it another."
                                    : "Check the backup's repository and environment, and that " + host.label()
                                            + " can reach the repository."));
        } else if (result.stdout().endsWith("initialized\n")) {
            context.progress("note: initialized the repository of volume " + backup.volume()
                    + ". Keep its password safe: no backup can be read without it");
        }
        Optional<Instant> newest = newestIn(result.stdout());
        if (isNew && newest.isPresent()) {
            context.progress("warning: the repository already has snapshots of volume " + backup.volume()
                    + ", the newest of " + newest.get()
                    + ". If the volume should have that data, run `skep volume restore "
                    + backup.volume() + "` before the next backup");
        }
        TimerCommands.output(connection.run(BackupRecord.seedCommand(backup.volume(), newest)), host, "change");
        return Entries.NONE;
    }

    static Optional<Instant> newestIn(String snapshots) {
        return TIME.matcher(snapshots)
                .results()
                .map(time -> Instant.ofEpochSecond(
                        OffsetDateTime.parse(time.group(1)).toEpochSecond()))
                .max(Comparator.naturalOrder());
    }
}
