package io.skep.plans.core.config.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.local.ClassPathDirectory;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a shipped module from a jar, as an installed skep does, whatever the class path of the tests has. */
class ShippedModulesTest {

    private static final String MAIN = "skep://caddy/main.hcl";
    private static final String MODULES = "io/skep/plans/modules/";

    private byte[] content;
    private URLClassLoader loader;
    private Path file;

    @BeforeEach
    void locateInJar(@TempDir Path directory) throws Exception {
        content = UserFiles.readBytes(ShippedModules.locate(MAIN).orElseThrow());
        Path jar = directory.resolve("plans.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(MODULES));
            // With an extended timestamp, a query of the file's attributes can read the jar too.
            out.putNextEntry(new JarEntry(MODULES + "caddy/main.hcl").setLastModifiedTime(FileTime.fromMillis(0)));
            out.write(content);
            addClass(out, ShippedModules.class);
            addClass(out, ClassPathDirectory.class);
        }
        loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
        Object located = loader.loadClass(ShippedModules.class.getName())
                .getMethod("locate", String.class)
                .invoke(null, MAIN);
        file = (Path) ((Optional<?>) located).orElseThrow();
        assertThat(file.toUri()).hasScheme("jar");
    }

    @AfterEach
    void close() throws IOException {
        Thread.interrupted();
        file.getFileSystem().close();
        loader.close();
    }

    @Test
    void an_interrupted_read_leaves_the_modules_readable() throws IOException {
        Thread.currentThread().interrupt();

        assertThat(UserFiles.readBytes(file)).isEqualTo(content);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(UserFiles.readBytes(file)).isEqualTo(content);
    }

    @Test
    void an_interrupted_query_of_attributes_leaves_the_modules_readable() throws IOException {
        Thread.currentThread().interrupt();

        assertThat(Files.size(file)).isEqualTo(content.length);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(UserFiles.readBytes(file)).isEqualTo(content);
    }

    private static void addClass(JarOutputStream jar, Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new JarEntry(name));
        try (var bytes = type.getResourceAsStream("/" + name)) {
            bytes.transferTo(jar);
        }
    }
}
