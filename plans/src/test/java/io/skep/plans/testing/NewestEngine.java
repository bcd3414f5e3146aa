package io.skep.plans.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The engine that tests on real hosts get unless they name a system: the newest that Debian has. Tests of an older
 * engine, such as those of the area {@code engines}, say {@code system = "debian:bookworm"}.
 */
public final class NewestEngine {
    private static final String SETTINGS = " system = \"debian:trixie\"  engine_suite = \"sid\" ";

    /** The start of a lab driver's block that sets no system before its first closing brace. */
    private static final Pattern WITHOUT_SYSTEM = Pattern.compile("driver \"lab\" \\{(?![^}]*\\bsystem *=)");

    private NewestEngine() {}

    /** Returns a topology's text, or a part of it, with this engine for each lab host that names no system. */
    public static String asDefaultIn(String topology) {
        return WITHOUT_SYSTEM.matcher(topology).replaceAll("$0" + SETTINGS);
    }

    /** Returns the image of a host on which apt installs this engine, and builds it first if necessary. */
    public static String image() throws IOException, InterruptedException {
        String script = System.getProperty("skep.home") + "/bin/newest-engine-image.sh";
        CommandResult result =
                LocalProcess.quiet(List.of(script), Duration.ofMinutes(20)).run();
        assertThat(result.exitCode()).as(result.stderr()).isZero();
        return result.stdout().strip();
    }
}
