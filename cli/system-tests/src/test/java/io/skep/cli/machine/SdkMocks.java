package io.skep.cli.machine;

import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the mock of a driver that is a module of its own. It needs the driver's SDK, which must stay off this module's
 * class path.
 */
public final class SdkMocks {

    /** One for each driver, so that its mocks share an emulator. */
    private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    private SdkMocks() {}

    /** Starts the mock with the given simple class name. */
    public static MockCloud start(String driver, String className) {
        try {
            return LOADERS.computeIfAbsent(driver, SdkMocks::newLoader)
                    .loadClass("io.skep.drivers." + driver + "." + className)
                    .asSubclass(MockCloud.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot start the mock of the " + driver + " driver; run ./dev full", e);
        }
    }

    /** Calls a public method of the mock that {@link MockCloud} does not declare. */
    public static @Nullable Object call(MockCloud mock, String method, String... arguments) {
        Class<?>[] types = new Class<?>[arguments.length];
        Arrays.fill(types, String.class);
        try {
            return mock.getClass().getMethod(method, types).invoke(mock, (Object[]) arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static ClassLoader newLoader(String driver) {
        // The build that made the installation has compiled the driver's tests too.
        String build = System.getProperty("skep.build", "target/quick");
        Path testClasses = Path.of(System.getProperty("skep.home"), "drivers", driver, build, "test-classes");
        try (Stream<Path> jars = Files.list(Path.of(System.getProperty("skep.installation"), "drivers", driver))) {
            List<URL> classPath = new ArrayList<>();
            for (Path entry :
                    Stream.concat(Stream.of(testClasses), jars.sorted()).toList()) {
                classPath.add(entry.toUri().toURL());
            }
            return new URLClassLoader(classPath.toArray(URL[]::new), SdkMocks.class.getClassLoader());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
