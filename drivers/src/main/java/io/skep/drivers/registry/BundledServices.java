package io.skep.drivers.registry;

import io.skep.drivers.support.Installation;
import io.skep.plans.backends.remote.BackendServices;
import io.skep.plans.failure.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads the services that state backends need from the drivers that ship with skep. A user's driver of the same name
 * does not replace them. Each service is loaded once. Thread-safe.
 */
public final class BundledServices implements BackendServices {

    /** The services of the installation that this process runs from. */
    public static final BundledServices INSTALLED = new BundledServices(Installation.resolve("drivers"));

    /** The libraries beside the class path, such as those that talk to Terraform's providers. */
    public static final BundledServices LIBRARIES = new BundledServices(Installation.resolve("lib"));

    private final Optional<Path> driversDirectory;
    private final Map<Class<?>, Object> loaded = new ConcurrentHashMap<>();

    BundledServices(Optional<Path> driversDirectory) {
        this.driversDirectory = driversDirectory;
    }

    @Override
    public <T> T load(String module, Class<T> service) {
        return service.cast(loaded.computeIfAbsent(service, _ -> find(module, service)));
    }

    private <T> T find(String module, Class<T> service) {
        String need = (module.equals("providers")
                        ? "Providers need the libraries \""
                        : "The state backend needs the libraries of the driver \"")
                + module + "\"";
        Path jars = driversDirectory
                .orElseThrow(() -> new UserError(need + ", which ship with an installed skep."
                        + " Set the system property skep.installation to the directory of one."))
                .resolve(module);
        return Optional.of(jars)
                .filter(Files::isDirectory)
                .flatMap(directory -> ServiceLoader.load(service, IsolatedDriverLoader.classLoader(module, directory))
                        .findFirst())
                .orElseThrow(() -> new UserError(need + ", which are missing from " + jars + ". Reinstall skep."));
    }
}
