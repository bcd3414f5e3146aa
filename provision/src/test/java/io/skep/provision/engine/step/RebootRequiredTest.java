package io.skep.provision.engine.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RebootRequiredTest {

    @TempDir
    Path directory;

    @Test
    void a_service_that_runs_replaced_code_needs_a_reboot_and_is_named() throws Exception {
        assertThat(ask("NEEDRESTART-SVC: db.service")).isEqualTo(new LocalShell.Result(0, "db.service\n"));
    }

    @Test
    void a_login_session_that_runs_replaced_code_does_not() throws Exception {
        assertThat(ask("NEEDRESTART-SESS: ann @ session #3")).isEqualTo(new LocalShell.Result(1, ""));
    }

    private LocalShell.Result ask(String finding) throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub("needrestart", "echo 'NEEDRESTART-VER: 3.6'; echo '" + finding + "'");
        return shell.run(SystemPatches.REBOOT_REQUIRED.line().replaceAll("/(run|boot)/", "$1/"));
    }
}
