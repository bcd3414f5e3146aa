package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A loop of its own rarely says what it saw last, and a run on real hosts is too long to repeat for that. */
class WaitsTest {

    private static final Pattern ON_REAL_HOSTS =
            Pattern.compile("@Tag\\(\"(lab|slow)\"\\)|package io.skep.cli.acceptance");
    private static final Pattern POLLING_LOOP = Pattern.compile("\\b(for|while) \\([^{]*\\{[^{}]*Thread\\.sleep\\(");

    @Test
    void tests_on_real_hosts_wait_with_await() throws IOException {
        List<Path> polling = new ArrayList<>();
        for (Path file : JavaSources.all()) {
            String text = Files.readString(file);
            if (ON_REAL_HOSTS.matcher(text).find() && POLLING_LOOP.matcher(text).find()) {
                polling.add(file.getFileName());
            }
        }

        assertThat(polling)
                .as("files that poll in a loop instead of using Await")
                .isEmpty();
    }
}
