package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract tests for every driver, including one that only adopts existing machines. Tests of drivers that create
 * hosts extend the stricter {@link DriverContract}.
 */
public abstract class HostContract {
    @TempDir
    protected Path folder;

    protected final String topology = "contract" + Long.toString(System.nanoTime(), 36);

    /** Returns a new driver instance on the same backend. */
    protected abstract Driver driver();

    protected Map<String, Value> settings() {
        return Map.of();
    }

    protected final Sites sites() {
        return new Sites(folder, topology, "lineage-1");
    }

    final Site site() {
        return sites().site(settings());
    }

    final HostTag tag() {
        return sites().tag("alpha");
    }

    @Test
    void every_run_sees_the_same_host_and_operations_are_idempotent() throws Exception {
        Found host = driver().create(site(), tag());

        assertThat(host.ready()).isTrue();
        assertThat(host.endpoint()).isPresent();
        assertThat(driver().find(site(), tag())).contains(host);
        assertThat(driver().create(site(), tag())).isEqualTo(host);

        driver().destroy(site(), tag());
        driver().destroy(site(), tag());
        assertThat(driver().find(site(), tag()).isPresent()).isEqualTo(driver().adopts());
    }
}
