package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that commands that should respond immediately load no heavy library. A single constant in a driver is enough
 * to make each of them a third slower.
 */
class WeightTest {

    private static final List<String> HEAVY_CLASS_PREFIXES = List.of(
            "tools.jackson.databind.ObjectMapper",
            "net.schmizz.sshj.SSHClient",
            "org.bouncycastle.",
            "jdk.internal.net.http.",
            "software.amazon.",
            "com.google.cloud.",
            "org.jclouds.",
            "io.grpc.",
            "io.netty.",
            "io.skep.plans.provider.install.",
            "io.skep.plans.provider.object.");

    @ParameterizedTest
    @ValueSource(strings = {"version", "validate"})
    void loads_no_heavy_library(String command) throws Exception {
        String home = System.getProperty("skep.home");
        Process skep = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:class+load::none",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        command)
                .directory(Path.of(home, "bin", "warm-up").toFile())
                .redirectErrorStream(true)
                .start();

        List<String> loadedClasses = skep.inputReader().readAllLines();

        assertThat(skep.waitFor()).isZero();
        assertThat(loadedClasses).anyMatch(line -> line.startsWith(Main.class.getName()));
        assertThat(loadedClasses)
                .filteredOn(line -> HEAVY_CLASS_PREFIXES.stream().anyMatch(line::startsWith))
                .isEmpty();
    }
}
