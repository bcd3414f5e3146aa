package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.Found;
import io.skep.drivers.Site;
import io.skep.drivers.contract.MockCloud.Guests;
import io.skep.drivers.contract.Sites;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the driver as it ships, configured only by the mock's variables. */
@Tag("lab")
class MockEc2Test {

    private static final class RecordedGuests implements Guests {
        final Map<String, String> userData = new ConcurrentHashMap<>();

        @Override
        public Addresses boot(String name, byte[] firstBoot) {
            userData.put(name, new String(firstBoot, StandardCharsets.UTF_8));
            return new Addresses("192.0.2.1", "192.0.2.2");
        }

        @Override
        public void remove(String name) {
            userData.remove(name);
        }
    }

    @Test
    void runs_a_host_as_a_guest_beside_a_foreign_machine(@TempDir Path directory) throws Exception {
        Sites sites = new Sites(directory, "shop", "lineage-1");
        Site site = sites.site(Ec2TestAccount.SETTINGS);
        RecordedGuests guests = new RecordedGuests();
        try (MockEc2 cloud = new MockEc2()) {
            String foreign = cloud.addForeignMachine(Ec2TestAccount.REGION, "legacy");
            cloud.runMachinesOn(guests);
            Driver driver = new AwsDriver().withEnvironment(cloud.environment());

            Found host = driver.create(site, sites.tag("alpha"));
            assertThat(host.endpoint().orElseThrow().address()).isEqualTo("192.0.2.1");
            assertThat(((ExternalHosts) driver)
                            .findExternal(site, host.id())
                            .orElseThrow()
                            .privateAddress())
                    .contains("192.0.2.2");
            assertThat(guests.userData.values()).singleElement().asString().contains("#cloud-config");
            assertThat(cloud.objects()).isPositive();

            driver.destroy(site, sites.tag("alpha"));
            assertThat(guests.userData).isEmpty();
            assertThat(cloud.objects()).isZero();

            ExternalHosts external = (ExternalHosts) driver;
            assertThat(external.findExternal(site, foreign)).isPresent();
            external.destroyExternal(site, foreign, Optional.of("legacy"));
            assertThat(external.findExternal(site, foreign)).isEmpty();
        }
    }
}
