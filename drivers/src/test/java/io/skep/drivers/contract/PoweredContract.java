package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The additional contract tests for a driver that can power its hosts off and on. */
public abstract class PoweredContract extends DriverContract {

    @Test
    void a_powered_off_host_is_not_ready_until_it_is_powered_on_or_created() throws Exception {
        Site site = sites().site(settings());
        HostTag tag = sites().tag("alpha");
        Found created = driver().create(site, tag);
        int objects = objects();
        for (PowerControl.Power off : offStates()) {
            power(off);
            power(off);
            assertThat(driver().find(site, tag))
                    .as(off.name())
                    .map(Found::ready)
                    .contains(false);
            power(PowerControl.Power.ON);
            power(PowerControl.Power.ON);
            assertThat(driver().find(site, tag))
                    .as(off.name())
                    .map(Found::ready)
                    .contains(true);
            assertThat(driver().find(site, tag)).map(Found::id).contains(created.id());
        }
        power(PowerControl.Power.OFF);
        assertThat(driver().create(site, tag).ready()).isTrue();
        assertThat(objects()).isEqualTo(objects);
    }

    @Test
    void destroys_a_powered_off_host() throws Exception {
        for (PowerControl.Power off : offStates()) {
            driver().create(sites().site(settings()), sites().tag("alpha"));
            power(off);
            driver().destroy(sites().site(settings()), sites().tag("alpha"));
            assertThat(objects()).as(off.name()).isZero();
        }
    }

    @Test
    void a_host_stays_as_it_is_when_the_login_key_is_rotated() throws Exception {
        Site site = sites().site(settings());
        HostTag tag = sites().tag("alpha");
        Found created = driver().create(site, tag);

        for (Path key : GeneratedKeys.currentSshKeys(site.dataDirectory())) {
            new LoginKey(site, key.getFileName().toString().replace("_ed25519", "")).rotate();
        }
        driver().updateLoginKey(site, tag);

        assertThat(driver().find(site, tag)).contains(created);
        assertThat(driver().create(site, tag)).isEqualTo(created);
        assertThat(driver().create(site, sites().tag("beta")).ready()).isTrue();
        driver().destroy(site, tag);
        driver().destroy(site, sites().tag("beta"));
        assertThat(objects()).isZero();
    }

    private List<PowerControl.Power> offStates() {
        return ((PowerControl) driver())
                .supportedPowerStates(Entries.of(settings())).stream()
                        .filter(state -> state != PowerControl.Power.ON)
                        .sorted()
                        .toList();
    }

    private void power(PowerControl.Power desired) throws Exception {
        ((PowerControl) driver()).setPower(sites().site(settings()), sites().tag("alpha"), desired);
    }
}
