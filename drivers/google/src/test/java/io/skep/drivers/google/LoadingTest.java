package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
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
class LoadingTest {

    /** Reloads the driver's own classes, and records and rejects every attempt to load a Google or gRPC class. */
    private static final class Watching extends ClassLoader {
        final List<String> asked = new ArrayList<>();

        Watching() {
            super(LoadingTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("com.google.") || name.startsWith("io.grpc.")) {
                asked.add(name);
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("io.skep.drivers.google.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? own(name) : loaded;
            }
        }

        private Class<?> own(String name) throws ClassNotFoundException {
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = file.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }

    @TempDir
    private Path folder;

    @Test
    void loading_a_topology_loads_no_google_sdk_classes() {
        Watching loader = new Watching();
        Driver driver = ServiceLoader.load(Driver.class, loader).stream()
                .map(ServiceLoader.Provider::get)
                .filter(each -> each.name().equals("google"))
                .findFirst()
                .orElseThrow();
        Entries settings = Entries.of(Map.of("project", Values.text("acme"), "zone", Values.text("europe-west1-b")));

        assertThat(driver.getClass().getClassLoader()).isSameAs(loader);
        assertThat(driver.settings().attribute("zone")).isPresent();
        assertThat(driver.problems(settings)).hasSize(1);
        assertThat(driver.completed(settings, Beside.NOTHING)).isEqualTo(settings);
        assertThat(driver.bound()).isPresent();
        assertThat(driver.adopts()).isFalse();
        assertThat(loader.asked).isEmpty();

        Site site = new Sites(folder, "shop", "lineage").site(settings.entries());
        assertThatThrownBy(() -> driver.find(site, new Sites(folder, "shop", "lineage").tag("alpha")))
                .isInstanceOf(NoClassDefFoundError.class);
        assertThat(loader.asked).isNotEmpty();
    }
}
