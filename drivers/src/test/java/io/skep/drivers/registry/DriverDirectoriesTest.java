package io.skep.drivers.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drivers from folders of jars: found by name, loaded when they are named, kept apart from skep's own libraries. */
class DriverDirectoriesTest {

    /** Tells as its remains which class loader its thread has, and whether it sees a library of skep's tests. */
    private static final String SHED = """
            import io.skep.drivers.*;
            import io.skep.plans.remote.RemoteException;
            import io.skep.plans.schema.Schema;
            import java.util.Optional;

            public class Shed implements Driver {
                public String name() { return "shed"; }
                public Schema settings() { return Schema.EMPTY; }
                public Optional<Found> find(Site site, HostTag tag) throws RemoteException {
                    throw new ForeignHost("not mine");
                }
                public Found create(Site site, HostTag tag) { throw new IllegalStateException(); }
                public void destroy(Site site, HostTag tag) {}
                public Optional<String> remains(Site site, HostTag tag) {
                    try {
                        Class.forName("org.assertj.core.api.Assertions");
                        return Optional.of("everything");
                    } catch (ClassNotFoundException apart) {
                        return Optional.of(Thread.currentThread().getContextClassLoader().getName());
                    }
                }
            }
            """;

    @TempDir
    private Path folder;

    @TempDir
    private Path classes;

    @Test
    void the_users_drivers_and_the_bundled_ones_are_known_by_name_without_being_loaded() throws Exception {
        Files.createDirectories(folder.resolve("shed"));

        DriverDirectories folders = folders("cloud");

        assertThat(folders.names()).containsExactly("cloud", "shed");
        assertThat(folders.load("barn")).isEmpty();
    }

    @Test
    void a_driver_of_the_user_works_with_libraries_of_its_own() throws Exception {
        jar(folder.resolve("shed"), SHED);

        Driver shed = folders().load("shed").orElseThrow();

        Site site = new Site(new Ownership("t", "l"), folder, folder, Entries.NONE, line -> {});
        HostTag tag = new HostTag(site.owner(), Address.of("host", "alpha"), "alpha");
        assertThat(shed.name()).isEqualTo("shed");
        assertThat(shed.remains(site, tag)).contains("shed");
        assertThat(shed.adopts()).isFalse();
        assertThatThrownBy(() -> shed.find(site, tag))
                .isInstanceOf(ForeignHost.class)
                .hasMessageContaining("not mine");
    }

    @Test
    void a_bundled_driver_is_loaded_from_the_installation() throws Exception {
        Path installed = folder.resolve("installed");
        jar(installed.resolve("shed"), SHED);
        DriverDirectories folders = new DriverDirectories(folder.resolve("none"), List.of("shed"), Optional.of(installed));

        assertThat(folders.load("shed")).map(Driver::name).contains("shed");
    }

    @Test
    void a_folder_without_a_driver_or_with_another_one_says_so() throws Exception {
        Files.createDirectories(folder.resolve("empty"));
        jar(folder.resolve("barn"), SHED);

        assertThatThrownBy(() -> folders().load("empty"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("META-INF/services/io.skep.drivers.Driver");
        assertThatThrownBy(() -> folders().load("barn"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("holds the driver \"shed\"");
    }

    @Test
    void a_bundled_driver_that_is_missing_is_reported_by_name() {
        assertThatThrownBy(() -> folders("cloud").load("cloud"))
                .isInstanceOf(UserError.class)
                .hasMessage("The driver \"cloud\" is missing: " + folder.resolve("installed/cloud")
                        + " does not exist. Reinstall skep.");
        assertThatThrownBy(() -> new DriverDirectories(folder, List.of("cloud"), Optional.empty()).load("cloud"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("skep.installation");
    }

    private DriverDirectories folders(String... bundled) {
        return new DriverDirectories(folder, List.of(bundled), Optional.of(folder.resolve("installed")));
    }

    private void jar(Path into, String source) throws IOException {
        Path file = Files.writeString(classes.resolve("Shed.java"), source);
        int verdict = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", System.getProperty("java.class.path"), file.toString());
        assertThat(verdict).isZero();
        Files.createDirectories(into);
        Map<String, byte[]> entries = Map.of(
                "Shed.class", Files.readAllBytes(classes.resolve("Shed.class")),
                "META-INF/services/io.skep.drivers.Driver", "Shed\n".getBytes(StandardCharsets.UTF_8));
        try (OutputStream out = Files.newOutputStream(into.resolve("shed.jar"));
                JarOutputStream jar = new JarOutputStream(out)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                jar.putNextEntry(new JarEntry(entry.getKey()));
                jar.write(entry.getValue());
            }
        }
    }
}
