package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.CommandResult;
import io.skep.provision.doctor.FileSystemUsage.Use;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.problem.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostDisksTest {

    private static final HostDisks.Query QUERY = new HostDisks.Query(List.of("db"));
    private static final String ROOMY = "4096 5000000 4000000 4200000 1300000 1000000";

    @TempDir
    Path directory;

    @Test
    void a_disk_with_several_uses_is_one_problem_although_root_may_still_write() {
        String full = " 4096 5000000 0 256000 1300000 1000000 /\n";

        assertThat(problems("=measured root" + full + "=measured volume/db" + full + "=measured data" + full
                        + "=absent containerd"))
                .containsExactly("only 0 MB of disk space is free in the engine's data root, the root file system and"
                        + " volume db: the disk at / is full, except for 1000 MB that only root may use");
    }

    @Test
    void a_volume_on_a_small_disk_is_full_only_when_little_of_it_is_left() {
        assertThat(ofVolume("4096 16384 8000 8000 500 400")).isEmpty();
        assertThat(ofVolume("4096 16384 300 300 500 400"))
                .containsExactly("only 1 MB of disk space is free in volume db: the disk at /mnt/my db is full");
    }

    @Test
    void inodes_run_out_only_where_they_are_counted() {
        assertThat(ofVolume("4096 5000000 4000000 4000000 65536 0"))
                .singleElement()
                .asString()
                .startsWith("only 0 inodes are free in volume db");
        assertThat(ofVolume("4096 5000000 4000000 4000000 0 0")).as("btrfs").isEmpty();
        assertThat(ofVolume("4096 0 0 0 0 0")).as("no size").isEmpty();
        assertThat(ofVolume("4096" + " 18446744073709551615".repeat(5)))
                .as("no limit")
                .isEmpty();
    }

    @Test
    void a_stopped_engine_is_not_asked_and_a_hung_mount_hides_no_other_disk() throws Exception {
        Path root = directory.toRealPath();
        Files.createDirectories(root.resolve("custom/volumes/db/_data"));
        Files.writeString(root.resolve("daemon.json"), "{\"data-root\": \"" + root + "/custom\"}");
        LocalShell shell = new LocalShell(root);
        shell.stub("systemctl", "exit 3");
        shell.stub("docker", "touch " + root + "/asked");
        // No signal to the script's own processes ends this one, which waits until the test releases it.
        shell.stub("stat", """
                case $PWD:$1 in
                  */_data:*) exec setsid flock %s/hung true ;;
                  */custom:-f) echo 4096 5000000 0 0 0 0 ;;
                  *:-f) echo %s ;;
                  */custom:*) [ "$3" = . ] && echo 2 || echo 1 ;;
                  *) echo 1 ;;
                esac""".formatted(root, ROOMY));
        String script = QUERY.command()
                .line()
                .replace("/etc/docker/daemon.json", root + "/daemon.json")
                .replace("/run/systemd/system", root.toString())
                .replace("/var/run/docker.pid", root + "/none")
                .replace("timeout 5", "timeout 3");

        LocalShell.Result result = shell.run("exec 7> hung; flock 7; " + script + " 7>&- | cat");

        HostDisks disks = QUERY.parse(new CommandResult(result.exit(), result.output(), ""));
        assertThat(disks.unanswered()).containsExactly(new Use.Volume("db"));
        assertThat(disks.problems("a"))
                .map(Problem::description)
                .containsExactly(
                        "only 0 MB of disk space is free in the engine's data root: the disk at " + root
                                + "/custom is full",
                        "the disk or mount of volume db does not answer");
        assertThat(root.resolve("asked")).doesNotExist();
    }

    @Test
    void names_a_data_root_that_is_no_longer_the_one_which_the_engine_has_open() throws Exception {
        Path root = directory.toRealPath();
        Path database = Files.createDirectories(root.resolve("data/volumes")).resolve("metadata.db");
        Files.writeString(database, "");
        Files.writeString(root.resolve("daemon.json"), "{\"data-root\": \"" + root + "/data\"}");
        LocalShell shell = new LocalShell(root);
        shell.stub("systemctl", "exit 3");
        String script = QUERY.command()
                .line()
                .replace("/etc/docker/daemon.json", root + "/daemon.json")
                .replace("/run/systemd/system", root.toString());

        // A test may not mount, so find stands for the engine's open files.
        shell.stub("find", "echo " + database);
        assertThat(problems(shell.run(script).output())).noneMatch(problem -> problem.contains("was mounted"));

        shell.stub("find", "echo " + root + "/daemon.json");
        assertThat(problems(shell.run(script).output()))
                .anyMatch(problem ->
                        problem.startsWith("the engine started before the disk of its data root was mounted"));
    }

    private static List<String> ofVolume(String figures) {
        return problems("=measured data " + ROOMY + " /\n=absent root\n=absent containerd\n=measured volume/db "
                + figures + " /mnt/my db\n");
    }

    private static List<String> problems(String output) {
        return QUERY.parse(new CommandResult(0, output, "")).problems("a").stream()
                .map(Problem::description)
                .toList();
    }
}
