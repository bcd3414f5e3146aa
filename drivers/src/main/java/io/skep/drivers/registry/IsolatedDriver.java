package io.skep.drivers.registry;

import io.skep.drivers.Driver;
import io.skep.drivers.PowerControl;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * A driver from a folder of jars, one of which names it in {@code META-INF/services/io.skep.drivers.Driver}. Its libraries are its own: of
 * skep it sees skep's classes only, so that what skep uses of other versions cannot get in its way.
 */
final class IsolatedDriver {

    private IsolatedDriver() {}

    /** The driver that the jars of a folder hold; a {@link UserError} where they hold none, or one of another name. */
    static Driver of(String name, Path folder) {
        // Never closed: the driver's classes are loaded for as long as skep runs.
        URLClassLoader loader = new URLClassLoader(name, jars(folder), new OurClasses());
        Optional<Driver> driver =
                within(loader, () -> ServiceLoader.load(Driver.class, loader).findFirst());
        if (driver.isEmpty()) {
            throw new UserError("The folder " + folder + " holds no driver: one of its jars must name it in"
                    + " META-INF/services/io.skep.drivers.Driver.");
        }
        if (!driver.get().name().equals(name)) {
            throw new UserError("The folder " + folder + " holds the driver \""
                    + driver.get().name() + "\"; please call the folder like it.");
        }
        return (Driver) Proxy.newProxyInstance(
                Driver.class.getClassLoader(),
                driver.get() instanceof PowerControl
                        ? new Class<?>[] {Driver.class, PowerControl.class}
                        : new Class<?>[] {Driver.class},
                (_, method, words) -> call(loader, driver.get(), method, words));
    }

    private static URL[] jars(Path folder) {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList()) {
                jars.add(jar.toUri().toURL());
            }
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException(impossible);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the driver in " + folder, unreadable);
        }
        return jars.toArray(URL[]::new);
    }

    private static Object call(ClassLoader loader, Driver driver, Method method, Object[] words) throws Throwable {
        try {
            return within(loader, () -> method.invoke(driver, words));
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private interface Act<T, E extends Exception> {
        T run() throws E;
    }

    /** Libraries of clouds look for their parts with the thread's class loader. */
    private static <T, E extends Exception> T within(ClassLoader loader, Act<T, E> act) throws E {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return act.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Shows the JDK's classes and skep's own, and no library. */
    private static final class OurClasses extends ClassLoader {

        OurClasses() {
            super(ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith("io.skep.")) {
                return IsolatedDriver.class.getClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(name);
        }
    }
}
