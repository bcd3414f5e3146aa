package io.skep.provision.timer;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs and removes timers in a local shell, below a directory that stands for the host's root. */
@Tag("tools")
class TimerCommandsTest {

    private static final String EXCEPTIONS = "etc/needrestart/conf.d/skep-timers.conf";

    @TempDir
    private Path root;

    private LocalShell shell;

    @BeforeEach
    void createHost() throws Exception {
        shell = new LocalShell(root);
        shell.stub("systemctl", "exit 0");
        shell.stub("apt-get", "exit 0");
        for (String directory : List.of("etc/skep/timers", "etc/systemd/system", "run/systemd/system")) {
            Files.createDirectories(root.resolve(directory));
        }
    }

    @Test
    void needrestart_has_an_exception_for_each_timer_until_it_is_removed() throws Exception {
        set("prune", "prune");
        set("job", "job-tick");
        assertThat(root.resolve(EXCEPTIONS))
                .content()
                .contains(
                        "push @{$nrconf{blacklist_rc}}, qr(^\\Qskep-job-tick.service\\E$);\n",
                        "push @{$nrconf{blacklist_rc}}, qr(^\\Qskep-prune.service\\E$);\n");

        set("job");
        assertThat(root.resolve(EXCEPTIONS)).content().contains("skep-prune").doesNotContain("skep-job");

        set("prune");
        assertThat(root.resolve("etc/needrestart")).doesNotExist();
    }

    @Test
    void removing_the_last_timer_keeps_the_files_of_needrestart() throws Exception {
        Path own = Files.createDirectories(root.resolve(EXCEPTIONS).getParent()).resolve("own.conf");
        Files.createFile(own);

        set("prune", "prune");
        set("prune");

        assertThat(own).exists();
        assertThat(root.resolve(EXCEPTIONS)).doesNotExist();
    }

    private void set(String group, String... names) throws Exception {
        for (String name : names) {
            Files.writeString(root.resolve("etc/skep/timers/" + name), "");
        }
        String line = new TimerCommands(group).setCommand(List.of(names)).line();
        assertThat(shell.run(line.replaceAll("/(etc|run|var)/", "./$1/"))).isEqualTo(new LocalShell.Result(0, ""));
    }
}
