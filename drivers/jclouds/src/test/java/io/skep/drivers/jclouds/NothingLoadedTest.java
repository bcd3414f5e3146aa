package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.io.InputStream;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** Verifies that planning and help do not load jclouds, so they stay fast and work before its JARs are available. */
class NothingLoadedTest {

    /** Reloads the driver's own classes and refuses to load any jclouds class. */
    private static final class WithoutJclouds extends ClassLoader {
        WithoutJclouds() {
            super(JcloudsDriver.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("org.jclouds")) {
                throw new ClassNotFoundException(name + " must not be loaded yet");
            }
            if (!name.startsWith("io.skep.drivers.jclouds.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? define(name) : loaded;
            }
        }

        private Class<?> define(String name) throws ClassNotFoundException {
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

    @Test
    void the_driver_describes_itself_without_loading_jclouds() {
        Driver driver = ServiceLoader.load(Driver.class, new WithoutJclouds()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(candidate -> candidate.name().equals("jclouds"))
                .findFirst()
                .orElseThrow();
        assertThat(driver.getClass()).isNotEqualTo(JcloudsDriver.class);
        assertThat(driver.settings().attribute("provider")).isPresent();
        assertThat(driver.problems(Entries.NONE)).isEmpty();
        assertThat(driver.moveRestriction()).isPresent();
        assertThat(driver.adopts()).isFalse();
    }
}
