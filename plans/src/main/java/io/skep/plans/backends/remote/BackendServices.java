package io.skep.plans.backends.remote;

/** Finds the part of a backend that needs a large SDK, and is therefore not on skep's class path. */
public interface BackendServices {

    /**
     * Returns a module's implementation of an interface.
     *
     * @param module the name of the bundled driver that has the SDK
     * @throws io.skep.plans.failure.UserError if the module is not installed
     */
    <T> T load(String module, Class<T> service);
}
