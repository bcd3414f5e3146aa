package io.skep.provision.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A host in a local shell, with the real restic unless a test needs it to fail, and a stub for the engine. */
abstract class BackupScriptFixture {

    static final String VOLUME = "root/volumes/db";
    static final String TIMER = "sh etc/skep/timers/volume-db.backup";
    static final Entries STOP = Entries.NONE.with("stop", Values.bool(true));

    @TempDir
    Path directory;

    LocalShell shell;

    @BeforeEach
    void createHost() throws Exception {
        shell = new LocalShell(directory);
        shell.stub("sleep", "exec /bin/sleep 0.02");
        shell.stub("logger", "echo \"$@\" $(cat) >> " + directory + "/journal");
        shell.stub("docker", """
                cd "$(dirname "$0")"
                case "$*" in
                  info*) echo "$PWD/root" ;;
                  ps*=absent*) ;;
                  ps*io.skep.keeper) echo keeper ;;
                  ps*.Status*) [ -e running ] || [ ! -e stuck ] && echo 'db Up 1 second' || : ;;
                ps*.Label*) [ ! -e running ] || printf 'task1 id\\nplain \\n'; echo 'skep-keeper-1 ' ;;
                  ps*) [ ! -e running ] || echo task1 ;;
                  inspect*) echo db; cat mounts; echo started ;;
                  exec*) shift 2; cd root/volumes/db/_data; "$@" ;;
                  stop*) rm running; echo stop $(ls root/volumes/db) >> calls ;;
                  start*) echo "$@" $(ls root/volumes/db) >> calls ;;
                esac""");
        run("mkdir -p etc/skep/timers var/lib/skep/timers/volume-db.backup " + VOLUME
                + "/_data; touch running mounts; cd " + VOLUME + "; echo row > _data/table; ln -s 7 skep-copy");
    }

    Entries spec(String password, Entries fields) {
        return fields.with("volume", Values.text("db"))
                .with("schedule", Values.text("0 0 29 2 *"))
                .with("repository", Values.text(directory + "/repository"))
                .with("password", Values.text(password));
    }

    BackupSpec install(Entries fields) throws IOException {
        BackupSpec spec = BackupSpec.of(spec("it's\n$ecret", fields));
        assertThat(BackupSpec.of(BackupSpec.parseExports(spec.exports("shop"))).password())
                .isEqualTo(spec.password());
        Files.writeString(Path.of(relocated(BackupScript.environmentOf("db"))), spec.exports("shop"));
        Files.writeString(
                directory.resolve("etc/skep/timers/volume-db.backup"),
                relocated(TimerFile.render(BackupScript.of(spec).getFirst())));
        Files.writeString(directory.resolve("calls"), "");
        return spec;
    }

    void stubRestic(String backup) throws IOException {
        shell.stub("restic", """
                case $1 in
                  backup) %2$s; echo snapshot 1a2b3c4d saved ;;
                  tag) echo '5e6f7a8b  2020-01-02 03:04:05' >> %1$s/tagged ;;
                  snapshots) case $* in *:ended*) ;; *) cat %1$s/tagged 2> /dev/null || : ;; esac ;;
                  forget) touch %1$s/forgot ;;
                esac""".formatted(directory, backup));
    }

    Optional<List<Snapshot>> snapshots(BackupSpec spec) throws Exception {
        return repository(spec).snapshots(run(repository(spec).listCommand())).map(SnapshotListing::own);
    }

    void initialize(BackupSpec spec) throws Exception {
        repository(spec).requireSuccess(run(repository(spec).initCommand()));
    }

    private static BackupRepository repository(BackupSpec spec) {
        return new BackupRepository(spec, new Ownership("shop", "L1"), Address.parse("host.a"));
    }

    CommandResult run(Command command) throws Exception {
        Files.write(directory.resolve("input"), command.input().orElseThrow());
        LocalShell.Result result = shell.run(command.line() + " < input 2> errors");
        return new CommandResult(result.exit(), result.output(), Files.readString(directory.resolve("errors")));
    }

    String restic(String arguments) throws Exception {
        return run(". " + BackupScript.environmentOf("db") + "; restic --no-cache " + arguments);
    }

    String failure() throws Exception {
        assertThat(shell.run("echo $$ > pid; exec " + TIMER + " now").exit()).isNotZero();
        return record().failure().orElseThrow();
    }

    BackupRecord record() throws Exception {
        return BackupRecord.parse(
                run(BackupRecord.readCommand(BackupScript.timerOf("db")).line()));
    }

    String run(String script) throws Exception {
        LocalShell.Result result = shell.run(relocated(script));
        assertThat(result.exit()).as(result.output()).isZero();
        return result.output();
    }

    String relocated(String script) {
        return script.replaceAll("/(etc|run|var|usr/local)/", directory + "/$1/");
    }
}
