package io.skep.plans.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.secret.MountedFiles;
import org.junit.jupiter.api.Test;

class MountedFileRedactionTest {
    @Test
    void hides_the_lines_of_a_mounted_file_in_logs_and_not_in_own_output() {
        Redactor redactor = new Redactor();
        redactor.register(
                MountedFiles.text("app.conf", "[db]\n  password = plum-4711-tiger\ndb.internal.example.com\n"));

        assertThat(redactor.redact("line 2: password = plum-4711-tiger")).isEqualTo("line 2: (sensitive value)");
        assertThat(redactor.redactOwn("host db.internal.example.com")).isEqualTo("host db.internal.example.com");
    }
}
