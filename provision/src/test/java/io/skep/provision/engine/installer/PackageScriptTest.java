package io.skep.provision.engine.installer;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.LocalShell.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the wait for cloud-init in a real shell, whose working directory stands for {@code /run/cloud-init}. */
@Tag("tools")
class PackageScriptTest {

    private static final String WAITED = "waiting for cloud-init\nlimit 1200\n";

    private LocalShell shell;

    @BeforeEach
    void stub(@TempDir Path directory) throws Exception {
        shell = new LocalShell(directory);
        shell.stub("cloud-init", "exit 0");
        shell.stub("systemctl", "exit 0");
        shell.stub("timeout", "echo \"limit $1\" >&3; shift; \"$@\"");
    }

    @Test
    void does_not_wait_for_a_cloud_init_that_will_never_start_or_has_finished() throws Exception {
        assertThat(awaitAfter(":")).isEmpty();
        assertThat(awaitAfter("touch status.json result.json")).isEmpty();
    }

    @Test
    void waits_for_a_cloud_init_that_is_about_to_start() throws Exception {
        shell.stub("systemctl", "echo '97 cloud-final.service start waiting'");

        assertThat(awaitAfter(":")).isEqualTo(WAITED);
    }

    @Test
    void continues_after_a_cloud_init_that_ends_with_errors() throws Exception {
        shell.stub("cloud-init", "exit 2");

        assertThat(awaitAfter("touch status.json")).isEqualTo(WAITED);
    }

    @Test
    void warns_of_a_stuck_cloud_init_and_waits_the_whole_time_only_once() throws Exception {
        shell.stub("cloud-init", "exit 124");

        assertThat(awaitAfter("touch status.json")).startsWith(WAITED + "warning: cloud-init has not finished");
        assertThat(awaitAfter("touch -t 202001010000 status.json")).contains("limit 10\nwarning: ");
    }

    private String awaitAfter(String preparation) throws Exception {
        Result result = shell.run("exec 3>&1; set -euf; IFS='\n'\n" + preparation + "\n"
                + PackageScript.AWAIT_CLOUD_INIT.replace("/run/cloud-init/", ""));
        assertThat(result.exit()).as(result.output()).isZero();
        return result.output();
    }
}
