package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs in a JVM of its own, because the scheduler of virtual threads is configured only once. */
class CarrierThreadsTest {
    @Test
    void threads_that_wait_while_they_load_classes_do_not_stop_the_others() throws Exception {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:ActiveProcessorCount=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(child.waitFor(2, TimeUnit.MINUTES)).as("ended").isTrue();
            assertThat(child.exitValue()).isZero();
        } finally {
            child.destroyForcibly();
        }
    }

    public static final class Child {
        private static final CountDownLatch RELEASED = new CountDownLatch(1);

        private Child() {}

        public static void main(String[] args) throws InterruptedException {
            PrintWriter discarded = new PrintWriter(Writer.nullWriter());
            Main.run(List.of("version"), discarded, discarded);
            Thread.startVirtualThread(Waiting::load).join();
        }
    }

    private static final class Waiting {
        static {
            Thread.startVirtualThread(Child.RELEASED::countDown);
            try {
                Child.RELEASED.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        static void load() {}
    }
}
