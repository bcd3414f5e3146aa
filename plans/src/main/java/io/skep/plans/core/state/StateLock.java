package io.skep.plans.core.state;

/**
 * The exclusive right to change a state. It is released by {@link #close}. Another process can take it over if the
 * holder has provably ended or its lease has expired. If the holder was only suspended and resumes, its journal and
 * snapshot writes are rejected.
 */
public interface StateLock extends AutoCloseable {

    @Override
    void close();
}
