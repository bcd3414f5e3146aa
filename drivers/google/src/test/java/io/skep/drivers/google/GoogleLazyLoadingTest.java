package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CloudIdSource;
import io.skep.drivers.Driver;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.drivers.support.CloudProfile;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that loading a topology does not load the Google SDK. */
class GoogleLazyLoadingTest {

    /** Reloads the driver's own classes, and records and rejects every attempt to load a Google or gRPC class. */
    private static final class RecordingClassLoader extends ClassLoader {
        final List<String> requestedClasses = new ArrayList<>();

        RecordingClassLoader() {
            super(GoogleLazyLoadingTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("com.google.") || name.startsWith("io.grpc.")) {
                requestedClasses.add(name);
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("io.skep.drivers.google.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? defineDriverClass(name) : loaded;
            }
        }

        private Class<?> defineDriverClass(String name) throws ClassNotFoundException {
            try (InputStream stream = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (stream == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytecode = stream.readAllBytes();
                return defineClass(name, bytecode, 0, bytecode.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @TempDir
    private Path directory;

    @Test
    void loading_a_topology_loads_no_google_sdk_classes() {
        RecordingClassLoader loader = new RecordingClassLoader();
        Driver driver = ServiceLoader.load(Driver.class, loader).stream()
                .map(ServiceLoader.Provider::get)
                .filter(candidate -> candidate.name().equals("google"))
                .findFirst()
                .orElseThrow();
        Entries settings = Entries.of(Map.of("project", Values.text("acme"), "zone", Values.text("europe-west1-b")));

        assertThat(driver.getClass().getClassLoader()).isSameAs(loader);
        assertThat(driver.settings().attribute("zone")).isPresent();
        assertThat(driver.problems(settings)).hasSize(1);
        assertThat(driver.completed(settings, Beside.NOTHING)).isEqualTo(settings);
        assertThat(driver.cloudIds(settings, "a"))
                .containsEntry(CloudId.ZONE, CloudIdSource.fixed("europe-west1-b", "zone", "zones"));
        assertThat(driver.moveRestriction()).isPresent();
        assertThat(driver.adopts()).isFalse();
        assertThat(CloudProfile.of(driver)).isPresent();
        assertThat(loader.requestedClasses).isEmpty();

        Site site = new Sites(directory, "shop", "lineage").site(settings.entries());
        assertThatThrownBy(() -> driver.find(site, new Sites(directory, "shop", "lineage").tag("alpha")))
                .isInstanceOf(NoClassDefFoundError.class);
        assertThat(loader.requestedClasses).isNotEmpty();
    }
}
