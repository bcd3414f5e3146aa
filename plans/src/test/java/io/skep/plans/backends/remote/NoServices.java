package io.skep.plans.backends.remote;

/** Fails a test whose backend loads another module. */
public final class NoServices implements BackendServices {
    @Override
    public <T> T load(String module, Class<T> service) {
        throw new AssertionError("this backend must not load the module " + module);
    }
}
